package billing

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/work"
	"coop/node/view"
)

// SetUpBilling changes what the co-op prints on its future invoices. What is omitted stays as it is.
type SetUpBilling struct {
	Name      *string `json:"name,omitempty"` // its legal name
	Address   *string `json:"address,omitempty"`
	TaxNumber *string `json:"tax_number,omitempty"`
	Footer    *string `json:"footer,omitempty"`
	Exemption *string `json:"exemption,omitempty"` // printed on invoices that have a line without tax
	Next      *string `json:"next,omitempty"`      // the number of the next invoice, such as 2027-0042
	Paper     string  `json:"paper,omitempty"`     // a4 or letter
}

func (cmd SetUpBilling) Records(a *command.Author) ([]command.Unsigned, error) {
	s := a.State.Invoices.Setup()
	command.SetLineIfGiven(&s.Name, cmd.Name)
	command.SetLineIfGiven(&s.TaxNumber, cmd.TaxNumber)
	command.SetLineIfGiven(&s.Series, cmd.Next)
	setBlockIfGiven(&s.Address, cmd.Address)
	setBlockIfGiven(&s.Footer, cmd.Footer)
	setBlockIfGiven(&s.Exemption, cmd.Exemption)
	switch paper := strings.ToLower(strings.TrimSpace(cmd.Paper)); paper {
	case "":
	case "a4", "letter":
		s.Letter = paper == "letter"
	default:
		return nil, reason.New("request/field", "paper")
	}
	return command.FieldRecord(invoice.KindSetup, s), s.Check()
}

func setBlockIfGiven(field, given *string) {
	if given != nil {
		*field = strings.TrimSpace(text.Lines(*given))
	}
}

// SetBillingTerms changes how a client is billed. What is omitted stays as it is.
type SetBillingTerms struct {
	Client    string  `json:"client"`
	Service   *string `json:"service,omitempty"`   // the description of their hours, such as "Office cleaning"
	Tax       *string `json:"tax,omitempty"`       // a percentage, or empty for the co-op's usual rate
	Inclusive *bool   `json:"inclusive,omitempty"` // whether their prices include tax
	Exemption *string `json:"exemption,omitempty"` // why they pay no tax
}

func (cmd SetBillingTerms) Records(a *command.Author) ([]command.Unsigned, error) {
	t, _, err := findBillingTerms(a, cmd.Client)
	if err == nil && cmd.Tax != nil {
		t.Tax, err = readTaxChoice(a, *cmd.Tax)
	}
	command.SetLineIfGiven(&t.Service, cmd.Service)
	command.SetIfGiven(&t.Inclusive, cmd.Inclusive)
	setBlockIfGiven(&t.Exemption, cmd.Exemption)
	return command.FieldRecord(invoice.KindTerms, t), err
}

func findBillingTerms(a *command.Author, typed string) (t invoice.Terms, unit string, err error) {
	c, err := work.FindClient(a.View, typed)
	t, _ = a.State.Invoices.Terms.Get(c.ID)
	t.Client = c.ID
	return t, c.Unit, err
}

// readTaxChoice reads a rate for [invoice.Terms]. An empty text chooses none.
func readTaxChoice(a *command.Author, typed string) (category.Code, error) {
	if strings.TrimSpace(typed) == "" {
		return "", nil
	}
	rate, err := accounts.FindTaxRate(a.State, typed)
	return category.TaxAt(rate), err
}

// SetClientPrice sets a client's fixed monthly fee, a further hourly rate, or their price for something that is
// counted. It replaces the price with the same text from its month until the next change.
type SetClientPrice struct {
	Client string `json:"client"`
	Text   string `json:"text"`             // as the invoice shows it
	Amount string `json:"amount,omitempty"` // 0 ends it
	// each, hour, month, or retainer for a monthly fee that covers the hours; defaults to what it was, or else each
	Per string `json:"per,omitempty"`
	// a month; defaults to the current one, but a first price for each or an hour also applies to the past
	From   string `json:"from,omitempty"`
	Tax    string `json:"tax,omitempty"`    // a percentage; defaults to what it was, or else the client's
	Remove bool   `json:"remove,omitempty"` // removes it or, with from, only the change of that month

	// An hourly rate applies to the hours that are billed as its text, and to those of these people.
	// They default to who it was for.
	Who []string `json:"who,omitzero"`
}

