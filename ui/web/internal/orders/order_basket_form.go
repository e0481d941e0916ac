package orders

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// The ordering page is one form. Beside the fields of each article, it holds what they were when the page was made.
// Only lines that differ from that are saved, so a form that was left open cannot undo what another device saved.
// Searching and paging post the form without signing, and carry the touched lines along in hidden fields.

// The prefixes of the fields of a basket line, which are followed by the article's code.
const (
	countField     = "n:"
	toleranceField = "t:"
	maxPriceField  = "m:"
	wasField       = "was:" // see [lineFields.was]
)

// lineFields holds what is typed for one article.
type lineFields struct{ Want, Extra, Highest string }

// was returns the value of a [wasField]: the article's [offerDigest], followed by the saved fields.
func (l lineFields) was(offer string) string {
	return strings.Join([]string{offer, l.Want, l.Extra, l.Highest}, "|")
}

// savedFields returns the fields of an article as the user last saved them.
func savedFields(r *kit.Request, a ordersapi.OrderArticle) (l lineFields) {
	if a.Mine == nil {
		return l
	}
	l.Want, l.Extra = r.FormatInputUnlessZero(a.Mine.Count), r.FormatInputUnlessZero(a.Mine.Tolerance)
	if a.Mine.MaxPrice != "" {
		l.Highest = r.FormatInput(a.Mine.MaxPrice)
	}
	return l
}

// touchedLine is a line that the user has changed in the form.
type touchedLine struct {
	lineFields
	offer, saved string // the two parts of its [wasField]; empty if it was posted without one
}

// touchedLines holds the touched lines by article code.
type touchedLines map[string]touchedLine

func postedLine(r *kit.Request, code string) touchedLine {
	l := touchedLine{lineFields: lineFields{r.Typed(countField + code), r.Typed(toleranceField + code),
		r.Typed(maxPriceField + code)}}
	l.offer, l.saved, _ = strings.Cut(r.Typed(wasField+code), "|")
	return l
}

func postedTouchedLines(r *kit.Request) touchedLines {
	touched := touchedLines{}
	for name := range r.PostForm {
		if code, ok := strings.CutPrefix(name, countField); ok {
			if l := postedLine(r, code); l.was("") != "|"+cmp.Or(l.saved, "||") {
				touched[code] = l
			}
		}
	}
	return touched
}

// applyStep carries out a plus or minus button that was pressed without JavaScript, and returns its article's code.
func applyStep(r *kit.Request, at *api.Presenter, o order.Order, touched touchedLines) string {
	code, steps := r.Typed("more"), int64(1)
	if code == "" {
		code, steps = r.Typed("less"), -1
	}
	a, ok := orders.OfferedArticle(at.State, o, code)
	l := postedLine(r, code)
	n, err := orders.ReadQuantity(a, l.Want)
	if !ok || err != nil {
		return "" // the page reports the quantity
	}
	if steps < 0 {
		n += a.Step - 1 // a quantity between two steps goes to the nearer one in that direction
	}
	n = max(0, (n/a.Step+steps)*a.Step)
	quantity := strconv.FormatInt(n, 10)
	if a.Weighed() {
		quantity = kit.TrimDecimals(ledger.FormatAmount(n, member.Unit{Scale: 3}))
	}
	l.Want = r.FormatInputUnlessZero(quantity)
	if n == 0 {
		l.Extra = ""
	}
	touched[code] = l
	return code
}

// command returns the command that saves the lines.
func (t touchedLines) command(id string, renew bool) orders.FillBasket {
	cmd := orders.FillBasket{Order: id, Add: true, Renew: renew}
	for _, code := range slices.Sorted(maps.Keys(t)) {
		l := t[code]
		cmd.Lines = append(cmd.Lines,
			orders.BasketLine{Code: code, Count: l.Want, Tolerance: l.Extra, MaxPrice: l.Highest})
	}
	return cmd
}

// areOutdated reports whether a line asks for an article whose terms have changed since the user saw them.
func (t touchedLines) areOutdated(pr *api.Presenter, o order.Order) bool {
	for code, l := range t {
		if now := currentOffer(pr, o, code); l.Want+l.Extra != "" && l.offer != "" && now != "" && now != l.offer {
			return true
		}
	}
	return false
}

// dropUnoffered removes the lines that ask for articles which the order no longer offers, and returns their codes.
// The page has no fields in which the user could correct them.
func (t touchedLines) dropUnoffered(pr *api.Presenter, o order.Order) (codes []string) {
	for _, code := range slices.Sorted(maps.Keys(t)) {
		if l := t[code]; l.Want+l.Extra != "" && currentOffer(pr, o, code) == "" {
			codes = append(codes, code)
			delete(t, code)
		}
	}
	return codes
}

// fields returns the hidden fields that carry the lines to the next page.
func (t touchedLines) fields() (all []kit.Field) {
	for _, code := range slices.Sorted(maps.Keys(t)) {
		l := t[code]
		all = append(all, kit.Field{Name: countField + code, Value: l.Want}, kit.Field{
			Name: toleranceField + code, Value: l.Extra,
		},
			kit.Field{Name: maxPriceField + code, Value: l.Highest}, kit.Field{
				Name: wasField + code, Value: l.offer + "|" + l.saved,
			})
	}
	return all
}
