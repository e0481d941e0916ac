package period

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// MaxLevyNameLen is the maximum length of a levy's name in bytes.
const MaxLevyNameLen = 64

// LevyBody is the body of the effect that sets a levy. With only a name, it ends that levy.
type LevyBody struct {
	Name   string    `field:"1"`
	Unit   string    `field:"2"`
	Kind   string    `field:"3"` // one of [ledger.LevyKinds]
	Rate   int64     `field:"4"` // millionths; not for dues
	Amount int64     `field:"5"` // minor units; only for dues
	Floor  int64     `field:"6"` // minor units; only for demurrage
	Fund   record.ID `field:"7"` // zero for the treasury

	Class bool  `field:"8,since=5"` // whether Name is a class, whose own dues it sets
	From  int64 `field:"9,since=5"` // a [Month]; if set, it waits for the first period that begins in or after it
}

// Ends reports whether b ends a levy.
func (b LevyBody) Ends() bool { return b == LevyBody{Name: b.Name, From: b.From} }

// Check validates b without any state.
func (b LevyBody) Check() error {
	switch dues := b.Kind == ledger.LevyDues; {
	case b.Name == "" || len(b.Name) > MaxLevyNameLen || text.Line(b.Name) != b.Name:
		return reason.New("levy/name", MaxLevyNameLen)
	case b.From < 0 || b.From > maxLevyMonth:
		return reason.New("levy/from")
	case b.Class && (!dues || b.Fund != record.ID{}):
		return reason.New("levy/class", b.Name)
	case b.Ends():
		return nil
	case !slices.Contains(ledger.LevyKinds(), b.Kind):
		return reason.New("levy/kind", b.Kind, ledger.LevyKinds())
	case b.Floor != 0 && b.Kind != ledger.LevyDemurrage:
		return reason.New("levy/floor")
	case dues && (b.Rate != 0 || (b.Amount == 0 && !b.Class)):
		return reason.New("levy/needs-amount")
	case !dues && (b.Amount != 0 || b.Rate < 1 || b.Rate > arith.Million):
		return reason.New("levy/needs-rate")
	}
	return cmp.Or(checkRange(b.Amount, 0, ledger.MaxAmount), checkRange(b.Floor, 0, ledger.MaxAmount))
}

// SetLevy sets or ends a levy, as the effect of a decision.
func (e Env) SetLevy(b LevyBody) error {
	open, ok := e.Books.Open(e.People)
	if ok {
		e.startScheduledLevies(open.First) // so that they do not replace this later decision
	}
	if b.Ends() && e.dropScheduled(b) && b.From == 0 && !e.Ledger.Levies.Has(ledger.LevyName(b.Name)) {
		return nil
	}
	if b.From != 0 && (!ok || open.First < Month(b.From)) {
		return e.scheduleLevy(b)
	}
	return e.startLevy(b)
}

// checkLevy returns an error unless the class, the fund and the unit of a levy exist.
func (e Env) checkLevy(b LevyBody) error {
	to := cmp.Or(b.Fund, e.People.Coop)
	if b.Ends() {
		return nil
	} else if !e.Ledger.IsFund(e.People, to) {
		return reason.New("levy/no-fund", to)
	}
	if b.Class {
		if c, _ := e.People.Class(b.Name); !c.OwnDues || c.Unit != b.Unit {
			return reason.New("levy/class", b.Name)
		}
	}
	return cmp.Or(e.checkUnit(b.Unit), e.checkHolds(to, b.Unit))
}

func (e Env) startLevy(b LevyBody) error {
	if err := e.checkLevy(b); err != nil {
		return err
	}
	if b.Class {
		c, _ := e.People.Class(b.Name)
		c.Dues, c.Decision = b.Amount, e.Act
		e.People.Classes.Put(member.NameID(c.Name), c)
		return nil
	}
	return e.Ledger.SetLevy(ledger.Levy{
		Name: ledger.LevyName(b.Name), Unit: b.Unit, Kind: b.Kind, Rate: b.Rate, Amount: b.Amount, Floor: b.Floor,
		To: cmp.Or(b.Fund, e.People.Coop), Decision: e.Act,
	})
}

// LeviesOf returns the levies in force for a person, in the order of their names. If their class has dues of its own,
// those come last and replace all other dues.
func (e Env) LeviesOf(person record.ID) []ledger.Levy { return e.leviesOf(e.People.ClassOf(person)) }

func (e Env) leviesOf(class member.Class) (all []ledger.Levy) {
	for _, l := range e.Ledger.Levies.All() {
		if l.Kind != ledger.LevyDues || !class.OwnDues {
			all = append(all, l)
		}
	}
	if class.Dues == 0 {
		return all
	}
	return append(all, DuesOf(e.People, class))
}

// DuesOf returns a class's own dues as a levy.
func DuesOf(people *member.State, class member.Class) ledger.Levy {
	return ledger.Levy{
		Name: ledger.LevyName(class.Name), Unit: class.Unit, Kind: ledger.LevyDues, Amount: class.Dues,
		To: people.Coop, Decision: class.Decision,
	}
}

// Assessment is the amount that one periodic levy takes from one account.
type Assessment struct {
	Levy   ledger.Levy
	Base   int64 // the minor units to which its rate applies; 0 for dues
	Amount int64 // minor units
}

