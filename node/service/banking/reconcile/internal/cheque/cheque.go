// Package cheque reads the numbers of cheques from the texts of banks.
package cheque

import (
	"cmp"
	"regexp"
	"strings"

	"coop/node/format/statement"
)

// After only a comma or a dash, the number must not look like the start of a date.
var chequeText = regexp.MustCompile(`(?i)\b(?:s?check|ch[eè]que|chq|chk|draft)` +
	`(?:(?:[ .,:#–-]*(?:n[or°º]|number|paid|#)[ –-]*)?[ .:#]*0*(\d+)|[ ,–-]+0*(\d{3,})(?:[\s,:;)]|$))`)

// NumberIn returns the number in a text such as "Check #01042", or "".
func NumberIn(text string) string {
	if found := chequeText.FindStringSubmatch(text); found != nil {
		return cmp.Or(found[1], strings.TrimLeft(found[2], "0"))
	}
	return ""
}

var (
	chequeWord = regexp.MustCompile(`(?i)\b(?:s?check|ch[eè]que|chq|chk)(?: paid)?\s*$`)
	onlyNumber = regexp.MustCompile(`^\s*0*(\d{3,7})\s*$`)
	loneNumber = regexp.MustCompile(`(?:^|\s)0*(\d{3,7})(?:\s|$)`)
	otherMeans = regexp.MustCompile(`(?i)\b(?:card|pos|atm|ach|zelle|direct debit|standing order|transfer|sepa|` +
		`vir|virement|prlv|prelevement|cb|carte|lastschrift|dauerauftrag|transferencia|bonifico|rf\d\d\w+)\b`)
	otherMeansCode = regexp.MustCompile(`\b(?:DEB|DD|D/D|SO|S/O|STO|FPO|FPI|TFR|POS)\b`) // often in a column of its own
	paidIn         = regexp.MustCompile(`(?i)\b(?:remise|rem|lodgement|einreichung|remesa)\b`)
)

// PaidBy returns the number of the cheque that a line with an amount pays, or "". It may be in a column of its own, or
// be the line's whole text.
func PaidBy(l statement.Line, amount int64) string {
	if amount > 0 && paidIn.MatchString(l.Name+" "+l.Text) { // the number is that of the deposit
		return ""
	}
	if found := onlyNumber.FindStringSubmatch(l.Name + " " + l.Text); found != nil && amount < 0 {
		return strings.TrimLeft(found[1], "0")
	}
	number := NumberIn(l.Name + " " + l.Text)
	if number == "" && (chequeWord.MatchString(l.Name) || chequeWord.MatchString(l.Text)) {
		if found := loneNumber.FindStringSubmatch(l.Searchable()); found != nil {
			return found[1]
		}
	}
	return number
}

// IsNumber reports whether a word has the form of a cheque's number.
func IsNumber(word string) bool { return onlyNumber.MatchString(word) }

// IsRuledOut reports whether a line names another means of payment, such as a card.
func IsRuledOut(l statement.Line) bool {
	return otherMeans.MatchString(l.Name+" "+l.Text) || otherMeansCode.MatchString(l.Searchable())
}
