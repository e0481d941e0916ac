package computer

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/node/view"
)

const (
	maxApartRecords = 3000 // how many of the latest records, drafts aside, are searched for changes of the shelf
	maxApartStocks  = 30   // how many of the buyers' records among them are loaded
)

// stocktakeTasks asks buyers to count an item again if its stock changed concurrently with its last count. Only the
// shelf can show whether the count included that change.
func stocktakeTasks(v *view.View) []view.Task {
	if !v.State.People.MayBuy(v.Me) {
		return nil
	}
	return view.Derive(v, "doubtful stocktakes", v.State.Shop.Items.Identity(), func() (tasks []view.Task) {
		h, counted := v.Coop.History(), map[record.ID]bool{}
		var stocks, changes []history.Ref
		left := maxApartRecords
		for n := h.Len() - 1; n >= max(0, h.Len()-view.MaxScannedRecords) && left > 0; n-- {
			switch ref := history.Ref(n); h.At(ref).Kind {
			case document.KindEditText: // an hour's typing makes hundreds
				continue
			case shelf.KindStock:
				stocks, changes = append(stocks, ref), append(changes, ref)
			case shelf.KindTake, coop.KindOnBehalf:
				changes = append(changes, ref)
			}
			left--
		}
		stocks = stocks[:min(len(stocks), maxApartStocks)]
		for _, ref := range stocks {
			b, _ := view.DecodeFields[shelf.StockBody](v.Load(ref))
			lines := slices.DeleteFunc(b.Lines, func(l shelf.StockLine) bool { return !l.Counted })
			if len(lines) == 0 || v.State.Acts.Problems.Has(h.At(ref).ID) {
				continue
			}
			moved := movedApart(v, ref, changes)
			for _, l := range lines {
				id := shelf.ItemID(l.Code)
				if item, ok := v.State.Shop.Items.Get(id); ok && moved[id] && !counted[id] {
					tasks = append(tasks, view.Task{What: reason.New("task/stock-apart", item.Name),
						Dismiss: view.DismissKey(TaskEnteredApart, h.At(ref).ID, id)})
				}
				counted[id] = true
			}
		}
		return append(tasks, stockConflictTasks(v, stocks)...)
	})
}

// movedApart returns the items that some records bought or delivered concurrently with a count.
func movedApart(v *view.View, count history.Ref, changes []history.Ref) map[record.ID]bool {
	h, moved := v.Coop.History(), map[record.ID]bool{}
	for _, ref := range changes {
		if ref == count || h.InPast(min(ref, count), max(ref, count)) {
			continue
		}
		bought, _ := v.State.Shop.Bookings.Get(h.At(ref).ID)
		for _, l := range bought.Lines {
			moved[shelf.ItemID(l.Code)] = true
		}
		if h.At(ref).Kind == shelf.KindStock {
			b, _ := view.DecodeFields[shelf.StockBody](v.Load(ref))
			for _, l := range b.Lines {
				moved[shelf.ItemID(l.Code)] = moved[shelf.ItemID(l.Code)] || (!l.Counted && l.Change > 0)
			}
		}
	}
	return moved
}

// stockChange is one line of a buyer's record.
type stockChange struct {
	shelf.StockLine
	ref history.Ref
}

// stockConflictTasks reports concurrent changes of an item of which only one took effect, until a buyer who has seen
// both edits or counts it. The records are given newest first.
func stockConflictTasks(v *view.View, stocks []history.Ref) (tasks []view.Task) {
	h, later := v.Coop.History(), map[record.ID][]stockChange{}
	for _, ref := range stocks {
		if v.State.Acts.Problems.Has(h.ID(ref)) {
			continue
		}
		b, _ := view.DecodeFields[shelf.StockBody](v.Load(ref))
		for _, l := range b.Lines {
			id, c := shelf.ItemID(l.Code), stockChange{l, ref}
			if n := len(later[id]); n > 0 && later[id][n-1].ref == ref {
				continue
			}
			for _, o := range later[id] {
				settles := func(s stockChange) bool {
					return (!s.StockOnly || s.Counted) && h.InPast(ref, s.ref) && h.InPast(o.ref, s.ref)
				}
				if what := c.conflictWith(o); what != nil && !h.InPast(ref, o.ref) &&
					!slices.ContainsFunc(later[id], settles) {
					tasks = append(tasks,
						view.Task{What: what, Dismiss: view.DismissKey(TaskEnteredApart, h.ID(ref), l.Code)})
					break
				}
			}
			later[id] = append(later[id], c)
		}
	}
	return tasks
}

// conflictWith describes how two changes of one item contradict each other, or returns nil.
func (c stockChange) conflictWith(o stockChange) *reason.Reason {
	goods := func(s stockChange) *reason.Reason { return describeGoods(s.Name, s.Change, s.Per) }
	if c.Remove {
		c, o = o, c
	}
	switch {
	case o.Remove && c.Change > 0:
		return reason.New("task/removed-apart", goods(c))
	case c.Change > 0 && o.Change > 0 && !text.Same(c.Name, o.Name):
		return reason.New("task/code-apart", c.Name, o.Name, c.Code)
	case c.Counted && o.Counted && c.Change != o.Change:
		return reason.New("task/counts-apart", goods(c), goods(o))
	}
	return nil
}
