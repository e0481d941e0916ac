package activity_test

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/internal/sim/activity"
)

const (
	faultBookedTwice  = "a divided line is booked for more than its amount"
	faultOtherOpening = "the books do not begin with the opening sheet"
	faultUnreconciled = "an opening sheet leaves a signed balance unreconciled"
)

// checkParts demands that a line of a statement and its parts are together posted for no more than its amount.
func (j *judge) checkParts(c change) {
	posted := map[bank.Key]int64{}
	for k := range c.after.Bank.Posted.All() {
		whole, isPart := c.after.Bank.WholeOf(k)
		if !isPart {
			whole = k
		}
		if posted[whole] += k.Magnitude(); posted[whole] > whole.Magnitude() {
			j.report(faultBookedTwice, "a %s posts %d of %d", c.act.Kind, posted[whole], whole.Amount)
		}
	}
}

// checkSheet demands that the entries of opening sheets always add up to the latest one, and that a new sheet gives
// each of its bank accounts that balance from that day on.
func (j *judge) checkSheet(c change) {
	s, debits := c.after, map[category.Code]int64{}
	for _, e := range s.Bank.Entries.All() {
		if e.By == (record.ID{}) && e.Status == bank.StatusBooked {
			debits[e.Debit], debits[e.Credit] = debits[e.Debit]+e.Amount, debits[e.Credit]-e.Amount
		}
	}
	_, stock := s.Years.Opened("euro", year.OpeningItem{Category: category.Stock})
	if debits[category.Stock] != stock {
		j.report(faultOtherOpening, "a %s leaves a stock of %d, not %d", c.act.Kind, debits[category.Stock], stock)
	}
	for id, account := range s.Bank.Accounts.All() {
		oldDay, old := c.before.Years.Opened("euro", year.OpeningItem{Account: id})
		day, stated := s.Years.Opened("euro", year.OpeningItem{Account: id})
		if day == oldDay && stated == old {
			continue
		}
		if s.Bank.Held(s.Ledger, id, day-1) != 0 || s.Bank.Held(s.Ledger, id, day) != stated {
			j.report(faultOtherOpening, "an account opens on %v, not with %d on %v", account.Opened, stated, day)
		}
		for i, x := range account.Closings {
			agrees := func(y bank.Closing) bool { return y.Day == x.Day && y.Balance == x.Balance }
			if slices.ContainsFunc(account.Closings[:i], agrees) && s.Bank.Held(s.Ledger, id, x.Day) == x.Balance {
				j.report(faultUnreconciled, "%d on %v", x.Balance, x.Day)
			}
		}
	}
}

// dividedLine has a line signed both whole and in parts.
var dividedLine = episode{
	before: []move{divide},
	apart:  []move{discardParts, transfer.sign(toCoop), secondParts},
	after:  append([]move{secondParts, secondParts, secondParts}, transfer.post(toCoop)...),
}

// restatedSheet decides several opening sheets. The last leaves the safe empty, because [activity.CheckState]
// demands two signers for every line.
var restatedSheet = episode{
	before: append(append([]move{openSafe}, safeLine.post(toCoop)...), countSafe, countSafe, stateSheet(1000)),
	apart:  []move{reverseEntry, secondCorrection},
	after:  []move{stateSheet(1000), stateSheet(0)},
}

var transfer, safeLine = bankLine{"Bank", 20_110, 100}, bankLine{"Safe", 20_000, -30}

func toCoop(a *activity.Actor) (record.ID, bank.Purpose) { return a.People.Coop, bank.Purpose{} }

// signParts returns a move that signs or discards two parts of the transfer. Only a first signature names the whole.
func signParts(first, discard bool) move {
	return func(a *activity.Actor) (string, any) {
		whole := transfer.key(a)
		b := bank.BookBody{Account: whole.Account}
		for i, amount := range []int64{60, 40} {
			part := whole.Part(i, amount).Signed(bank.Version{Other: a.People.Coop})
			if first {
				part.Of = bank.Whole{Amount: whole.Amount, N: whole.N}
			} else if discard {
				part.Other = record.ID{}
			}
			b.Add(part, bank.Purpose{})
		}
		return bank.KindBook, b
	}
}

var divide, discardParts, secondParts = signParts(true, false), signParts(false, true), signParts(false, false)

var openSafe = together(func(w *world) {
	safe := bank.AccountBody{Name: safeLine.account, Unit: "euro", Kind: ledger.OwnerCash, Currency: "EUR"}
	w.decide(proposal.NewEffect(proposal.EffectOutside, safe))
})

// countSafe signs the balance that the safe has after its line, if it begins with 1000.
func countSafe(a *activity.Actor) (string, any) {
	account, _ := a.Bank.Accounts.Get(safeLine.key(a).Account)
	if slices.ContainsFunc(account.Closings, func(x bank.Closing) bool { return x.By == a.Me.ID }) {
		return "", nil
	}
	closing := bank.ClosingBody{Day: safeLine.day, Balance: 1000 + safeLine.amount}
	return bank.KindBook, bank.BookBody{Account: account.ID, Closing: closing}
}

// stateSheet decides an opening sheet with some stock and the cash in the safe, on one of three days.
func stateSheet(cash int64) move {
	return together(func(w *world) {
		b := year.OpeningBody{Day: 19_990 + bank.Day(w.IntN(3)), Unit: "euro", Items: []year.OpeningItem{
			{Account: bank.AccountID(w.People().Coop, safeLine.account), Amount: cash},
			{Category: category.Stock, Amount: 1 + w.Int64N(500)},
		}}
		w.decide(proposal.NewEffect(proposal.EffectOpening, b))
	})
}

func reverseEntry(a *activity.Actor) (string, any) {
	var ids []record.ID
	for e := range a.Bank.PostedEntries() {
		ids = append(ids, e.ID)
	}
	return bank.KindCorrect, record.MarshalFields(bank.CorrectBody{Target: anyOf(a, ids), Reverse: true})
}
