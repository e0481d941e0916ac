package invoice

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
)

// Invoices are drafted from the settings in this file. An invoice states its own figures, so changing a setting
// neither alters nor rejects one.

// Setup holds the details that the co-op prints on all its invoices.
type Setup struct {
	_         struct{} `cbor:",toarray"`
	Name      string   `field:"1"` // its legal name, or "" for the one that it has in Coop
	Address   string   `field:"2"`
	TaxNumber string   `field:"3"`
	Footer    string   `field:"4"` // such as its register entry and telephone number
	Exemption string   `field:"5"` // why an invoice has no tax, unless the client's [Terms] say so
	Series    string   `field:"6"` // the first number, or "" for the program's default
	Letter    bool     `field:"7"` // whether the paper is US Letter, and not A4

	Base record.Bytes `field:"20,since=10" cbor:"-" json:"-"` // see [member.EditBases]; it is never stored
}

// Tax describes the tax that the co-op charges.
type Tax struct {
	_     struct{} `cbor:",toarray"`
	Name  string   `field:"1"` // such as "VAT"
	From  bank.Day `field:"2"`
	Rates []int64  `field:"3"` // in millionths, the usual one first; empty if it charges none

	Base record.Bytes `field:"20,since=10" cbor:"-" json:"-"` // see [member.EditBases]; it is never stored
}

// Terms says how one client is billed, apart from their hourly rate.
type Terms struct {
	_         struct{}      `cbor:",toarray"`
	Client    record.ID     `field:"1"`
	Service   string        `field:"2"` // the description of their hours
	Tax       category.Code `field:"3"` // see [category.TaxAt]; "" for the usual rate
	Inclusive bool          `field:"4"` // whether their prices include tax
	Exemption string        `field:"5"`
	Prices    []Price       `field:"6"`

	Base record.Bytes `field:"20,since=10" cbor:"-" json:"-"` // see [member.EditBases]; it is never stored
}

// Price is a fixed monthly fee, a further hourly rate, or the price of something that is counted, such as a delivery.
// It holds until a later one has the same text.
type Price struct {
	_       struct{}      `cbor:",toarray"`
	Text    string        `field:"1"`
	From    bank.Day      `field:"2"` // the first day of a month
	Amount  int64         `field:"3"` // minor units; 0 ends it
	Monthly bool          `field:"4"`
	Covers  bool          `field:"5"` // whether it pays for the client's hours
	Tax     category.Code `field:"6"` // "" for the client's rate
	Fine    bool          `field:"7"` // see [Line.Fine]
	Hourly  bool          `field:"8"` // whether it is a rate for the hours that name it
	Workers []record.ID   `field:"9"` // whose other hours have that rate too
}

// Setup returns the co-op's details, which may be zero.
func (s *State) Setup() Setup {
	setup, _ := s.setup.Get(record.ID{})
	return setup
}

// Tax returns the co-op's tax, which is zero if it never had one.
func (s *State) Tax() Tax {
	tax, _ := s.tax.Get(record.ID{})
	return tax
}

func (x act) putSetup(b Setup) error {
	b.Base = ""
	x.setup.Put(record.ID{}, b)
	return b.Check()
}

// Check returns an error if a text or the series is invalid.
func (b Setup) Check() error {
	_, badSeries := ParseSeries(cmp.Or(b.Series, "1"))
	return cmp.Or(badSeries, checkText(b.Name), checkBlock(b.Address), checkText(b.TaxNumber), checkBlock(b.Footer),
		checkBlock(b.Exemption))
}

func (x act) putTax(b Tax) error {
	for i, rate := range b.Rates {
		if i >= MaxRates || rate < 1 || rate > arith.Million || slices.Contains(b.Rates[:i], rate) {
			return reason.New("tax/rates", MaxRates)
		}
	}
	if !isDay(b.From) {
		return reason.New("invoice/day")
	}
	b.Base = ""
	x.tax.Put(record.ID{}, b)
	return x.Categories.PutTax(b.Name, b.Rates)
}

func (x act) putTerms(b Terms) error {
	switch {
	case x.Ledger.KindOf(b.Client) != ledger.OwnerSupplier:
		return reason.New("supplier/none", b.Client.Short())
	case len(b.Prices) > MaxLines:
		return reason.New("billing/many-lines", MaxLines)
	}
	err := cmp.Or(checkText(b.Service), checkBlock(b.Exemption))
	for _, p := range b.Prices {
		err = cmp.Or(err, checkText(p.Text))
		if !isDay(p.From) || !inRange(p.Amount) {
			return reason.New("invoice/range")
		}
	}
	b.Base = ""
	x.Terms.Put(b.Client, b)
	return err
}
