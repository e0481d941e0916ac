package facts

import (
	"coop/crdt/books"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/desk"
)

// MissedDues returns a former member's dues for the periods that were mostly over when they left, but were closed
// later. Only current members are charged then. It deducts later corrections, and is zero once the account was
// settled.
func MissedDues(d *desk.Desk, k ledger.AccountKey) int64 {
	s, env := d.State, d.State.BooksEnv()
	var dues, missed int64
	for _, l := range env.LeviesOf(k.Owner) {
		if l.Kind == ledger.LevyDues && l.Unit == k.Unit {
			dues += l.Amount
		}
	}
	if m, _ := s.People.Members.Get(k.Owner); dues == 0 || !m.Gone() {
		return 0
	}
	joined, left := lastMembership(d, k.Owner)
	if left == history.None {
		return 0
	}
	h := d.Coop.History()
	for _, p := range s.Books.Periods.All() {
		end := p.Until.Start().UnixMilli()
		middle := (p.First.Start().UnixMilli() + end) / 2
		closed, _ := h.Find(p.ClosedBy)
		if h.At(joined).Time < end && middle <= h.At(left).Time && (closed == left || !h.InPast(closed, left)) &&
			env.Levied(p, k) == 0 {
			missed += dues
		}
	}
	if missed == 0 {
		return 0
	}
	for e, p := range s.Ledger.Statement(k, 0) {
		switch label, _ := s.Ledger.Labels.Get(p.ID); {
		case e.Time < h.At(left).Time:
		case label == books.LabelAdjustment:
			missed += min(e.Change, 0)
		case label == books.LabelEstate, label == books.LabelWriteOff:
			return 0
		}
	}
	return max(missed, 0)
}

// lastMembership returns the acts with which a person last became a full member, and then departed. left is
// [history.None] if they did not.
func lastMembership(d *desk.Desk, who record.ID) (joined, left history.Ref) {
	joined, left = history.None, history.None
	full := false
	for _, c := range d.State.People.Register.All() {
		if c.Member != who {
			continue
		}
		act, _ := d.Coop.History().Find(c.Act)
		was := full
		if full = (member.Member{ID: who, Status: c.Status}).Full(); full && !was {
			joined, left = act, history.None
		} else if was && c.Status.Gone() {
			left = act
		}
	}
	return joined, left
}
