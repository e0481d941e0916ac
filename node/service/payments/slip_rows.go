package payments

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
	"coop/node/view"
)

// maxSlips limits one sheet. Each slip is a record of its own, and the node waits while it tries them.
const maxSlips = 500

// slipColumns describes a table of slips. In a time bank, a "recipient" or a "giver" can be of the help or of the
// hours, so such a heading is asked about.
var slipColumns = tabular.Spec{Fields: []tabular.Field{
	{Name: "day", Kind: tabular.Day, Required: true, Headings: "date day datum tag fecha dia"},
	{Name: "from", Required: true, Headings: "from payer paidby von zahler bezahltvon de pagador pagadopor paga"},
	{Name: "to", Required: true, Headings: "to payee paidto provider an bezahltan gehtan a para pagadoa"},
	{Name: "amount", Kind: tabular.Amount, Required: true,
		Headings: "amount hours duration betrag stunden dauer importe horas duracion"},
	{Name: "note", Expected: true, Headings: "note notes description service what activity notiz beschreibung " +
		"leistung verwendungszweck tatigkeit was nota concepto servicio actividad descripcion " +
		"comment comments bemerkung kommentar observaciones"},
	{Name: "unit", Headings: "unit currency einheit wahrung unidad moneda"},
}}

// slipRow is a slip as it was typed or as a table has it.
type slipRow struct {
	Slip
	number int
	unit   string // what the table states apart from the amount, or ""
}

func (cmd EnterSlips) rows() (rows []slipRow, warnings []*reason.Reason, err error) {
	for i, s := range cmd.Slips {
		if s != (Slip{}) {
			rows = append(rows, slipRow{Slip: s, number: i + 1})
		}
	}
	if cmd.Table == nil {
		return rows, nil, nil
	}
	t, err := tabular.Read(cmd.Table, cmd.Layout, slipColumns)
	if err != nil {
		return nil, nil, err
	}
	for _, r := range t.Rows {
		s := Slip{r.Text("day"), r.Text("from"), r.Text("to"), r.Text("amount"), r.Text("note")}
		if !r.IsTotal() || (s.From != "" && s.To != "") {
			rows = append(rows, slipRow{s, r.Number, cmp.Or(r.Text("unit"), r.Value("amount").Unit)})
		}
	}
	return rows, t.Warnings, nil
}

// read resolves the names, amounts and days of all rows.
func (cmd EnterSlips) read(a *command.Author) (plan SlipPlan, err error) {
	var rows []slipRow
	if rows, plan.Warnings, err = cmd.rows(); err != nil {
		return plan, err
	}
	if len(rows) == 0 || len(rows) > maxSlips {
		return plan, reason.New("slip/count", maxSlips)
	}
	var wrong []error
	plan.respelled = map[string]record.ID{}
	for _, r := range rows {
		err := plan.addRow(a, r, cmd)
		if err != nil && cmd.Table != nil {
			err = tabular.Explain(err)
		}
		if err != nil {
			wrong = append(wrong, reason.New("import/row", r.number, err))
		}
	}
	return plan, sheet.JoinErrors(wrong)
}

// likeMinutes matches decimal hours that were probably meant as hours and minutes.
var likeMinutes = regexp.MustCompile(`^(\d+)[.,]([1-4]0|[14]5)$`)

// likeGift matches a note that may mean a gift.
var likeGift = regexp.MustCompile(`(?i)\b(gift|donation|geschenk|spende|regalo|donativo)\b`)

// narrow replaces full-width digits and punctuation.
func narrow(typed string) string {
	return strings.Map(func(r rune) rune {
		if '！' <= r && r <= '～' {
			return r - '！' + '!'
		}
		return r
	}, typed)
}

// plainTime drops the seconds with which a spreadsheet may show 1:30.
func plainTime(typed string) string {
	if typed = narrow(typed); strings.Count(typed, ":") == 2 {
		return strings.TrimSuffix(typed, ":00")
	}
	return typed
}

