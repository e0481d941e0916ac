package orders

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// The prefixes of the two kinds of code.
const (
	payPrefix  = "COOP-PAY1"
	takePrefix = "COOP-TAKE1"
)

// maxCodeLen bounds the text of a code, in bytes.
const maxCodeLen = 512

// QRCode is the content of a QR code on a screen or a shelf. It is unsigned, so it may only fill in a form.
type QRCode struct {
	Item string // the code of an item on the shelf; if it is set, the other fields are not

	Payee  record.ID
	Unit   string
	Amount int64     // minor units, or 0 if the payer enters it
	For    record.ID // a listing, a proposal or a payment request, or zero
}

// Text returns the code as it is drawn. It ignores case, so that a QR code can use its denser mode.
func (c QRCode) Text(s *coop.State) string {
	if c.Item != "" {
		return strings.ToUpper(takePrefix+":"+s.People.Coop.String()+":") + c.Item
	}
	parts := []string{payPrefix, s.People.Coop.String(), c.Payee.String(), c.Unit, "", ""}
	u, _ := s.People.Unit(c.Unit)
	if c.Amount > 0 {
		parts[4] = ledger.FormatAmount(c.Amount, u)
	}
	if c.For != (record.ID{}) {
		parts[5] = c.For.String()
	}
	return strings.ToUpper(strings.Join(parts, ":"))
}

// ReadQRCode parses the text of a code, and checks that it belongs to this co-op.
func ReadQRCode(s *coop.State, typed string) (c QRCode, err error) {
	prefix, rest, _ := strings.Cut(strings.TrimSpace(typed), ":")
	coopID, rest, _ := strings.Cut(rest, ":")
	isTake := strings.EqualFold(prefix, takePrefix)
	switch {
	case len(typed) > maxCodeLen || (!isTake && !strings.EqualFold(prefix, payPrefix)):
		return c, reason.New("code/unknown")
	case !strings.EqualFold(coopID, s.People.Coop.String()):
		return c, reason.New("code/other-coop")
	case isTake:
		item, err := findItem(s, rest)
		return QRCode{Item: item.Code}, err
	}
	parts := strings.Split(strings.ToLower(rest), ":")
	if len(parts) != 4 {
		return c, reason.New("code/unknown")
	}
	u, known := s.People.Unit(parts[1])
	c.Unit = u.Code
	if c.Payee, err = record.ParseID(parts[0]); err == nil && known && parts[2] != "" {
		c.Amount, err = ledger.ParseAmount(parts[2], u)
	}
	if err == nil && parts[3] != "" {
		c.For, err = record.ParseID(parts[3])
	}
	if err != nil || !known {
		return QRCode{}, reason.New("code/unknown")
	}
	_, err = view.FindAccount(s, c.Payee.String())
	return c, err
}