func (cmd SetClientPrice) Records(a *command.Author) ([]command.Unsigned, error) {
	t, unit, err := findBillingTerms(a, cmd.Client)
	if err != nil {
		return nil, err
	}
	var p invoice.Price
	same := func(o invoice.Price) bool { return text.Same(o.Text, text.Line(cmd.Text)) }
	for _, o := range t.Prices {
		if same(o) {
			p = o
		}
	}
	t.Prices = slices.Clone(t.Prices)
	if cmd.Remove {
		day, err := readDayOrMonth(cmd.From, 0)
		first, last := view.MonthAround(day)
		chosen := func(o invoice.Price) bool {
			return same(o) && (cmd.From == "" || (first <= o.From && o.From <= last))
		}
		had := len(t.Prices)
		if t.Prices = slices.DeleteFunc(t.Prices, chosen); len(t.Prices) == had && err == nil {
			err = reason.New("billing/no-price", t.Client, text.Line(cmd.Text))
		}
		return command.FieldRecord(invoice.KindTerms, t), err
	}
	if err := cmd.read(a, &p, unit); err != nil {
		return nil, err
	}
	if err := checkUnbilled(a, t.Client, p); err != nil {
		return nil, err
	}
	t.Prices = append(slices.DeleteFunc(t.Prices, func(o invoice.Price) bool { return same(o) && o.From == p.From }), p)
	return saveTerms(t), nil
}

// checkUnbilled refuses a monthly fee that starts in a month which has its invoice.
func checkUnbilled(a *command.Author, client record.ID, p invoice.Price) error {
	if p.Monthly && a.State.Invoices.HasBilled(client, p.From) {
		return reason.New("billing/month-billed", p.From.Time().Format("2006-01"))
	}
	return nil
}

// saveTerms sorts the prices of t, and returns its record.
func saveTerms(t invoice.Terms) []command.Unsigned {
	slices.SortStableFunc(t.Prices, func(a, b invoice.Price) int { return cmp.Compare(a.From, b.From) })
	return command.FieldRecord(invoice.KindTerms, t)
}

// read changes p, which is the latest price with the same text, or zero.
func (cmd SetClientPrice) read(a *command.Author, p *invoice.Price, unit string) (err error) {
	switch cmd.Per {
	case "":
	case "each", "hour", "month", "retainer":
		p.Hourly, p.Covers = cmd.Per == "hour", cmd.Per == "retainer"
		p.Monthly = p.Covers || cmd.Per == "month"
	default:
		return reason.New("billing/per", text.Begin(cmd.Per, 30))
	}
	if cmd.Who != nil || !p.Hourly {
		p.Workers = nil
	}
	for _, typed := range cmd.Who {
		m, err := view.FindMember(a.State, typed)
		if err != nil || !p.Hourly {
			return cmp.Or[error](err, reason.New("billing/who-not-hourly"))
		}
		p.Workers = append(p.Workers, m.ID)
	}
	from := a.Today()
	if p.Text == "" && !p.Monthly {
		from = 1
	}
	if from, err = readDayOrMonth(cmd.From, from); err != nil {
		return err
	}
	from, _ = view.MonthAround(from)
	if p.Text, p.From = text.Line(cmd.Text), max(from, 1); p.Text == "" {
		return reason.New("billing/no-text")
	}
	tax, wrongTax := readTaxChoice(a, cmd.Tax)
	p.Tax = cmp.Or(tax, p.Tax)
	p.Amount, p.Fine, err = readUnitPrice(a, cmd.Amount, unit)
	return cmp.Or(err, wrongTax)
}

// readDayOrMonth is like [command.ReadDayOr], and reads a month as its last day.
func readDayOrMonth(typed string, otherwise bank.Day) (bank.Day, error) {
	if month, ok := parse.Month(typed); ok {
		_, last := view.MonthAround(bank.DayOf(month))
		return last, nil
	}
	return command.ReadDayOr(typed, otherwise)
}
