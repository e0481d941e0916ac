package ledger

import (
	"strconv"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

// ParseAmount parses an amount as a person types it and returns 0 to [MaxAmount]
// minor units. See [amount.Parse] for the accepted forms.
func ParseAmount(text string, u member.Unit) (int64, error) {
	return amount.Parse(text, u.Code, int(u.Scale), MaxAmount)
}

// FormatAmount formats minor units with all of the unit's decimals: 1250 with two
// decimals is "12.50". [ParseAmount] accepts the result unless it is negative.
func FormatAmount(n int64, u member.Unit) string {
	abs, sign := uint64(n), ""
	if n < 0 {
		abs, sign = -abs, "-"
	}
	digits := strconv.FormatUint(abs, 10)
	if missing := int(u.Scale) + 1 - len(digits); missing > 0 {
		digits = strings.Repeat("0", missing) + digits
	}
	if u.Scale == 0 {
		return sign + digits
	}
	at := len(digits) - int(u.Scale)
	return sign + digits[:at] + "." + digits[at:]
}

// in returns an amount as an argument for a reason.
func in(n int64, unit string) reason.Amount { return reason.Amount{N: n, Unit: unit} }
