package proposal

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectFill gives a role to the winners of its poll, in place of its holders. Its body is a [Fill].
const EffectFill = "fill"

// Fill is the body of an [EffectFill].
type Fill struct {
	Role  string `field:"1"`
	Until int64  `field:"2"` // the end of the term in Unix milliseconds, or 0 if it has none

	Partial  bool         `field:"3,since=5"` // whether all holders but the outgoing keep their seats
	Outgoing record.Bytes `field:"4,since=5"` // their IDs, sorted and joined; see [Fill.Replacing]
}

// RoleName is the key of a [Term].
type RoleName string

// Compare orders roles by name.
func (r RoleName) Compare(o RoleName) int { return strings.Compare(string(r), string(o)) }

// Term is the latest election to a role. Holders serve beyond its end until they are replaced.
type Term struct {
	_        struct{} `cbor:",toarray"`
	Election record.ID
	Until    int64 // as in [Fill]
}

// FillOf returns the first [EffectFill] among the effects, and whether there is one.
func FillOf(effects []Effect) (Fill, bool) {
	i := slices.IndexFunc(effects, func(e Effect) bool { return e.Kind == EffectFill })
	if i < 0 {
		return Fill{}, false
	}
	return BodyOf[Fill](effects[i]), true
}

var fillEffect = withBody(effectSpec{
	rule:  Ordinary,
	apply: fillRole,
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		b := BodyOf[Fill](e)
		switch {
		case b.Partial && b.Until == 0:
			return b.describePart()
		case b.Partial:
			return reason.New("does/fill-part-until", b.describePart(), time.UnixMilli(b.Until))
		case b.Until == 0:
			return reason.New("does/fill", b.Role)
		}
		return reason.New("does/fill-until", b.Role, time.UnixMilli(b.Until))
	},
}, func(b Fill) error {
	if b.Until < 0 || b.Until > record.MaxTime {
		return reason.New("option/period")
	}
	return cmp.Or(member.CheckRole(b.Role, 2), b.checkPart())
})

func fillRole(on Subjects, p Proposal, e Effect) error {
	poll := on.Proposals.PollOf(p.ID)
	if !on.Proposals.Polls.Has(p.ID) {
		return nil // a trial before the poll is opened
	}
	b := BodyOf[Fill](e)
	winners := slices.DeleteFunc(slices.Clone(poll.Chosen), func(id record.ID) bool {
		return !poll.CanServe(on.People, id, b.Role)
	})
	if len(winners) == 0 {
		return reason.New("election/winners-gone")
	}
	after := on.Proposals.holdersAfter(on.People, b, poll, winners)
	if err := checkSeats(on.People, b.Role, max(len(winners), len(after))); err != nil {
		return err
	}
	holders := on.People.Appointed(b.Role)
	for _, id := range slices.Concat(holders, winners) {
		if wins := contains(after, id); wins != contains(holders, id) {
			if err := on.People.SetOffice(id, b.Role, wins); err != nil {
				return err
			}
		}
	}
	on.Proposals.noteTerms(b, p.ID, holders, winners, after)
	if !b.Partial {
		on.Proposals.unshelveElections(b.Role, poll)
	}
	return nil
}
