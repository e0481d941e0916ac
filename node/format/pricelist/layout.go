package pricelist

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/format/charset"
)

// layout holds the choices that a user made about a supplier's file. They apply to a later file only if it has the same
// headings, since a column with a new name may have a new meaning. The encoding applies to any that is not UTF-8.
type layout struct {
	Headings  string   `json:"headings"` // see [header.digest]
	HeaderRow int      `json:"header_row,omitempty"`
	Roles     []string `json:"roles,omitempty"`
	Sheet     string   `json:"sheet,omitempty"`
	Encoding  string   `json:"encoding,omitempty"`
	Decimals  string   `json:"decimals,omitempty"`
	Pricing
}

// parseLayout returns the zero layout for a text that is not valid. Any buyer can store any text.
func parseLayout(text string) (l layout) {
	if json.Unmarshal([]byte(text), &l) != nil || l.check() != nil {
		return layout{}
	}
	if _, err := (Options{Decimals: l.Decimals}).forTable(nil); err != nil {
		return layout{}
	}
	return l
}

func (l layout) String() string {
	l.HiddenRows, l.Forget = false, false
	if text, _ := json.Marshal(l); len(text) <= order.MaxLayoutLen {
		return string(text)
	}
	return ""
}

// digest identifies the headings. It ignores digits, because headings such as "Price week 12" change with every list.
func (h header) digest() string {
	letters := strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) || r == ' ' {
			return -1
		}
		return unicode.ToLower(r)
	}, strings.Join(h.allTexts(), "\n"))
	sum := sha256.Sum256([]byte(strings.TrimRight(letters, "\n")))
	return hex.EncodeToString(sum[:8])
}

func (h header) allTexts() (all []string) {
	for _, c := range h.headings {
		all = append(all, c.text)
	}
	return all
}

// recall completes the user's choices with those of an earlier file that had the same header.
func (c *Catalogue) recall(l layout, h header) {
	o := &c.Options
	if o.Roles == nil && l.Roles != nil {
		o.Roles = slices.Clone(l.Roles)
		for _, field := range slices.Sorted(maps.Keys(o.Columns)) {
			at := h.index(o.Columns[field])
			if at >= len(o.Roles) || (at < 0 && o.Columns[field] != "") {
				o.Roles = nil // the reader reports the unknown column
				return
			}
			if before := slices.Index(o.Roles, field); before >= 0 {
				o.Roles[before] = ""
			}
			if at >= 0 {
				o.Roles[at] = field
			}
		}
	}
	p := &c.Pricing
	if slices.Index(o.Roles, "price") == slices.Index(l.Roles, "price") {
		p.Basis, p.Prices = cmp.Or(p.Basis, l.Basis), cmp.Or(p.Prices, l.Prices)
	}
	p.TaxRate, o.Decimals = cmp.Or(p.TaxRate, l.TaxRate), cmp.Or(o.Decimals, l.Decimals)
	if slices.Index(o.Roles, "tax") == slices.Index(l.Roles, "tax") && l.TaxCodes != nil {
		maps.Copy(l.TaxCodes, p.TaxCodes)
		p.TaxCodes = l.TaxCodes
	}
	c.Notices = append(c.Notices, reason.New("supplier/remembered"))
}

// noteEncoding tells the user if the encoding was assumed. It keeps the earlier answer among the choices, so that a
// file in UTF-8 does not erase it.
func (c *Catalogue) noteEncoding(earlier layout) {
	if c.notice != nil {
		c.Notices = append(c.Notices, c.notice)
	}
	if charset.IsNamed(c.Encoding) {
		c.Options.Encoding = c.Encoding
	} else if c.Options.Encoding == "" && charset.IsNamed(earlier.Encoding) {
		c.Options.Encoding = earlier.Encoding
	}
}

// hasChoices reports whether the user has said anything that is worth remembering.
func (c *Catalogue) hasChoices() bool {
	o, p := c.Options, c.Pricing
	return len(o.Roles)+len(o.Columns)+len(p.TaxCodes) > 0 || p.Forget ||
		cmp.Or(o.Sheet, o.Encoding, p.Basis, p.Prices, p.TaxRate) != ""
}