// Assess returns what each periodic levy would take from an account with the figures f if the period closed
// now, in the order of their names. An amount may be zero. Only current members and guests pay levies.
func (e Env) Assess(k ledger.AccountKey, f Figures) []Assessment {
	return e.assess(k, f, membershipOf(e.People, k.Owner))
}

// assess is [Env.Assess] with the dues of a given membership.
func (e Env) assess(k ledger.AccountKey, f Figures, as membership) (all []Assessment) {
	m, ok := e.People.Members.Get(k.Owner)
	if !ok {
		return nil
	}
	class, ok := e.People.Classes.Get(member.NameID(as.Class))
	if !ok {
		class = e.People.ClassOf(k.Owner)
	}
	for _, l := range e.leviesOf(class) {
		dues := l.Kind == ledger.LevyDues
		if l.Unit != k.Unit || l.Kind == ledger.LevyTrade || (dues && !as.Full) || (!dues && m.Gone()) {
			continue
		}
		base := max(e.levyBase(l, k, f), 0)
		all = append(all, Assessment{Levy: l, Base: base, Amount: l.Amount + l.Of(base)})
	}
	return all
}

func (e Env) levyBase(l ledger.Levy, k ledger.AccountKey, f Figures) int64 {
	switch l.Kind {
	case ledger.LevyDemurrage:
		return f.Lowest - l.Floor
	case ledger.LevyDebit:
		return -f.Highest
	case ledger.LevyTurnover:
		if f.oldest >= l.Since {
			return f.Received
		}
		return e.receivedSince(k, f, l.Since)
	}
	return 0
}

// receivedSince is [Figures.Received] for the payments from a number on, so that a new levy does not reach
// back to payments that were made before it.
func (e Env) receivedSince(k ledger.AccountKey, f Figures, since ledger.Number) (sum int64) {
	entries := slices.Collect(e.entries(k, f.FirstEntry))[:f.EndEntry-f.FirstEntry]
	for i, p := range e.classify(entries) {
		if p.number >= since {
			sum = addCapped(sum, p.receipt(entries[i]))
		}
	}
	return sum
}

// chargeLevies charges the periodic levies, by unit, owner and name. All are computed from the figures before
// any of them, and they may exceed credit limits.
func (e Env) chargeLevies(p Period, figures map[ledger.AccountKey]*Figures, end int64) {
	units := map[string]bool{}
	for _, l := range e.Ledger.Levies.All() {
		units[l.Unit] = true
	}
	for _, c := range e.People.Classes.All() {
		if c.Dues > 0 {
			units[c.Unit] = true
		}
	}
	for _, unit := range slices.Sorted(maps.Keys(units)) {
		for id := range e.People.Members.All() {
			k := ledger.AccountKey{Unit: unit, Owner: id}
			before := e.Ledger.Account(k).Balance
			for _, a := range e.assess(k, *cmp.Or(figures[k], &Figures{}), e.membershipAt(id, p, end)) {
				_ = e.post(ledger.Derived{ // a levy that would overflow a balance is waived
					Cause: p.ID, Label: "levy/" + a.Levy.Kind, Party: ledger.PartyOf(a.Levy.Name, id), By: id, From: id,
					To: a.Levy.To, Unit: unit, Amount: a.Amount, Note: string(a.Levy.Name), Overdraw: true,
				})
				if a.Levy.Kind == ledger.LevyTurnover && figures[k] != nil && e.People.Has(member.SettledBooks) {
					e.returnTurnoverLevy(p, id, a.Levy, -figures[k].Received)
				}
			}
			e.Ledger.NoteLevied(e.People, k, p.lastDay(), before-e.Ledger.Account(k).Balance)
		}
	}
}

// returnTurnoverLevy gives back the levy on what a person refunded beyond their receipts in p, up to what it took in
// the period before.
func (e Env) returnTurnoverLevy(p Period, who record.ID, l ledger.Levy, refunded int64) {
	before, _ := e.Books.Periods.Get(p.Number - 1)
	party := ledger.PartyOf(l.Name, who)
	if took, _ := e.Ledger.Payments.Get(ledger.DerivedID(before.ID, "levy/"+l.Kind, party)); took.Unit == l.Unit {
		_ = e.post(ledger.Derived{ // a refund that would overflow a balance is left out
			Cause: p.ID, Label: ledger.LabelLevyRefund, Party: party, By: who, From: took.To, To: who, Unit: l.Unit,
			Amount: min(l.Of(max(refunded, 0)), took.Amount), Note: string(l.Name), Overdraw: true,
		})
	}
}

// Levied returns how many minor units the levies of the closed period p took from an account.
func (e Env) Levied(p Period, k ledger.AccountKey) (sum int64) {
	for _, entry := range e.closingEntries(p, k) {
		if strings.HasPrefix(e.label(entry.Payment), "levy/") {
			sum -= entry.Change
		}
	}
	return sum
}

// closingEntries returns the entries that closing the period p made in an account, latest first.
func (e Env) closingEntries(p Period, k ledger.AccountKey) (all []ledger.Entry) {
	f, _ := e.Books.Figures.Get(FiguresKey{Period: p.Number, Account: k})
	for n := f.EndEntry; n > f.FirstEntry; n-- { // closing makes the period's last entries
		entry, _ := e.Ledger.Entries.Get(ledger.EntryKey{Account: k, Number: n - 1})
		if payment, _ := e.Ledger.Payments.Get(entry.Payment); payment.For != p.ID {
			break
		}
		all = append(all, entry)
	}
	return all
}
