package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/format/sheet"
)

// SendBill requests payments from several people at once. They are given by Lines, by Everyone or by a table.
type SendBill struct {
	Note     string     `json:"note"`
	Lines    []BillLine `json:"lines,omitempty"`
	Everyone bool       `json:"everyone,omitempty"` // whether to add every full member who is not the recipient
	Amount   string     `json:"amount,omitempty"`   // for each person who has no amount of their own
	Unit     string     `json:"unit,omitempty"`     // defaults to the unit named in an amount, or the co-op's first
	To       string     `json:"to,omitempty"`       // "treasury" or a fund, for treasurers; defaults to the user
	For      string     `json:"for,omitempty"`      // the ID of a related listing or proposal
	Day      string     `json:"day,omitempty"`      // on which its payments count, as YYYY-MM-DD; by default when paid
	Category string     `json:"category,omitempty"` // a code, a name or a number, if the co-op gets the money
	BatchFile
}

// BillLine is one person's part of a [SendBill].
type BillLine struct {
	Who    string `json:"who"` // a name or an ID prefix
	Amount string `json:"amount,omitempty"`
	Note   string `json:"note,omitempty"` // replaces the bill's note
}

func (w SendBill) Statements(a *Author) ([]Statement, error) {
	b, err := w.Body(a.Desk)
	return fieldStatement(fund.KindBill, b), err
}

// Body resolves the bill's names and amounts.
func (w SendBill) Body(d *desk.Desk) (b fund.BillBody, err error) {
	b.Note = text.Line(w.Note)
	b.Source = w.source(b.Note)
	if strings.TrimSpace(w.To) != "" {
		if b.To, err = desk.FindFund(d.State, w.To); err != nil {
			return b, err
		}
	}
	if w.For != "" {
		if b.For, err = desk.FindAbout(d.State, w.For); err != nil {
			return b, err
		}
	}
	if err := w.readBooking(&Author{Desk: d}, &b); err != nil {
		return b, err
	}
	rows, err := w.rows(billColumns...)
	if err != nil {
		return b, err
	}
	rows = withoutTotal(d.State, rows)
	for _, l := range w.Lines {
		rows = append(rows, typedRow(map[batchColumn]string{
			columnPayer: l.Who, columnAmount: l.Amount, columnNote: l.Note,
		}))
	}
	payee, named := cmp.Or(b.To, d.Me.ID), cmp.Or(w.Unit, namedUnit(d.State, w.Amount))
	for _, r := range rows {
		named = cmp.Or(named, r.unit(d.State))
	}
	u, err := desk.FindUnit(d.State, named)
	if err != nil {
		return b, err
	}
	b.Unit = u.Code
	err = eachRow(rows, func(r batchRow) error { return w.addLine(d, &b, r) })
	for id, m := range d.State.People.Members.All() {
		if err == nil && w.Everyone && m.Full() && id != payee && !billsPerson(b, id) {
			err = w.addLine(d, &b, typedRow(map[batchColumn]string{columnPayer: id.String()}))
		}
	}
	return b, err
}

// readBooking sets the day and the category of b.
func (w SendBill) readBooking(a *Author, b *fund.BillBody) error {
	if strings.TrimSpace(w.Day) != "" {
		day, err := a.readPaymentDay(w.Day)
		b.Day = int64(day)
		if err != nil {
			return err
		}
	}
	if strings.TrimSpace(w.Category) == "" {
		return nil
	}
	c, err := desk.FindCategory(a.State, w.Category)
	b.Category = c.Code
	return err
}

func billsPerson(b fund.BillBody, who record.ID) bool {
	return slices.ContainsFunc(b.Lines, func(l fund.BillLine) bool { return l.From == who })
}

func (w SendBill) addLine(d *desk.Desk, b *fund.BillBody, r batchRow) error {
	m, err := desk.FindMember(d.State, r.text(columnPayer))
	switch {
	case err != nil:
		return err
	case m.ID == cmp.Or(b.To, d.Me.ID):
		return reason.New("bill/to-oneself")
	case billsPerson(*b, m.ID):
		return reason.New("bill/person-twice", m.ID)
	case r.text(columnAmount) == "" && strings.TrimSpace(w.Amount) == "":
		return reason.New("bill/no-amount", m.ID)
	case r.text(columnAmount) == "":
		r.cells[columnAmount] = sheet.Text(w.Amount)
	}
	u, n, err := r.amount(d.State, b.Unit)
	if err == nil && u.Code != b.Unit {
		err = reason.New("bill/one-unit", b.Unit, u.Code)
	}
	b.Lines = append(b.Lines, fund.BillLine{From: m.ID, Amount: n, Note: text.Line(r.text(columnNote))})
	return cmp.Or(err, ledger.CheckPerson(d.State.People, m.ID))
}

// CancelBill cancels the requests of the user's bill that are still unanswered.
type CancelBill struct {
	Bill string `json:"bill"` // an ID prefix
}

func (w CancelBill) Statements(a *Author) (all []Statement, err error) {
	b, err := desk.FindBill(a.State, w.Bill)
	for _, id := range b.Requests {
		if p, _ := a.State.Ledger.Payments.Get(id); p.Status == ledger.StatusPending {
			all = append(all, singleStatement(ledger.KindCancel, ledger.AnswerBody{ID: id})...)
		}
	}
	if err == nil && all == nil {
		err = reason.New("bill/answered")
	}
	return all, err
}
