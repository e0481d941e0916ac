// Package names compares the names that a bank writes with those in the books.
package names

import (
	"slices"
	"strings"
	"unicode"

	"coop/crdt/listing"
	"coop/crdt/text"
)

// legalForms are the words that a bank may add to the name of a business.
var legalForms = strings.Fields("the ltd limited llc llp plc inc co corp cic gmbh mbh ag kg ohg gbr ug eg ev ek " +
	"sl slu sa scoop sarl sas srl spa bv nv vof ab oy")

// Spaced returns the folded words of a text, each between spaces.
func Spaced(s string) string {
	isGap := func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) }
	words := strings.FieldsFunc(text.Fold(s), isGap)
	return " " + strings.Join(words, " ") + " "
}

var withinWords = strings.NewReplacer(".", "", "'", "", "’", "", "ʼ", "", "`", "")

// spellings returns the words of a name with the other ways in which banks write them, such as D ARCY and MUELLER.
func spellings(name string) []string {
	return append(Words(name), Respelled(name)...)
}

var respelled = strings.NewReplacer("'", " ", "’", " ", "-", "", "ä", "ae", "ö", "oe", "ü", "ue", "ı", "i")

// Respelled returns the [Words] of a name as banks write it without accents and hyphens.
func Respelled(name string) []string { return Words(respelled.Replace(text.Fold(name))) }

// Words returns the sorted words of a name, without its legal form. Banks also drop accents and apostrophes.
func Words(name string) []string {
	words := strings.Fields(Spaced(listing.Fold(withinWords.Replace(name))))
	slices.Sort(words)
	return slices.DeleteFunc(words, func(w string) bool { return slices.Contains(legalForms, w) })
}

// paymentWords say how money was paid. Some banks put them where the other party's name belongs.
var paymentWords = strings.Fields(`ach atm automatic bill card cash check cheque credit debit deposit direct eft eftpos
	fastnet ib in internet mb mobile online order out payment pos standing tfr transfer withdrawal
	dauerauftrag einzahlung gutschrift kartenzahlung lastschrift sepa uberweisung
	abono adeudo ingreso recibo transferencia traspaso swish twint bizum vipps mobilepay`)

// IsKindOfPayment reports whether a name has only [paymentWords], so that it identifies nobody.
func IsKindOfPayment(name string) bool {
	words := Words(name)
	names := func(w string) bool { return !slices.Contains(paymentWords, w) }
	return len(words) > 0 && !slices.ContainsFunc(words, names)
}

// Same reports whether two names have the same words. "Farm Ltd" is "Farm", but "Farm Insurance" is not.
func Same(a, b string) bool {
	words := Words(a)
	return len(words) > 0 && slices.Equal(words, Words(b))
}

// SameLetters reports whether two names differ only in spaces, punctuation and accents.
func SameLetters(a, b string) bool {
	letters := func(s string) string { return strings.ReplaceAll(Spaced(listing.Fold(s)), " ", "") }
	return letters(a) == letters(b)
}

// Includes reports whether a text has all the words of a name.
func Includes(name, text string) bool {
	words := spellings(text)
	return !slices.ContainsFunc(Words(name), func(w string) bool { return !slices.Contains(words, w) })
}

// ShareWord reports whether two names have more than an initial in common.
func ShareWord(a, b string) bool {
	others := spellings(b)
	return slices.ContainsFunc(spellings(a), func(w string) bool { return len(w) > 1 && slices.Contains(others, w) })
}

// Unrelated reports whether two names are known, and have nothing in common.
func Unrelated(a, b string) bool { return a != "" && b != "" && a != b && !ShareWord(a, b) }

// Namesakes reports whether each of two names has a word that the other lacks, even as an initial. They may be two
// people with one first name or surname.
func Namesakes(a, b string) bool {
	hasMore := func(name, other string) bool {
		words := spellings(other)
		return slices.ContainsFunc(Words(name), func(w string) bool {
			return !slices.ContainsFunc(words, func(o string) bool {
				return o == w || len(o) == 1 && o[0] == w[0] || len(w) == 1 && o[0] == w[0]
			})
		})
	}
	return hasMore(a, b) && hasMore(b, a)
}

// ShareInitial reports whether a name of one word may be the initial in another, as "Ben" in "B JONES".
func ShareInitial(short, full string) bool {
	words := Words(short)
	return len(words) == 1 && slices.Contains(Words(full), string([]rune(words[0])[0]))
}
