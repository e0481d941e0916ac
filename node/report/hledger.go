package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
)

// hledger is the [dialect] of hledger. Users' text never goes into the comment of a transaction or an account, where
// hledger would read tags and dates in it.
type hledger struct{ w io.Writer }

func (hledger) accountName(class Class, name, suffix string) string {
	return parents[class] + ":" + slug(class, name, suffix, isWordRune)
}

func isWordRune(r rune) bool { return unicode.In(r, unicode.L, unicode.M, unicode.Nd) }

// hledgerWords reduces users' text to words that are safe in an account's name and in the value of a tag.
func hledgerWords(s string) string {
	return cmp.Or(strings.Join(strings.FieldsFunc(s, func(r rune) bool { return !isWordRune(r) }), " "), "-")
}

func (hledger) commodity(u member.Unit) string {
	if strings.ContainsAny(u.Code, "-0123456789") {
		return `"` + u.Code + `"`
	}
	return u.Code
}

func (d hledger) declareUnits(units ...member.Unit) {
	fmt.Fprint(d.w, "\ndecimal-mark .\n\n")
	for _, u := range units {
		fmt.Fprintf(d.w, "commodity 1000.%s %s\n", strings.Repeat("0", int(u.Scale)), d.commodity(u))
	}
	fmt.Fprintln(d.w)
}

func (d hledger) begin(h header) {
	fmt.Fprintf(d.w, preamble, h.coop, h.id, h.zone)
	d.declareUnits(h.units...)
	for _, a := range h.accounts {
		fmt.Fprintf(d.w, "account %s\n", a.account)
	}
}

func (d hledger) transaction(t transaction) {
	// hledger has no escapes. A bar ends the payee, and a semicolon starts a comment.
	description := strings.ReplaceAll(t.payee, "|", "/")
	if t.note != "" {
		description += " | " + t.note
	}
	fmt.Fprintf(d.w, "\n%s %s (%s) %s  ; id:%s", t.day, t.mark(), t.id.Short(),
		strings.ReplaceAll(description, ";", ","), t.id)
	for _, tag := range t.tags {
		fmt.Fprintf(d.w, ", %s:%s", tag[0], tag[1])
	}
	fmt.Fprintln(d.w)
	for _, p := range t.postings {
		fmt.Fprintf(d.w, "    %s  %s %s", p.account, p.decimal(), d.commodity(p.unit))
		if p.fund != "" {
			fmt.Fprint(d.w, "  ; fund:", p.fund)
		}
		fmt.Fprintln(d.w)
	}
}

func (d hledger) assert(on bank.Day, balances []posting) {
	fmt.Fprintf(d.w, "\n%s * balances\n", on)
	for _, p := range balances {
		fmt.Fprintf(d.w, "    %s  0 %[2]s = %[3]s %[2]s\n", p.account, d.commodity(p.unit), p.decimal())
	}
}
