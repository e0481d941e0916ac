package pricelist

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/format/sheet"
)

// MaxCatalogueBytes is the size of the largest file of a supplier. In BNN, 20,000 articles take about 6 MiB.
const MaxCatalogueBytes = 12 << 20

// The bases of a price.
const (
	perPiece    = "piece" // or per kilogram, in a row with that unit
	perCase     = "case"
	perKilogram = "kg"
)

// Whether prices include tax.
const (
	netPrices   = "net"
	grossPrices = "gross"
)

// Pricing says what the prices in a supplier's file mean. The zero value takes everything from the file, and from the
// choices that were remembered for it.
type Pricing struct {
	// what a price buys: "piece", "case" or "kg"
	Basis string `json:"basis,omitempty"`
	// "net" or "gross"
	Prices string `json:"prices,omitempty"`
	// the tax in percent for rows that state none
	TaxRate string `json:"tax_rate,omitempty"`
	// the tax in percent, by the code that the file has for it
	TaxCodes map[string]string `json:"tax_codes,omitempty"`
	// also read the hidden rows of a workbook
	HiddenRows bool `json:"hidden_rows,omitempty"`
	// do not use the remembered choices
	Forget bool `json:"forget,omitempty"`
}

// Context holds the facts about the co-op that are needed to read a catalogue.
type Context struct {
	Scales map[string]int // the decimals of each unit

	// Layout returns the [Catalogue.Layout] of the supplier's last file. Its argument is [Catalogue.Sender].
	Layout func(sender string) string

	// Now tells whether a list has expired. It may be zero.
	Now time.Time
}

// Entry is an article in a supplier's file. Its code may be empty.
type Entry struct {
	order.Article
	Row            int
	Unit           string // of its price
	Seller         string // its cell in the column for the supplier or brand
	UnknownDeposit bool   // whether it has a deposit of which the file gives no amount
}

// Catalogue is a supplier's price list as it was read.
type Catalogue struct {
	List // without its rows

	Options Options // the user's choices, completed by the remembered ones
	Pricing Pricing // likewise
	Layout  string  // the choices to remember, or empty to keep those of an earlier file

	Entries   []Entry
	Sender    string   // the supplier that a BNN file names
	Partial   bool     // whether the file says that it is only a part of the catalogue
	Withdrawn []string // the codes of articles that a BNN file marks as unavailable
	TaxCodes  []string // the codes that stand for tax rates

	questions []*reason.Reason // what the user must state in [Pricing] before anything is imported
	Notices   []*reason.Reason // what was assumed, rounded or left out
	Skipped   []*reason.Reason // one for each row without a usable price

	invalid error // the first row that is not a valid article
}

// ReadCatalogue reads a supplier's articles from a table or a BNN file. The error is for invalid options. What is wrong
// with the file is in the catalogue: see [Catalogue.Check].
func ReadCatalogue(file []byte, o Options, p Pricing, ctx Context) (c Catalogue, err error) {
	units := slices.Sorted(maps.Keys(ctx.Scales))
	if _, err := o.forTable(units); err != nil {
		return c, err
	}
	if err := p.check(); err != nil {
		return c, err
	}
	if ctx.Layout == nil || p.Forget {
		ctx.Layout = func(string) string { return "" }
	}
	switch c.Options, c.Pricing = o, p; {
	case len(file) > MaxCatalogueBytes:
		c.List = c.refuse(reason.New("table/large", MaxCatalogueBytes>>20))
	case isBNN(file):
		c.readBNN(file, units, ctx)
	default:
		c.readTable(file, units, ctx)
	}
	return c, nil
}

// Check returns an error if the catalogue must not be imported as it is.
func (c Catalogue) Check() error {
	var questions []error
	for _, q := range c.questions {
		questions = append(questions, q)
	}
	if len(c.Bad) > 0 && c.Bad[0].Row == c.HeaderRow && c.HeaderRow > 0 {
		return reason.New("table/bad-header", reasonsIn(c.Err()))
	}
	return cmp.Or(c.List.Check(), sheet.JoinErrors(questions), c.invalid)
}

// reasonsIn returns the errors that [listing.Table.Err] has combined.
func reasonsIn(err error) (all []*reason.Reason) {
	for _, arg := range reason.Of(err).Args[0].List() {
		all = append(all, new(arg.Reason()))
	}
	return all
}

func (p Pricing) check() error {
	switch {
	case !slices.Contains([]string{"", perPiece, perCase, perKilogram}, p.Basis):
		return reason.New("supplier/basis", p.Basis)
	case !slices.Contains([]string{"", netPrices, grossPrices}, p.Prices):
		return reason.New("supplier/prices", p.Prices)
	}
	_, err := ReadRate(p.TaxRate)
	for _, code := range slices.Sorted(maps.Keys(p.TaxCodes)) {
		if err == nil {
			_, err = ReadRate(p.TaxCodes[code])
		}
	}
	return err
}

// rateOfCode returns the rate that the user has given for a tax code.
func (p Pricing) rateOfCode(code string) (rate int64, ok bool) {
	typed, ok := p.TaxCodes[code]
	if !ok {
		typed = p.TaxCodes[strings.ToLower(code)]
	}
	rate, _ = ReadRate(typed) // see [Pricing.check]
	return rate, strings.TrimSpace(typed) != ""
}

// count adds a notice about n rows, unless n is 0.
func (c *Catalogue) count(code string, n int) {
	if n > 0 {
		c.Notices = append(c.Notices, reason.New(code, n))
	}
}

// add appends an entry, or records why it is not a valid article.
func (c *Catalogue) add(e Entry) {
	e.Name, e.Measure = Clip(e.Name, order.MaxNameLen), Clip(e.Measure, order.MaxMeasureLen)
	e.Category, e.Note = Clip(e.Category, order.MaxCategoryLen), Clip(e.Note, order.MaxNoteLen)
	checked := e.Article
	checked.Code = cmp.Or(e.Code, "-") // the caller derives one
	if err := checked.Check(); err != nil {
		c.fail(reason.New("import/row", e.Row, err))
		return
	}
	c.Entries = append(c.Entries, e)
}

func (c *Catalogue) fail(err error) { c.invalid = cmp.Or(c.invalid, err) }

// maxCellLen is how many bytes of a cell a notice quotes.
const maxCellLen = 80

// skip lists a row whose price is not usable.
func (c *Catalogue) skip(row int, name, price string) {
	name, price = Clip(name, maxCellLen), Clip(price, maxCellLen)
	if price == "" {
		c.Skipped = append(c.Skipped, reason.New("supplier/skipped-row", row, reason.New("supplier/no-price", name)))
	} else {
		c.Skipped = append(c.Skipped, reason.New("supplier/skipped", row, name, price))
	}
}

// Clip shortens s to at most n bytes of whole characters.
func Clip(s string, n int) string {
	return strings.TrimSpace(strings.ToValidUTF8(s[:min(len(s), n)], ""))
}

// joinNote joins the parts that are not empty.
func joinNote(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", ")
}
