package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
)

// beancount is the [dialect] of beancount. All accounts are under Equity, because a member's can have either sign.
type beancount struct{ w io.Writer }

// accountName uses only ASCII, because beancount requires a capital letter, which many scripts do not have.
func (beancount) accountName(class Class, name, suffix string) string {
	name = strings.Map(func(r rune) rune {
		if unicode.IsMark(r) {
			return -1
		}
		return r
	}, norm.NFD.String(name))
	name = slug(class, name, capitalize(suffix), func(r rune) bool {
		return r < unicode.MaxASCII && unicode.In(r, unicode.L, unicode.Nd)
	})
	return "Equity:" + capitalize(parents[class]) + ":" + capitalize(name)
}

func capitalize(ascii string) string { return strings.ToUpper(ascii[:1]) + ascii[1:] }

// commodity returns a unit's code in capitals. A code that beancount would refuse gets a suffix, which no code has.
func (beancount) commodity(u member.Unit) string {
	code := strings.ToUpper(u.Code)
	if len(code) == 1 || strings.HasSuffix(code, "-") || slices.Contains([]string{"TRUE", "FALSE", "NULL"}, code) {
		return code + ".UNIT"
	}
	return code
}

var beancountEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

func (beancount) quote(s string) string { return `"` + beancountEscapes.Replace(s) + `"` }

func (d beancount) begin(h header) {
	fmt.Fprintf(d.w, preamble+"\noption \"title\" %s\n\n", h.coop, h.id, h.zone, d.quote(h.coop))
	for _, u := range h.units {
		fmt.Fprintf(d.w, "%s commodity %s\n", h.opened, d.commodity(u))
	}
	fmt.Fprintln(d.w)
	for _, a := range h.accounts {
		fmt.Fprintf(d.w, "%s open %s\n  name: %s\n", h.opened, a.account, d.quote(a.owner))
	}
}

func (d beancount) transaction(t transaction) {
	fmt.Fprintf(d.w, "\n%s %s %s %s ^%s\n", t.day, t.mark(), d.quote(t.payee), d.quote(t.note), t.id)
	for _, tag := range t.tags {
		fmt.Fprintf(d.w, "  %s: \"%s\"\n", tag[0], tag[1])
	}
	for _, p := range t.postings {
		fmt.Fprintf(d.w, "  %s  %s %s\n", p.account, p.decimal(), d.commodity(p.unit))
	}
}

// assert sets the tolerance to 0, because beancount would otherwise accept a difference in the last digit.
func (d beancount) assert(on bank.Day, balances []posting) {
	fmt.Fprintln(d.w)
	for _, p := range balances {
		fmt.Fprintf(d.w, "%s balance %s  %s ~ 0 %s\n", on, p.account, p.decimal(), d.commodity(p.unit))
	}
}
