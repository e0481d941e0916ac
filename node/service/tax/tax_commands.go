package tax

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// SetTax starts, changes or stops the tax on the co-op's invoices. What is omitted stays as it is.
type SetTax struct {
	Rates []string `json:"rates,omitempty"` // percentages, the usual one first; a single 0 stops the tax
	From  string   `json:"from,omitempty"`  // the first day whose work is taxed; required at first
	Name  string   `json:"name,omitempty"`  // defaults to VAT
}

func (cmd SetTax) Records(a *command.Author) (_ []command.Unsigned, err error) {
	tax := a.State.Invoices.Tax()
	tax.Name = cmp.Or(text.Line(cmd.Name), tax.Name, "VAT")
	if len(cmd.Rates) > 0 {
		tax.Rates = nil
	}
	for i, typed := range cmd.Rates {
		if rate, ok := parse.Percent(typed); !ok {
			return nil, reason.New("tax/unreadable", text.Begin(typed, 40))
		} else if rate != 0 {
			tax.Rates = append(tax.Rates, rate)
		} else if i == 0 && len(cmd.Rates) > 1 {
			return nil, reason.New("tax/usual-zero")
		}
	}
	if len(tax.Rates) == 0 && tax.From == 0 {
		return nil, reason.New("tax/rates", invoice.MaxRates)
	}
	if tax.From, err = command.ReadDayOr(cmd.From, tax.From); err != nil {
		return nil, err
	}
	return saveTax(a, tax)
}

func saveTax(a *command.Author, tax invoice.Tax) ([]command.Unsigned, error) {
	switch was := a.State.Invoices.Tax(); {
	case tax.From == 0:
		return nil, reason.New("tax/no-start")
	case len(was.Rates) > 0 && tax.From > was.From && !slices.Equal(tax.Rates, was.Rates):
		return nil, reason.New("tax/later-start", tax.From.String())
	}
	return command.FieldRecord(invoice.KindTax, tax), nil
}

// RecordTaxReturn records that the tax report for some days was filed, with the corrections that it lists.
type RecordTaxReturn struct {
	From  string `json:"from"`            // the first day
	Until string `json:"until"`           // the last day
	Basis string `json:"basis,omitempty"` // invoice or payment; defaults to that of the latest return, or to invoice
	Unit  string `json:"unit,omitempty"`  // defaults to that of the bank account
	// the amount that was filed, with its corrections, and negative for a refund; defaults to that of the last
	// export of these days, or else to that of the report
	Amount string `json:"amount,omitempty"`
	// whether to sign the entries that move the tax of orders and the shop out of the surplus
	Book bool `json:"book,omitempty"`
}

// Doubts says what the return would count twice or never. It has none if cmd is invalid.
func (cmd RecordTaxReturn) Doubts(v *view.View) []*reason.Reason {
	days, err := cmd.days(v)
	if err != nil {
		return nil
	}
	return NewBooks(v, days.Unit).Breaks(days)
}

func (cmd RecordTaxReturn) days(v *view.View) (invoice.ReturnDays, error) {
	days, err := readReturnDays(v.State, cmd.From, cmd.Until, cmd.Unit)
	switch {
	case err != nil:
	case cmd.Basis == "":
		days.ByPayment = NewBooks(v, days.Unit).UsesPaymentDays()
	case cmd.Basis == "invoice", cmd.Basis == "payment":
		days.ByPayment = cmd.Basis == "payment"
	default:
		err = reason.New("request/field", "basis")
	}
	return days, err
}

func (cmd RecordTaxReturn) Records(a *command.Author) ([]command.Unsigned, error) {
	days, err := cmd.days(a.View)
	if err != nil {
		return nil, err
	}
	books := NewBooks(a.View, days.Unit)
	if days.Last > a.Today() {
		return nil, reason.New("tax/not-ended", days.Last.String())
	}
	b, err := cmd.body(a, books, days)
	if err != nil {
		return nil, err
	}
	all := command.FieldRecord(invoice.KindReturn, b)
	if !cmd.Book {
		return all, nil
	}
	for _, move := range books.Report(days).Moves() {
		m := move.Positive()
		entry := bank.EntryBody{Day: days.Last, Unit: days.Unit, Debit: m.Debit, Credit: m.Credit, Amount: m.Amount}
		all = append(all, command.FieldRecord(bank.KindEntry, entry)...)
	}
	return all, nil
}

// body returns what was filed. If the days were exported, those are the figures of that file, unless the amount is
// that of today's report.
func (cmd RecordTaxReturn) body(a *command.Author, books Books, days invoice.ReturnDays) (invoice.ReturnBody, error) {
	now := books.current(days)
	b := now
	if export, ok := books.ExportOf(days); ok {
		b = export.Filed
	}
	if strings.TrimSpace(cmd.Amount) == "" {
		return b, nil
	}
	filed, err := a.ReadSignedAmount(cmd.Amount, days.Unit)
	if filed == now.Total() {
		return now, err
	}
	b.Figures.Due += filed - b.Total()
	return b, err
}

// WithdrawTaxReturn takes back the record of a filed return, or of an export.
type WithdrawTaxReturn struct {
	Return string `json:"return"`         // any of its days, or its ID
	Unit   string `json:"unit,omitempty"` // defaults to that of the bank account
}

func (cmd WithdrawTaxReturn) Records(a *command.Author) ([]command.Unsigned, error) {
	unit, err := FindUnit(a.State, cmd.Unit)
	if err != nil {
		return nil, err
	}
	books := NewBooks(a.View, unit)
	r, err := books.Find(cmd.Return)
	if err != nil {
		return nil, err
	}
	if err := books.checkUncorrected(r); err != nil {
		return nil, err
	}
	var all []command.Unsigned
	withdraw := func(id record.ID) {
		all = append(all, command.FieldRecord(invoice.KindWithdrawReturn, invoice.WithdrawReturnBody{Return: id})...)
	}
	withdraw(r.ID)
	for _, export := range a.State.Invoices.ExportsIn(unit) { // or it would count again
		if export.ID != r.ID && export.Filed.Days.Overlaps(r.Filed.Days) {
			withdraw(export.ID)
		}
	}
	return all, nil
}

func readReturnDays(s *coop.State, from, until, unit string) (invoice.ReturnDays, error) {
	if s.Invoices.Tax().From == 0 {
		return invoice.ReturnDays{}, reason.New("tax/not-started")
	}
	first, wrongFrom := parse.Day(from)
	last, wrongUntil := parse.Day(until)
	unit, wrongUnit := FindUnit(s, unit)
	days := invoice.ReturnDays{Unit: unit, First: bank.DayOf(first), Last: bank.DayOf(last)}
	if err := cmp.Or(wrongFrom, wrongUntil, wrongUnit); err != nil {
		return days, err
	}
	if days.First > days.Last {
		return days, reason.New("billing/period")
	}
	return days, nil
}
