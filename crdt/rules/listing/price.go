package listing

import (
	"errors"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// PriceKind is the form of a [Price].
type PriceKind uint8

// The kinds of price.
const (
	PriceNone   PriceKind = iota // no price given
	PriceAmount                  // 4.50 euro, 4.50 euro/kg
	PriceRange                   // 2-3 hour
	PriceGift                    // gift
	PriceBarter                  // swap, swap for eggs
	PriceText                    // free text
)

// Limits of an amount. Within them, an amount in millionths fits in an int64, so comparisons are
// exact.
const (
	MaxWholeDigits = 12
	MaxDecimals    = 6
)

// Price is a parsed price. Amounts are decimal strings that keep their trailing zeros, so "4.50"
// stays "4.50". The exception is three decimals that could be mistaken for thousands: see
// [amount.Plain].
type Price struct {
	_    struct{} `cbor:",toarray"`
	Kind PriceKind
	From string // the amount, or the lower bound of a range
	To   string // the upper bound of a range
	Unit string // one word, such as "euro" or "hour"
	Per  string // the quantity priced, such as "kg" or "box of 6"; empty for the whole item
	Text string // what a swap asks in return, or the free text
}

// perForm matches "/" or a word for "per", and captures the quantity after it.
var perForm = lazy.Regexp(`^(?:/ ?|(?i:(?:per|pro|je|par|por|le|la|al|el) ))(.*)$`)

// Reader holds the options for parsing prices.
type Reader struct {
	Marks amount.Marks // the decimal separator, if known
	Unit  string       // the default unit; if empty, a price must name its unit
	Units []string     // the co-op's unit codes, to which currency symbols and synonyms are resolved
}

// ParsePrice parses a price such as
//
//	4.50 euro     4.50 euro/kg     4,50 euro per kg     2-3 hour     gift     swap for eggs
//
// If defaultUnit is not empty, it applies to amounts without a unit.
//
// Stored prices are parsed with ParsePrice, so what it accepts must not change. Use
// [ParseTypedPrice] for user input.
func ParsePrice(text, defaultUnit string) (Price, error) {
	return Reader{Unit: defaultUnit}.Price(text)
}

// Price parses a price, accepting the amounts of [amount.Take]. Empty text is [PriceNone], and text
// that does not begin with an amount is [PriceText]. A malformed amount, or one without a unit, is
// an error.
func (r Reader) Price(text string) (Price, error) {
	text = clean(text)
	lower := strings.ToLower(text)
	switch {
	case text == "":
		return Price{}, nil
	case lower == "gift":
		return Price{Kind: PriceGift}, nil
	case lower == "swap":
		return Price{Kind: PriceBarter}, nil
	case lower == "swap for":
		return Price{}, reason.New("price/swap-for-nothing")
	case strings.HasPrefix(lower, "swap for "):
		return Price{Kind: PriceBarter, Text: text[len("swap for "):]}, nil
	}
	parts, ok, err := amount.Take(text, r.isUnit)
	if err != nil {
		return Price{}, err
	}
	if !ok {
		return Price{Kind: PriceText, Text: text}, nil
	}
	return r.price(text, parts)
}

// isUnit reports whether word is a unit.
func (r Reader) isUnit(word string) bool {
	return amount.IsMoney(word) || word == r.Unit || slices.Contains(r.Units, word)
}

// price builds a Price from the parts of text.
func (r Reader) price(text string, parts amount.Parts) (p Price, err error) {
	p = Price{Kind: PriceAmount}
	if p.From, err = r.amount(parts.From); err != nil {
		return Price{}, err
	}
	if parts.To != "" {
		p.Kind = PriceRange
		if p.To, err = r.amount(parts.To); err != nil {
			return Price{}, err
		}
		if millionths(p.From) >= millionths(p.To) {
			return Price{}, reason.New("price/no-range", parts.From, parts.To)
		}
	}
	if per := perForm().FindStringSubmatch(parts.Rest); per != nil {
		p.Per = strings.TrimSpace(per[1])
	}
	switch {
	case parts.Rest == "/", parts.Rest != "" && p.Per == "" && perForm().MatchString(parts.Rest):
		return Price{}, reason.New("price/per-nothing", r.exampleUnit())
	case parts.Rest != "" && p.Per == "":
		return Price{}, reason.New("price/goes-on", text, r.exampleUnit())
	}
	if p.Unit, err = r.unit(parts.Unit); err != nil {
		return Price{}, err
	}
	switch {
	case p.Unit == "":
		return Price{}, reason.New("price/no-unit", parts.From, p.From, r.exampleUnit())
	case parts.Clock && !amount.IsHour(p.Unit):
		return Price{}, reason.New("amount/time", text, p.Unit)
	}
	return p, nil
}

// unit resolves a word or currency symbol to a unit.
func (r Reader) unit(word string) (string, error) {
	if word == "" {
		return r.Unit, nil
	}
	if u := amount.Among(word, r.Units); u != "" {
		return u, nil
	}
	if amount.Same(word, r.Unit) {
		return r.Unit, nil
	}
	if amount.IsSign(word) {
		return "", reason.New("unit/unclear", word, r.exampleUnit())
	}
	return word, nil
}

// amount normalizes and validates one number of a price.
func (r Reader) amount(text string) (string, error) {
	s, _, err := amount.Read(text, r.Marks)
	if err != nil {
		if errors.Is(err, amount.ErrNone) {
			err = reason.New("amount/none", text)
		}
		return "", err
	}
	s = amount.Plain(s)
	whole, decimals, _ := strings.Cut(s, ".")
	switch {
	case len(whole) > MaxWholeDigits:
		return "", reason.New("price/many-digits", text, MaxWholeDigits)
	case len(decimals) > MaxDecimals:
		return "", reason.New("price/many-decimals", text, MaxDecimals)
	case millionths(s) == 0:
		return "", reason.New("price/zero", text)
	}
	return s, nil
}

// millionths returns a validated amount in millionths of its unit.
func millionths(amount string) (n int64) {
	whole, decimals, _ := strings.Cut(amount, ".")
	for _, c := range whole + decimals + strings.Repeat("0", MaxDecimals-len(decimals)) {
		n = n*10 + int64(c-'0')
	}
	return n
}

// readPrice parses a stored price. It falls back to free text instead of failing.
func readPrice(text string) Price {
	p, err := ParsePrice(text, "")
	if err != nil {
		return Price{Kind: PriceText, Text: clean(text)}
	}
	return p
}

// String returns the canonical form of p, which [ParsePrice] parses back to p.
func (p Price) String() string {
	switch p.Kind {
	case PriceGift:
		return "gift"
	case PriceBarter:
		if p.Text == "" {
			return "swap"
		}
		return "swap for " + p.Text
	case PriceAmount, PriceRange:
		s := p.From
		if p.Kind == PriceRange {
			s += "-" + p.To
		}
		s += " " + p.Unit
		if p.Per != "" {
			s += "/" + p.Per
		}
		return s
	}
	return p.Text
}
