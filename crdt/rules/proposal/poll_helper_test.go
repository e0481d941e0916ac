package proposal_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// newPollWorld returns a world under rules version 2 with the given bylaws, each as NAME=VALUE.
func newPollWorld(t testing.TB, members, tellers int, bylaws ...string) *world {
	t.Helper()
	w := newWorld(t, members, tellers)
	w.people.Rules = 2
	w.setBylaws(bylaws...)
	return w
}

func (w *world) setBylaws(bylaws ...string) {
	w.t.Helper()
	for _, law := range bylaws {
		name, text, _ := strings.Cut(law, "=")
		n, err := strconv.ParseInt(text, 10, 64)
		if err == nil {
			text = ""
		}
		if err := w.people.SetClause(name, n, text); err != nil {
			w.t.Fatal(err)
		}
	}
}

// pollTerms returns the terms of an ordinary poll with text options.
func pollTerms(kind tally.Type, options ...string) proposal.Terms {
	t := proposal.Terms{OpenBody: body(proposal.Ordinary), Type: kind}
	for _, text := range options {
		t.Choices = append(t.Choices, proposal.Choice{Text: text})
	}
	return t
}

// sign applies an operation as the state machine does, including the effects of what it decides.
func (w *world) sign(by int, kind string, body []byte) (record.ID, error) {
	w.people.Wake(who(by))
	before := len(w.passed)
	id, err := w.act(by, kind, body)
	for _, p := range w.passed[before:] {
		for i, e := range p.Effects {
			if why := e.Act(proposal.Subjects{People: w.people, Proposals: w.s}, p); why != nil {
				w.s.EffectFailed(p.ID, i, why)
			}
		}
	}
	return id, err
}

func (w *world) fields(by int, kind string, body any) error {
	_, err := w.sign(by, kind, record.MarshalFields(body))
	return err
}

func (w *world) tryPoll(by int, t proposal.Terms) (record.ID, error) {
	kind, body, err := t.Record(w.people, who(by))
	if err != nil {
		return record.ID{}, err
	}
	return w.sign(by, kind, body)
}

func (w *world) poll(t proposal.Terms) record.ID {
	w.t.Helper()
	id, err := w.tryPoll(0, t)
	w.must(err)
	return id
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) tryMark(by int, id record.ID, revision uint32, marks ...uint16) error {
	return w.fields(by, proposal.KindBallot, proposal.BallotBody{Poll: id, Revision: revision, Marks: marks, Reason: "because"})
}

// mark casts a ballot on the current revision.
func (w *world) mark(by int, id record.ID, marks ...uint16) {
	w.t.Helper()
	w.must(w.tryMark(by, id, w.s.PollOf(id).Revision, marks...))
}

// ballots casts one ballot for each word, by members 0, 1 and so on. Each digit is a mark, and "-" skips a member.
func (w *world) ballots(id record.ID, all string) {
	w.t.Helper()
	for by, word := range strings.Fields(all) {
		var marks []uint16
		for _, digit := range word {
			marks = append(marks, uint16(digit-'0'))
		}
		if word != "-" {
			w.mark(by, id, marks...)
		}
	}
}

func nonce(teller int) [32]byte { return [32]byte{byte(teller), 0xcc} }

func (w *world) tryClose(by int, id record.ID, round uint32) error {
	n := nonce(by)
	return w.fields(by, proposal.KindClosePoll, proposal.ClosePollBody{Poll: id, Round: round, Commitment: record.DomainNonce.Hash(n[:])})
}

// closeRound has the given tellers, or else teller 0, close the current round.
func (w *world) closeRound(id record.ID, tellers ...int) {
	w.t.Helper()
	if tellers == nil {
		tellers = []int{0}
	}
	round := w.s.PollOf(id).Round
	for _, by := range tellers {
		w.must(w.tryClose(by, id, round))
	}
}

func (w *world) reveal(by int, id record.ID) error {
	return w.fields(by, proposal.KindReveal, proposal.RevealBody{Poll: id, Nonce: nonce(by)})
}

func (w *world) recount(id record.ID) proposal.Recount { return w.s.Recount(w.people, w.get(id)) }

// leave removes a member and judges all open polls again.
func (w *world) leave(i int) {
	w.setStatus(i, member.StatusLeft)
	w.s.Depart(who(i))
	w.review()
}

func (w *world) ends(id record.ID, status proposal.Status, end proposal.End, winners ...int) {
	w.t.Helper()
	w.is(id, status)
	if poll := w.s.PollOf(id); poll.End != end || !slices.Equal(poll.Winners, winners) {
		w.t.Errorf("got the end %q with the winners %v, want %q with %v", poll.End, poll.Winners, end, winners)
	}
}

func (w *world) holders(role string, want ...int) {
	w.t.Helper()
	var ids []record.ID
	for _, i := range want {
		ids = append(ids, who(i))
	}
	if got := w.people.Holders(role); !slices.Equal(got, ids) {
		w.t.Errorf("%s: got %d holders %v, want members %v", role, len(got), got, want)
	}
}

func giveRole(i int, role string) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectOffice, Member: who(i), Name: role, On: true}
}

func fillRole(role string) []proposal.Effect {
	return []proposal.Effect{proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: role, Until: closesAt + 1})}
}

const pollDay = 24 * 60 * 60 * 1000

// closingTime returns when a teller closes a poll, if it has held every record since the given time.
func (w *world) closingTime(id record.ID, held int64) int64 {
	at, _ := w.s.ClosingTime(w.people, w.get(id), func(record.ID) (int64, bool) { return held, true })
	return at
}
