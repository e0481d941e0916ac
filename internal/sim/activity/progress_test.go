package activity_test

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/internal/sim/activity"
)

const (
	faultStuckLine = "a treasurer cannot discard a waiting line"
	faultNoRoom    = "a treasurer cannot start an entry or a correction"
)

// checkProgress demands that nothing in the books is stuck: in a trial, a treasurer can discard every waiting line and
// start an entry. No episode leaves [bank.MaxOpen] of those without a second signature.
func (g *guard) checkProgress() {
	s := g.State()
	treasurer, _ := s.People.Members.Get(s.People.Holders(member.Treasurer)[0])
	trial := g.Trial(treasurer.Devices[0])
	for id := range s.Bank.Accounts.All() {
		discard := bank.BookBody{Account: id}
		for l := range s.Bank.WaitingLines(id) {
			discard.Add(l.Signed(bank.Version{}), bank.Purpose{})
		}
		for range min(2, len(discard.Lines)) { // a line's parts have to go before it
			must(trial.Apply(trial.NextID(), bank.KindBook, activity.Encode(discard)))
		}
		for l := range trial.Acts().Bank.WaitingLines(id) {
			g.report(faultStuckLine, "%d on %v", l.Amount, l.Day)
		}
	}
	entry := bank.EntryBody{Day: 21_500, Unit: "euro", Debit: category.Rent, Credit: category.Sales, Amount: 1}
	if err := trial.Apply(trial.NextID(), bank.KindEntry, activity.Encode(entry)); err != nil {
		g.report(faultNoRoom, "%v", err)
	}
}

var largeImportID = record.ID{0xff}

// largeImport undoes an import of so many top-ups that their corrections reach [bank.MaxOpen].
var largeImport = episode{
	before: slices.Repeat([]move{importTopUps}, 2*(bank.MaxOpen/bank.MaxLines+1)),
	after:  []move{undoLargeImport, secondCorrection, secondCorrection},
}

// importTopUps adds a signature to the next lines of that import.
func importTopUps(a *activity.Actor) (string, any) {
	b := bank.BookBody{Account: bank.AccountID(a.People.Coop, "Bank"), Import: largeImportID}
	for n := uint32(1); n <= bank.MaxOpen && len(b.Lines) < bank.MaxLines; n++ {
		k := bank.Key{Account: b.Account, Day: 20_200, Amount: 1, N: n}
		x, started := a.Bank.Imports.Get(largeImportID)
		switch l, waits := a.Bank.Line(k); {
		case l.Posted:
		case started && waits == (x.By == a.Me.ID): // one person starts all lines, and another posts them
			return "", nil
		default:
			b.Add(k.Signed(bank.Version{Other: a.People.VotersWithoutDevice()[0]}), bank.Purpose{})
		}
	}
	return bank.KindBook, b
}

func undoLargeImport(*activity.Actor) (string, any) {
	return bank.KindCorrect, record.MarshalFields(bank.CorrectBody{Target: largeImportID, Reverse: true})
}
