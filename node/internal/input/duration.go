package input

import (
	"regexp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/internal/parse"
)

var (
	hoursAndMinutes = regexp.MustCompile(`^(\d+):([0-5]\d)$`)
	twoDecimals     = regexp.MustCompile(`[.,]\d\d`)
)

// Minutes parses a time worked. It refuses a number such as 1.30, whose decimals may be meant as minutes.
func Minutes(typed string) (int64, error) {
	typed = strings.TrimSpace(typed)
	if hundredths, err := amount.Parse(typed, "hour", 2, ledger.MaxAmount); err == nil {
		if hundredths%25 == 0 || (hundredths%5 == 0 && !twoDecimals.MatchString(typed)) {
			return hundredths * 60 / 100, nil
		}
	}
	number, ok, err := amount.ReadDuration(hoursAndMinutes.ReplaceAllString(typed, "$1 h $2 min"), "minute", 0)
	minutes, whole := parse.Int[int64](number)
	if !ok || err != nil || !whole || twoDecimals.MatchString(typed) {
		return 0, reason.New("hours/unreadable", text.Begin(typed, 40))
	}
	return minutes, nil
}
