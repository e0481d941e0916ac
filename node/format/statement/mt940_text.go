package statement

import (
	"strings"

	"coop/crdt/lazy"
)

var (
	mtNumbered = lazy.Regexp(`^(?:\d{3})?\d{3,4}([?>~<])\d\d`) // the code may also have a field of its own
	mtKeyword  = lazy.Regexp(
		`/(NAME|REMI|IBAN|BIC|CNTP|EREF|MARF|CSID|ISDT|ORDP|BENM|ADDR|TRTP|PURP|RTRN|ULTC|ULTD|ID)/`)
	ibanInText = lazy.Regexp(`\b[A-Z]{2}\d\d[A-Z0-9]{11,30}\b`)
)

// describeMT fills in a line's name, account and text from field 86, whose layout varies by country.
func (l *Line) describeMT(lines []string) {
	supplement, unwrapped := l.Text, strings.TrimSpace(strings.Join(lines, ""))
	if m := mtNumbered().FindStringSubmatch(unwrapped); m != nil {
		l.readNumbered(strings.Split(unwrapped, m[1])[1:])
	} else if at := mtKeyword().FindStringIndex(unwrapped); at != nil && at[0] == 0 {
		l.readKeywords(unwrapped)
	} else {
		l.Text = joinText(append(lines, supplement)...)
	}
	if iban := ibanInText().FindString(supplement); l.Account == "" && ValidIBAN(iban) {
		l.Account = iban
	}
}

// readNumbered reads the subfields that banks in Germany and its neighbours use, such as "?32NAME".
func (l *Line) readNumbered(subfields []string) {
	var text, name strings.Builder
	kind := ""
	for _, s := range subfields {
		if len(s) < 2 {
			continue
		}
		switch code, value := s[:2], s[2:]; {
		case code == "00":
			kind = value
		case code[0] == '2' || (code >= "60" && code <= "65"):
			text.WriteString(value)
		case code == "31" || code == "38":
			l.Account = NormalizeAccount(value)
		case code == "32" || code == "33":
			name.WriteString(value)
		}
	}
	l.Name, l.Text = joinText(name.String()), first(text.String(), kind)
}

// readKeywords reads the subfields that Dutch banks use, such as "/NAME/…/REMI/…".
func (l *Line) readKeywords(text string) {
	l.Text = joinText(text)
	keys := mtKeyword().FindAllStringSubmatch(text, -1)
	for i, value := range mtKeyword().Split(text, -1)[1:] {
		switch keys[i][1] {
		case "NAME":
			l.Name = joinText(value)
		case "IBAN":
			l.Account = NormalizeAccount(value)
		case "EREF":
			l.extra = joinText(l.extra, value)
		case "REMI":
			l.Text = first(strings.Trim(strings.TrimPrefix(value, "USTD"), "/"), l.Text)
		case "CNTP": // account, BIC, name, town
			if parts := strings.Split(value, "/"); len(parts) > 2 {
				l.Account, l.Name = NormalizeAccount(parts[0]), joinText(parts[2])
			}
		}
	}
}
