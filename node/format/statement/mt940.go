package statement

import (
	"iter"
	"strconv"
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

var (
	mtTag     = lazy.Regexp(`^:(\d\d[A-Z]?|NS):`)
	mtStart   = lazy.Regexp(`(?m)(?:^|\r)\W*:(60[FM]|61|25):`)
	mtBalance = lazy.Regexp(`^([CD]) ?(\d{6}) ?([A-Z]{3})? ?(\d+(?:[,.]\d*)?)\s*(?:-\}?)?$`)
	// An entry has a value date, an optional booking date, a mark, an optional funds code and an amount.
	mtEntry = lazy.Regexp(`^(\d{6})(\d{4}| {4})?(R?[CD]|E[CD])[A-Z]? ?(\d+(?:[,.]\d*)?)(?:[A-Z /]|$)`)
)

// mtField is a tag with its value, whose continuation lines follow after "\n".
type mtField struct {
	tag   string
	lines []string
	at    int // the line number of the tag
}

// mtFields iterates over the fields of a file. It ignores the envelopes that banks put around messages.
func mtFields(text string) iter.Seq[mtField] {
	return func(yield func(mtField) bool) {
		var field mtField
		open, number := false, 0
		for line := range strings.SplitSeq(text, "\n") {
			line, number = strings.Trim(line, "\x00\x01\x02\x03\x1a"), number+1
			if _, rest, ok := strings.Cut(line, "{4:"); ok {
				line, open = rest, false
			}
			trimmed := strings.TrimSpace(line)
			switch m := mtTag().FindStringSubmatch(trimmed); {
			case m != nil && (field.tag != "86" || isMTTag(m[1])):
				if field.tag != "" && !yield(field) {
					return
				}
				_, value, _ := strings.Cut(line, m[0])
				value = strings.Clone(value) // or a few characters would keep the whole file in memory
				field, open = mtField{tag: m[1], lines: []string{value}, at: number}, true
			case trimmed == "-" || strings.HasPrefix(trimmed, "-}"):
				open = false
			case open && trimmed != "":
				field.lines = append(field.lines, line)
			}
		}
		if field.tag != "" {
			yield(field)
		}
	}
}

// isMTTag reports whether MT940 defines a tag. Free text that wraps at a time of day can resemble one.
func isMTTag(tag string) bool {
	return strings.Contains(" 20 21 25 28 28C 60F 60M 61 62F 62M 64 65 86 90C 90D NS ", " "+tag+" ")
}

// readMT940 reads MT940 messages. Each needs an opening and a closing balance.
func readMT940(text string) (File, error) {
	f := File{Format: FormatMT940}
	var s *Statement                   // between an opening and a closing balance
	var details []string               // the text of the last entry
	account, entries, size := "", 0, 0 // size counts the bytes in details
	text = lineEnds.Replace(strings.ReplaceAll(text, "@@", "\n"))
	if strings.Count(text, "\n") > maxMT940Lines {
		return f, errTooComplex()
	}
	for field := range mtFields(text) {
		value := strings.TrimSpace(field.lines[0])
		if field.tag != "86" && field.tag != "NS" && field.tag != "20" && len(details) > 0 {
			s.Lines[len(s.Lines)-1].describeMT(details)
			details, size = nil, 0
		}
		if size += len(strings.Join(field.lines, "")); size > maxFieldBytes || len(f.Statements) > maxEntries {
			return f, errTooComplex()
		} else if len(details) == 0 {
			size = 0
		}
		switch field.tag {
		case "25":
			account = mtAccount(value)
		case "34F", "13D":
			if s == nil && len(f.Statements) == 0 && !strings.Contains(text, ":60F:") {
				return f, reason.New("statement/notification")
			}
		case "60F", "60M", "62F", "62M":
			b, currency, ok := parseMTBalance(value)
			switch opening := field.tag[1] == '0'; {
			case !ok:
				return f, reason.New("statement/line", field.at)
			case opening != (s == nil):
				return f, reason.New("statement/incomplete")
			case opening:
				s = &Statement{Account: account, Currency: currency, Opening: &b}
			default:
				if err := s.setCurrency(currency); err != nil {
					return f, err
				}
				s.Closing = &b
				f.Statements, s = append(f.Statements, *s), nil
			}
		case "61":
			l, booked, ok := parseMTEntry(value)
			switch entries++; {
			case entries > maxEntries:
				return f, errManyEntries()
			case !ok:
				return f, reason.New("statement/line", field.at)
			case s == nil:
				return f, reason.New("statement/incomplete")
			case !booked:
				f.Pending++
			default:
				l.Text, l.extra = joinText(field.lines[1:]...), joinText(field.lines...)
				s.Lines, details = append(s.Lines, l), []string{""}
			}
		case "86", "NS":
			if len(details) > 0 {
				details = append(details, field.lines...)
			}
		}
	}
	if s != nil || len(f.Statements) == 0 {
		return f, reason.New("statement/incomplete")
	}
	return f, nil
}

// mtAccount returns the account that field 25 names, without a currency that follows an IBAN.
func mtAccount(value string) string {
	account := NormalizeAccount(value)
	for part := range strings.SplitSeq(account, "/") {
		for _, iban := range []string{part, part[:max(0, len(part)-3)]} {
			if ValidIBAN(iban) {
				return iban
			}
		}
	}
	return account
}

func parseMTBalance(value string) (b Balance, currency string, ok bool) {
	m := mtBalance().FindStringSubmatch(value)
	if m == nil {
		return b, "", false
	}
	day, dated := parseMTDay(m[2])
	amount, ok := parseCommaDecimal(m[4])
	if m[1] == "D" {
		amount = -amount
	}
	return Balance{Day: day, Amount: amount}, m[3], ok && dated
}

// parseMTEntry parses the first line of field 61. booked is false for an expected entry.
func parseMTEntry(value string) (l Line, booked, ok bool) {
	m := mtEntry().FindStringSubmatch(value)
	if m == nil {
		return l, false, false
	}
	day, dated := parseMTDay(m[1])
	if booking := strings.TrimSpace(m[2]); booking != "" && booking != "0000" && dated {
		// The booking date has no year. It is the one nearest to the value date.
		month, _ := strconv.Atoi(booking[:2])
		year := day.Year() + (int(day.Month())-month)/7
		day, dated = parseMTDay(strconv.Itoa(year)[2:] + booking)
	}
	amount, ok := parseCommaDecimal(m[4])
	if m[3] == "D" || m[3] == "RC" { // the reversal of a credit is a debit
		amount = -amount
	}
	return Line{Day: day, Amount: amount}, m[3][0] != 'E', ok && dated
}

// parseMTDay parses YYMMDD. Banks that count 30 days to a month write 30 February for its last day.
func parseMTDay(text string) (time.Time, bool) {
	if text[2:] == "0229" || text[2:] == "0230" {
		march, err := time.Parse("060102", text[:2]+"0301")
		return march.AddDate(0, 0, -1), err == nil
	}
	day, err := time.Parse("060102", text)
	return day, err == nil
}
