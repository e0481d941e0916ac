package desk

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// TaskEnteredApart asks the user to check a slip, an entry or a basket that was entered on two devices. Both records
// count, because only a person can tell a duplicate from a coincidence.
const TaskEnteredApart TaskKind = "entered-apart"

const (
	maxApartPayments = 5000 // how many of the latest payments are compared
	maxApartSaves    = 300  // how many of each device's latest records are loaded to compare baskets
	maxEqualSlips    = 20   // how many equal slips from one device are compared
)

// DuplicateSubject is the [Subject] of what was entered on two devices.
var DuplicateSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskEnteredApart, Find: (*View).enteredApartTasks},
		{Kind: TaskEnterAgain, Find: (*View).enterAgainTasks},
	},
}

func (v *View) enteredApartTasks() TaskList {
	all := slices.Concat(
		v.slipCopyTasks(), v.lostRefundTasks(), v.lineCopyTasks(), v.mergedBasketTasks(), v.stocktakeTasks(),
	)
	return TaskList{Tasks: all}
}

// slipCopy is a payment or request, with the record that started it.
type slipCopy struct {
	ledger.Payment
	ref history.Ref
	day int64 // the day that it states, or 0
}

// slipCopies returns the groups of concurrent payments that have the same day, people and amount, the latest first.
// Equal slips from one device are in different groups. The caller must not modify the result.
func (v *View) slipCopies() [][]slipCopy {
	l, h := v.State.Ledger, v.Coop.History()
	return Derive(v, "slip copies", l.Payments.Identity(), func() (groups [][]slipCopy) {
		alike := map[ledger.DatedBody][]int{}
		for p := range firstOf(l.Latest(math.MaxUint64), maxApartPayments) {
			ref, signed := h.Find(p.ID)
			if !signed || (!p.Asked && p.Request != (record.ID{})) {
				continue
			}
			c := slipCopy{p, ref, l.StatedDay(p)}
			day := cmp.Or(c.day, int64(bank.DayOf(time.UnixMilli(p.Time))))
			key := ledger.DatedBody{Day: day, From: p.From, To: p.To, Unit: p.Unit, Amount: p.Amount}
			if p.Reverses != (record.ID{}) { // equal refunds of one payment are suspect on any days
				key.Day = 0
				key.Reverses = p.Reverses
				c.day = day
			}
			distinct := func(o slipCopy) bool { return (c.day == 0 && o.day == 0) || h.InPast(ref, o.ref) }
			fits := func(i int) bool { return !slices.ContainsFunc(groups[i], distinct) }
			if at := slices.IndexFunc(alike[key], fits); at >= 0 {
				groups[alike[key][at]] = append(groups[alike[key][at]], c)
			} else if len(alike[key]) < maxEqualSlips {
				alike[key], groups = append(alike[key], len(groups)), append(groups, []slipCopy{c})
			}
		}
		return slices.DeleteFunc(groups, func(g []slipCopy) bool { return len(g) < 2 })
	})
}

// slipCopyTasks asks those who entered the copies of a slip, its two people and their helpers, until one is left.
func (v *View) slipCopyTasks() (tasks []Task) {
	l := v.State.Ledger
	for _, copies := range v.slipCopies() {
		first := copies[0]
		var standing []record.ID
		day, mine := first.day, v.PaysFor(first.From) || v.PaysFor(first.To)
		for _, c := range copies {
			day, mine = max(day, c.day), mine || c.By == v.Me.ID
			switch p, _ := l.Payments.Get(cmp.Or(c.Request, c.ID)); {
			case p.Status == ledger.StatusPending: // it is easier to undo
				standing = slices.Insert(standing, 0, p.ID)
			case l.Reversible(p) > 0:
				standing = append(standing, p.ID)
			}
		}
		if len(standing) > 1 && (mine || (l.IsFund(v.State.People, first.To) && v.Me.Holds(member.Treasurer))) {
			sum := reason.Amount{N: first.Amount, Unit: first.Unit}
			what := reason.New("task/slip-apart", first.From, first.To, sum, bank.Day(day).String())
			if first.Reverses != (record.ID{}) {
				what, standing[0] = reason.New("task/refund-apart", first.From, first.To, sum), first.Reverses
			}
			tasks = append(tasks, Task{What: what, About: standing[0], Dismiss: dismissKey(TaskEnteredApart, first.ID)})
		}
	}
	return tasks
}

// typedLine holds the fields that two lines share if they may be one payment.
type typedLine struct {
	bank.Key // without its number
	other    record.ID
	category category.Code // the first, if any
}

// asTyped describes a line, and reports whether it was entered by hand, other than for a sale.
func asTyped(s *coop.State, l bank.Line) (t typedLine, typed bool) {
	if l.N < bank.SaleNumber(record.ID{}) || len(l.Versions) == 0 {
		return t, false
	}
	p := s.Bank.PurposeOf(l.Key)
	if !l.Posted {
		p = s.Bank.SignedPurpose(l.Key, l.Versions[0].By)
	}
	t.Key, t.other = bank.Key{Account: l.Account, Day: l.Day, Amount: l.Amount}, l.Versions[0].Other
	if len(p.Split) > 0 {
		t.category = p.Split[0].Category
	}
	_, isPart := s.Bank.WholeOf(l.Key)
	return t, !isPart && !p.ForSale()
}

