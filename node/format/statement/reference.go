package statement

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/lazy"
)

var ibanForm = lazy.Regexp(`^[A-Z]{2}\d\d[A-Z0-9]{11,30}$`)

var nationalForm = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9 ./-]{4,33}$`)

// NormalizeAccount returns an account number or a reference in capitals and without spaces.
func NormalizeAccount(text string) string {
	return strings.ToUpper(strings.ReplaceAll(joinText(text), " ", ""))
}

// ValidIBAN reports whether a normalized account number is an IBAN with correct check digits.
func ValidIBAN(iban string) bool {
	return ibanForm().MatchString(iban) && mod97(iban[4:]+iban[:4]) == 1
}

// ValidNationalNumber reports whether text can be an account number with its bank's code, such as
// "20-00-00 55779911". It cannot begin like an IBAN, so that a mistyped one is not accepted.
func ValidNationalNumber(text string) bool {
	return nationalForm().MatchString(text) && !ibanForm().MatchString(NormalizeAccount(text)) &&
		strings.ContainsAny(text, "0123456789")
}

// CreditorReference returns the ISO 11649 reference for up to 21 digits and capitals.
func CreditorReference(payload string) string {
	return fmt.Sprintf("RF%02d%s", 98-mod97(payload+"RF00"), payload)
}

// Searchable returns all the fields of a line that may hold a reference.
func (l Line) Searchable() string { return joinText(l.Reference, l.Text, l.Name, l.extra) }

// References returns the payloads of the valid creditor references of a given payload length in a
// line. It searches the structured reference, then the other fields, ignoring case, spaces and punctuation.
func (l Line) References(length int) (payloads []string) {
	text := strings.Map(func(r rune) rune {
		if (r >= '0' && r <= '9') || (r >= 'A' && r <= 'Z') {
			return r
		}
		return -1
	}, strings.ToUpper(l.Searchable()))
	for ; len(text) >= 4+length; text = text[1:] {
		if payload := text[4 : 4+length]; text[:2] == "RF" && CreditorReference(payload) == text[:4+length] {
			payloads = append(payloads, payload)
		}
	}
	return slices.Compact(payloads)
}

// mod97 computes ISO 7064 MOD 97-10 over digits and capitals, where A counts as 10.
func mod97(text string) (rest int) {
	for _, r := range text {
		if r >= 'A' {
			rest = (rest*100 + int(r-'A') + 10) % 97
		} else {
			rest = (rest*10 + int(r-'0')) % 97
		}
	}
	return rest
}

// Grouped separates an IBAN or a reference into groups of four characters. A national account number keeps its own
// grouping.
func Grouped(code string) string {
	if strings.ContainsAny(code, " -/.") {
		return code
	}
	var groups []string
	for part := range slices.Chunk([]rune(code), 4) {
		groups = append(groups, string(part))
	}
	return strings.Join(groups, " ")
}