func (p *SlipPlan) addRow(a *command.Author, r slipRow, cmd EnterSlips) error {
	if r.unit != "" {
		r.unit = cmp.Or(view.UnitCalled(a.State, r.unit), r.unit)
	}
	r.Day, r.Amount = narrow(r.Day), plainTime(r.Amount)
	day, badDay := a.ReadPaymentDay(r.Day)
	from, noPayer := p.findAccount(a, r.From)
	to, noPayee := p.findAccount(a, r.To)
	u, n, badAmount := readPositivePayment(a.State, r.Amount,
		cmp.Or(r.unit, command.NamedUnit(a.State, r.Amount), cmd.Unit))
	var away payment // set if the payee is in another co-op
	if isAddress(a, r.To) && !a.State.People.IsNetwork() {
		away, noPayee = readAddressed(a, r.To, r.Amount, u.Code)
		to = away.who
	}
	if err := r.firstError(badDay, noPayer, noPayee, badAmount); err != nil {
		return err
	}
	if from == to {
		return reason.New("journal/same-account", from)
	}
	if a.Discretion() != "" && !a.SeesTrade(from, to) { // skipping it would confirm a hidden payment
		return reason.New("privacy/slip")
	}
	var doubts []*reason.Reason
	if doubt := DayWarning(a.View, day); doubt != nil {
		doubts = append(doubts, doubt)
	}
	if _, rounded := RoundTime(r.Amount, u); rounded && u.Scale < member.MaxScale {
		doubts = append(doubts, reason.New("amount/rounded", r.Amount, ledger.FormatAmount(n, u)))
		p.coarse = reason.New("slip/coarse-hours", int(u.Scale), u.Code)
	} else if parts := likeMinutes.FindStringSubmatch(r.Amount); parts != nil && amount.IsHour(u.Code) {
		doubts = append(doubts, reason.New("slip/decimal-hours", r.Amount, parts[1]+":"+parts[2]))
	} else if slices.Contains([]string{"15", "30", "45"}, r.Amount) && amount.IsHour(u.Code) {
		doubts = append(doubts, reason.New("slip/like-minutes", r.Amount))
	}
	b := ledger.DatedBody{Day: int64(day), From: from, To: to, Unit: u.Code, Amount: n, Note: text.Line(r.Note)}
	if away.who == to {
		b.For = away.about
	} else if parse.IsGiftNote(b.Note) && from != a.State.People.Coop {
		b.For = to
	} else if !parse.IsGiftNote(b.Note) && likeGift.MatchString(b.Note) && a.State.People.Members.Has(to) {
		doubts = append(doubts, reason.New("slip/like-gift"))
	}
	if at := slices.IndexFunc(p.Slips, func(s PlannedSlip) bool { return s.DatedBody == b }); at >= 0 {
		doubts = append(doubts, reason.New("slip/twice", p.Slips[at].Row))
	}
	p.Slips = append(p.Slips, PlannedSlip{DatedBody: b, Row: r.number, private: cmd.PrivateNotes, again: cmd.Again,
		doubts: doubts, drift: roundingDrift(a.State.People, u.Code, n)})
	return nil
}

// findAccount is [view.FindAccount], and also takes a name that fits one person apart from accents and punctuation,
// or that they had before.
func (p *SlipPlan) findAccount(a *command.Author, typed string) (record.ID, error) {
	if id, known := p.respelled[typed]; known {
		return id, nil
	}
	id, err := view.FindAccount(a.State, typed)
	if !reason.Is(err, "member/none") && !reason.Is(err, "member/resembles") && !reason.Is(err, "member/renamed") {
		return id, err
	}
	if id, ok := view.Respelled(a.State, typed); ok {
		p.respelled[typed], p.Warnings = id, append(p.Warnings, reason.New("slip/respelled", typed, id))
		return id, nil
	}
	if name := view.PlainName(typed); slices.Contains(treasuryNames, name) ||
		(name != "" && name == view.PlainName(a.State.People.Name)) {
		return a.State.People.Coop, nil
	}
	return id, err
}

// treasuryNames lists the names of the treasury on the pages, in [view.PlainName] form. They could mean a cash box,
// but no slip has one.
var treasuryNames = strings.Fields("thetreasury kasse diekasse caja lacaja tesoreria")

// firstError chooses among the errors of a slip's day, payer, payee and amount. A wrong field comes before a blank one.
func (s Slip) firstError(errs ...error) (incomplete error) {
	for i, typed := range []string{s.Day, s.From, s.To, s.Amount} {
		if strings.TrimSpace(typed) == "" {
			incomplete = reason.New("slip/incomplete")
		} else if errs[i] != nil {
			return errs[i]
		}
	}
	if n := len(text.Line(s.Note)); n > ledger.MaxNoteLen {
		return reason.New("note/too-long", n, ledger.MaxNoteLen)
	}
	return incomplete
}
