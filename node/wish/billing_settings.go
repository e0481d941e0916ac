package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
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

func (cmd SetUpBilling) Records(a *Author) ([]Unsigned, error) {
	s := a.State.Invoices.Setup()
	setLineIfGiven(&s.Name, cmd.Name)
	setLineIfGiven(&s.TaxNumber, cmd.TaxNumber)
	setLineIfGiven(&s.Series, cmd.Next)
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
	return fieldRecord(invoice.KindSetup, s), s.Check()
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

func (cmd SetBillingTerms) Records(a *Author) ([]Unsigned, error) {
	t, _, err := a.findBillingTerms(cmd.Client)
	if err == nil && cmd.Tax != nil {
		t.Tax, err = a.readTaxChoice(*cmd.Tax)
	}
	setLineIfGiven(&t.Service, cmd.Service)
	setIfGiven(&t.Inclusive, cmd.Inclusive)
	setBlockIfGiven(&t.Exemption, cmd.Exemption)
	return fieldRecord(invoice.KindTerms, t), err
}

func (a *Author) findBillingTerms(typed string) (t invoice.Terms, unit string, err error) {
	c, err := a.FindClient(typed)
	t, _ = a.State.Invoices.Terms.Get(c.ID)
	t.Client = c.ID
	return t, c.Unit, err
}

// readTaxChoice reads a rate for [invoice.Terms]. An empty text chooses none.
func (a *Author) readTaxChoice(typed string) (category.Code, error) {
	if strings.TrimSpace(typed) == "" {
		return "", nil
	}
	rate, err := desk.FindTaxRate(a.State, typed)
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

func (cmd SetClientPrice) Records(a *Author) ([]Unsigned, error) {
	t, unit, err := a.findBillingTerms(cmd.Client)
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
		first, last := desk.MonthAround(day)
		chosen := func(o invoice.Price) bool {
			return same(o) && (cmd.From == "" || (first <= o.From && o.From <= last))
		}
		had := len(t.Prices)
		if t.Prices = slices.DeleteFunc(t.Prices, chosen); len(t.Prices) == had && err == nil {
			err = reason.New("billing/no-price", t.Client, text.Line(cmd.Text))
		}
		return fieldRecord(invoice.KindTerms, t), err
	}
	if err := cmd.read(a, &p, unit); err != nil {
		return nil, err
	}
	if p.Monthly && a.State.Invoices.HasBilled(t.Client, p.From) {
		return nil, reason.New("billing/month-billed", p.From.Time().Format("2006-01"))
	}
	t.Prices = append(slices.DeleteFunc(t.Prices, func(o invoice.Price) bool { return same(o) && o.From == p.From }), p)
	slices.SortStableFunc(t.Prices, func(a, b invoice.Price) int { return cmp.Compare(a.From, b.From) })
	return fieldRecord(invoice.KindTerms, t), nil
}

// read changes p, which is the latest price with the same text, or zero.
func (cmd SetClientPrice) read(a *Author, p *invoice.Price, unit string) (err error) {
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
		m, err := desk.FindMember(a.State, typed)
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
	from, _ = desk.MonthAround(from)
	if p.Text, p.From = text.Line(cmd.Text), max(from, 1); p.Text == "" {
		return reason.New("billing/no-text")
	}
	tax, wrongTax := a.readTaxChoice(cmd.Tax)
	p.Tax = cmp.Or(tax, p.Tax)
	p.Amount, p.Fine, err = a.readUnitPrice(cmd.Amount, unit)
	return cmp.Or(err, wrongTax)
}

// readDayOrMonth is like [readDayOr], and reads a month as its last day.
func readDayOrMonth(typed string, otherwise bank.Day) (bank.Day, error) {
	if month, ok := parse.Month(typed); ok {
		_, last := desk.MonthAround(bank.DayOf(month))
		return last, nil
	}
	return readDayOr(typed, otherwise)
}
