package activity_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

// boardResult returns the wording and the outcome of a board's item that its officers have signed, or "".
func boardResult(a *coop.Acts, id record.ID) string {
	p, _ := a.Proposals.Proposals.Get(id)
	if item, _ := a.Proposals.Items.Get(id); !item.Close.Agreed() || !a.Proposals.PollOf(id).BoardItem(p) {
		return ""
	}
	c := a.Proposals.Recount(a.People, p).First
	return fmt.Sprint(p.Title, p.Version, c.Carried, winners(c), c.Cast, p.Count)
}

var boardResults = settledFact{
	name: "the board's signed result", since: member.SettledBoards,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for id := range a.Proposals.Items.All() {
			if poll := a.Proposals.PollOf(id); poll.Board.Applies && !poll.Encrypted() && boardResult(a, id) != "" {
				fact(id, boardResult(a, id))
			}
		}
	},
	corrects: func(_, after *coop.Acts, act *record.Record, key any) bool {
		item, _ := after.Proposals.Items.Get(key.(record.ID))
		return item.Close.Record == act.ID
	},
}

// TestBoardsSignedResultReachesTheTeller has a board vote at random amid all other business, while an absent director
// acts on its item and reaches the teller first. Under rules 5 that changes some results.
func TestBoardsSignedResultReachesTheTeller(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, rules := range []int64{5, member.Rules} {
		w, signed, changed := newWorld(*firstSeed, rules), 0, 0
		seated := slices.DeleteFunc(slices.Clone(w.People().Voters()), w.People().IsTeller)[:3]
		w.decide(activity.BoardSetup(w.People(), seated...)...)
		for i := 0; i < 30 && changed == 0; i++ {
			if id, inRoom := w.meetApart(seated[0], seated[1], seated[2]); inRoom != "" {
				if signed++; boardResult(w.State().Committed, id) != inRoom {
					changed++
				}
			}
			w.step()
		}
		must(activity.CheckState(&w.State().Acts))
		must(w.checkAnotherOrder())
		if stands := member.SettledBoards.In(rules); stands != (changed == 0) || stands && signed < 10 {
			t.Errorf("rules %d: %d of %d signed results changed", rules, changed, signed)
		}
	}
}

// meetApart holds and commits a board's meeting, and returns its item with the result that the room saw.
func (w *world) meetApart(chair, secretary, absent record.ID) (id record.ID, inRoom string) {
	does := func(in *world, who record.ID, kind string, fields any) (id record.ID) {
		if a := in.actorFor(in.State(), who); a != nil {
			id, _ = in.writeIfAllowed(a.Key.Public(), kind, activity.Encode(fields))
		}
		return id
	}
	doc := w.People().Coop
	at := does(w, absent, meeting.KindCall, meeting.CallBody{
		Title: "Council", Board: "Council", Doc: doc, Version: []record.ID{doc}, Start: founded,
		Chair: chair, Secretary: secretary,
	})
	terms := motion([]proposal.Effect{proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Council"})})
	terms.Meeting = at
	kind, body, err := terms.Record(w.People(), absent)
	must(err)
	id = does(w, absent, kind, body)
	w.commit()

	room := *w
	room.node, room.written = newNode(), nil
	for _, r := range w.written {
		room.deliver(r)
	}
	known := len(room.written)
	ballot := func() proposal.BallotBody {
		return proposal.BallotBody{Poll: id, Revision: 1, Marks: []uint16{oneOf[uint16](w, tally.MarkYes, tally.MarkNo)}}
	}
	for range 2 {
		switch w.IntN(5) {
		case 0:
			does(w, absent, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
		case 1:
			does(w, absent, meeting.KindCancel, meeting.CancelBody{Meeting: at})
		default:
			does(w, absent, proposal.KindBallot, ballot())
		}
	}
	w.commit()
	end := proposal.ConclusionBody{Poll: id, Revision: 1}
	for _, director := range []record.ID{chair, secretary} {
		if w.chance(2) {
			does(&room, director, proposal.KindBallot, ballot())
		} else {
			end.Votes = append(end.Votes, proposal.NamedVote{Director: director, Marks: ballot().Marks})
		}
	}
	for _, officer := range []record.ID{chair, secretary} {
		does(&room, officer, proposal.KindConclude, end)
		does(&room, officer, meeting.KindSign,
			meeting.SignBody{Meeting: at, Doc: doc, Version: []record.ID{doc}, Present: []record.ID{chair, secretary}})
	}
	for _, r := range room.written[known:] {
		w.deliver(r)
	}
	w.commit()
	return id, boardResult(&room.State().Acts, id)
}
