package shared

import (
	"regexp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/rules/ledger"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// Hours are stored as decimal numbers, but many people write 1.30 for an hour and a half. No form moves money for such
// an input, or for a time that must be rounded, before it has shown how the input was read.

// clockLike matches a decimal number whose two decimals could also be minutes, with or without a unit after it.
var clockLike = regexp.MustCompile(`^(\d*)[.,](0[1-9]|[1-5]\d)(\D|$)`)

// clockSpelling returns the spelling as hours and minutes of a decimal number that may have been meant as such:
// "1:30" for "1.30". It returns "" for any other input, and if unit does not count hours.
func clockSpelling(typed, unit string) string {
	parts := clockLike.FindStringSubmatch(typed)
	if parts == nil || !amount.IsHour(unit) {
		return ""
	}
	if parts[1] == "" {
		parts[1] = "0"
	}
	return parts[1] + ":" + parts[2]
}

// HoursEcho tells the user how a number of hours was read.
type HoursEcho struct {
	Typed string     // the user's input
	Read  api.Amount // the amount that would be paid
	Clock string     // what to type if the decimals were meant as minutes, or empty if they cannot be

	Rounded bool // whether Read is only the nearest amount to the typed time
}

// EchoHours returns how typed is read in unit. It returns nil if unit does not count hours or typed is invalid.
func EchoHours(pr *api.Presenter, typed, unit string) *HoursEcho {
	typed = strings.TrimSpace(typed)
	u, n, err := payments.ReadPaymentAmount(pr.State, typed, unit)
	if err != nil || !amount.IsHour(u.Code) {
		return nil
	}
	read := api.Amount{Amount: ledger.FormatAmount(n, u), Unit: u.Code}
	_, rounded := payments.RoundTime(typed, u)
	return &HoursEcho{Typed: typed, Read: read, Clock: clockSpelling(typed, u.Code), Rounded: rounded}
}

// NeedsHoursEcho reports whether a form without a review page must be shown again before it signs: its amount could be
// hours and minutes or must be rounded, and the user has not yet seen how it is read. The partial "confirm-hours"
// supplies the field "echoed".
func NeedsHoursEcho(r *kit.Request) bool {
	typed := r.Typed("amount")
	if typed == r.Typed("echoed") || !amount.IsHour(r.Typed("unit")) {
		return false
	}
	var echo *HoursEcho // nil for an invalid amount, for which the command's error is more useful
	_ = r.ReadView(func(pr *api.Presenter) error {
		echo = EchoHours(pr, typed, r.Typed("unit"))
		return nil
	})
	return echo != nil && (echo.Clock != "" || echo.Rounded)
}
