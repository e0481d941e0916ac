package ledger

import (
	"strconv"
	"strings"

	"coop/node/store/format0/internal/member"
)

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

func show(n int64, u member.Unit) string { return FormatAmount(n, u) + " " + u.Code }
