package invoice

import (
	"fmt"
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// A Series is a run of invoice numbers, such as 2027-0042, 2027-0043 and so on.
type Series struct {
	Prefix string
	Suffix string // a separator and a year, as in 41/2026, or ""
	digits int    // a serial is padded with zeros to this length
	First  int64  // the first serial
}

// serialAndYear matches the end of a number such as 41/2026.
var serialAndYear = lazy.Regexp(`(\d+)([/-]20[2-9]\d)$`)

// ParseSeries returns the series that starts with a number, which must end in a digit.
func ParseSeries(number string) (s Series, err error) {
	if m := serialAndYear().FindStringSubmatch(number); m != nil && (len(m[1]) != 4 || m[1][:2] != "20") {
		s.Suffix = m[2]
	}
	counted := strings.TrimSuffix(number, s.Suffix)
	s.Prefix = strings.TrimRight(counted, "0123456789")
	s.digits = len(counted) - len(s.Prefix)
	if s.digits == 0 || s.digits > maxSerialLen || len(number) > MaxNumberLen/2 || text.CheckLine(number) != nil {
		return s, reason.New("billing/series", text.Begin(number, MaxNumberLen))
	}
	s.First, _ = strconv.ParseInt(counted[len(s.Prefix):], 10, 64)
	return s, nil
}

// Number returns the number with a serial.
func (s Series) Number(serial int64) string {
	return fmt.Sprintf("%s%0*d%s", s.Prefix, s.digits, serial, s.Suffix)
}

// NextNumber returns the next number of the series that starts with first. It skips those that are taken.
func (s *State) NextNumber(first string) (number string, serial int64, err error) {
	series, err := ParseSeries(first)
	if err != nil {
		return "", 0, err
	}
	if last, used := s.serials.Get(ledger.PartyOf(first)); used {
		series.First = last + 1
	}
	for serial = series.First; serial <= series.First+maxSkipped; serial++ {
		if _, taken := s.WithNumber(series.Number(serial)); !taken {
			return series.Number(serial), serial, nil
		}
	}
	return "", 0, reason.New("billing/numbers-taken", first)
}

// WithNumber returns the invoice that the co-op issued under a number, in Coop or elsewhere.
func (s *State) WithNumber(number string) (Invoice, bool) {
	key, _ := Invoice{Number: number, Direct: Direct{Issued: true}}.numberKey()
	if id, ok := s.numbers.Get(key); ok {
		return s.Invoices.Get(id)
	}
	return Invoice{}, false
}

// number gives v the next number of a series.
func (s *State) number(v Invoice, first string) error {
	number, serial, err := s.NextNumber(first)
	if err != nil {
		return err
	}
	v.Number = number
	s.serials.Put(ledger.PartyOf(first), serial)
	s.Invoices.Put(v.ID, v)
	s.setListed(v, true)
	return nil
}
