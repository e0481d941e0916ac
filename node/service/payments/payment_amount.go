package payments

import (
	"coop/crdt/amount"
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/parse"
	"coop/node/command"
)

// RoundTime returns the nearest amount of u for a time such as "20 min", which no decimal
// number of hours holds exactly. ok is false for any other input, and if u has fewer than
// two decimals, because the result would then not read back as the same minutes.
func RoundTime(typed string, u member.Unit) (n int64, ok bool) {
	nearest, ok := parse.NearestTime(typed, u.Code, int(u.Scale))
	if !ok || u.Scale < 2 {
		return 0, false
	}
	n, err := ledger.ParseAmount(nearest, u)
	return n, err == nil
}

// ReadPaymentAmount is like [command.ReadAmount], but also accepts the times that [RoundTime]
// rounds. The caller must tell the user of that rounding.
func ReadPaymentAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	u, n, err = command.ReadAmount(s, typed, code)
	if nearest, ok := RoundTime(typed, u); ok {
		return u, nearest, nil
	}
	return u, n, err
}

// readPositivePayment is like [ReadPaymentAmount] but refuses zero.
func readPositivePayment(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadPaymentAmount(s, typed, code); n == 0 {
		return command.ReadPositiveAmount(s, typed, code) // for its error
	}
	return u, n, err
}

// maxRoundingDrift is how far rounded minutes can take a balance from a whole minute, in millionths of an hour. It is
// less than a second.
const maxRoundingDrift = 250

// roundingDrift returns [maxRoundingDrift] if n is a whole number of minutes in hours with six decimals, or else 0.
func roundingDrift(people *member.State, unit string, n int64) int64 {
	u, _ := people.Unit(unit)
	minutes, _ := arith.MulDiv(n, 60, arith.Million, arith.HalfUp)
	rounded, _ := arith.MulDiv(minutes, arith.Million, 60, arith.HalfUp)
	if amount.IsHour(unit) && u.Scale == member.MaxScale && rounded == n {
		return maxRoundingDrift
	}
	return 0
}

// fitLimits returns the amount of p, less what only rounded minutes put it above a limit on balances. Three times 40
// minutes would otherwise not fit into two hours.
func fitLimits(s *coop.Acts, p ledger.Payment) int64 {
	room := s.Ledger.Available(s.People, ledger.AccountKey{Unit: p.Unit, Owner: p.From})
	payee := ledger.AccountKey{Unit: p.Unit, Owner: p.To}
	if limit := s.Ledger.MaxBalance(s.People, payee); limit > 0 {
		room = min(room, limit-s.Ledger.Account(payee).Balance)
	}
	if room >= p.Amount-roundingDrift(s.People, p.Unit, p.Amount) {
		return min(p.Amount, room)
	}
	return p.Amount
}

// ReadFineAmount is like [command.ReadPositiveAmount], and rounds minutes in hours with six decimals, where nobody
// notices.
func ReadFineAmount(s *coop.State, typed, code string) (member.Unit, int64, error) {
	if u, n, err := readPositivePayment(s, typed, code); err == nil && u.Scale == member.MaxScale {
		return u, n, nil
	}
	return command.ReadPositiveAmount(s, typed, code)
}