// numberedApart reports whether different devices typed two lines. Each counts from a number of its own.
func numberedApart(a, b bank.Key) bool { return max(a.N, b.N)-min(a.N, b.N) > maxTaskScan }

// typedTwice reports whether another device typed a line like l.
func typedTwice(s *coop.State, l bank.Line) bool {
	t, typed := asTyped(s, l)
	return typed && slices.ContainsFunc(s.Bank.Alike(l.Key), func(o bank.Line) bool {
		theirs, also := asTyped(s, o)
		return also && theirs == t && numberedApart(l.Key, o.Key)
	})
}

// lineCopyTasks asks treasurers about equal lines that are both posted. A waiting line has a warning instead.
func (v *View) lineCopyTasks() (tasks []Task) {
	if !v.Me.Holds(member.Treasurer) {
		return nil
	}
	for _, a := range BankAccounts(v.State) {
		previous := map[typedLine]bank.Key{}
		for l := range firstOf(v.State.Bank.PostedLines(a.ID), maxTaskScan) {
			t, typed := asTyped(v.State, l)
			if !typed || isChanging(v.State, l.Key) {
				continue
			}
			if k, seen := previous[t]; seen && numberedApart(k, l.Key) {
				sum := reason.Amount{N: l.Magnitude(), Unit: a.Unit}
				tasks = append(tasks, Task{
					What:  reason.New("task/entry-apart", a.ID, sum, l.Day.String()),
					About: a.ID, Dismiss: dismissKey(TaskEnteredApart, l.Payment()),
				})
			}
			previous[t] = l.Key
		}
	}
	return tasks
}

// basketSave is a record that changed a basket, without a helper's wrapping.
type basketSave struct {
	*record.Record
	ref history.Ref
}

// latestSaves returns, for the baskets of the user and of those they help, the saves that no other save has seen.
func (v *View) latestSaves() map[order.Key][]basketSave {
	h, owners := v.Coop.History(), map[record.ID]bool{v.Me.ID: true}
	for owner := range v.State.People.Helped.All() {
		if slices.Contains(v.State.HelpersOf(owner), v.Me.ID) {
			owners[owner] = true
		}
	}
	signers := map[record.Key]record.ID{}
	for owner := range owners {
		for _, id := range append([]record.ID{owner}, v.State.HelpersOf(owner)...) {
			m, _ := v.State.People.Members.Get(id)
			for _, device := range m.Devices {
				signers[device] = id
			}
		}
	}
	if len(signers) < 2 {
		return nil
	}
	var refs []history.Ref
	from := history.Ref(max(0, h.Len()-maxScannedRecords))
	for device := range signers {
		wrote := slices.DeleteFunc(h.Wrote(device, from, history.Ref(h.Len())), func(ref history.Ref) bool {
			at := h.At(ref)
			return (!savesBasket(at.Kind) && at.Kind != coop.KindOnBehalf) || v.State.Acts.Problems.Has(at.ID)
		})
		refs = append(refs, wrote[max(0, len(wrote)-maxApartSaves):]...)
	}
	slices.Sort(refs)
	latest := map[order.Key][]basketSave{}
	for _, ref := range refs {
		act, owner := coop.Unwrap(v.Load(ref))
		if owner = cmp.Or(owner, signers[act.Device]); owners[owner] && savesBasket(act.Kind) {
			id, _ := order.NamedBy(act)
			key := order.Key{In: id, Of: owner}
			covered := func(s basketSave) bool { return h.InPast(s.ref, ref) }
			latest[key] = append(slices.DeleteFunc(latest[key], covered), basketSave{act, ref})
		}
	}
	return latest
}

func savesBasket(kind string) bool { return kind == order.KindLines || kind == order.KindBasket }

// mergedBasketTasks asks about baskets with concurrent saves, until they are saved again or their order is settled.
func (v *View) mergedBasketTasks() (tasks []Task) {
	s := v.State
	version := [...]any{s.Orders.Baskets.Identity(), s.People.Helped.Identity(), s.People.Members.Identity(), v.Me.ID}
	latest := Derive(v, "latest saves", version, v.latestSaves)
	for _, key := range slices.SortedFunc(maps.Keys(latest), order.Key.Compare) {
		saves := latest[key]
		if o, known := v.State.Orders.Orders.Get(key.In); len(saves) > 1 && known && !o.Status.Final() {
			tasks = append(tasks, Task{
				What:  reason.New("task/basket-apart", key.Of, o.Title),
				About: o.ID, Dismiss: dismissKey(TaskEnteredApart, saves[len(saves)-1].ID),
			})
		}
	}
	return tasks
}
