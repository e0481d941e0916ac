package activity

import (
	"crypto/sha256"
	"fmt"
	"iter"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/crdt/tally"
)

const day = 24 * 60 * 60 * 1000

func openPolls(a *Actor) iter.Seq[proposal.Poll] {
	return func(yield func(proposal.Poll) bool) {
		for id := range a.Proposals.Undecided.All() {
			if !yield(a.Proposals.PollOf(id)) {
				return
			}
		}
	}
}

func pollsAwaitingLot(a *Actor) iter.Seq[proposal.Poll] {
	return where(openPolls(a), func(poll proposal.Poll) bool { return len(poll.Lot) > 0 })
}

func myMotions(a *Actor) iter.Seq[proposal.Poll] {
	return where(openPolls(a), func(poll proposal.Poll) bool {
		p, _ := a.Proposals.Proposals.Get(poll.ID)
		return p.Author == a.Me.ID && poll.Type.Motion()
	})
}

func (a *Actor) randomID() record.ID { return sha256.Sum256(fmt.Append(nil, a.Uint64())) }

// poll returns the body that opens a poll of a random type.
func (a *Actor) poll() any {
	types := tally.Types()
	terms := proposal.Terms{Type: types[1+a.IntN(len(types)-1)]}
	if a.chance(3) {
		terms.Type = tally.TypeDraw // the only type that always needs a lot
	}
	terms.Title, terms.Rule, terms.ClosesAt = "Which one?", proposal.Ordinary, a.Now+a.Int64N(2*day)
	for i := range min(terms.Type.MaxOptions(), 3) {
		c := proposal.Choice{Text: fmt.Sprint("Option ", i)}
		if terms.Type == tally.TypeTime {
			c.From = a.Now + int64(i)*day
		}
		terms.Choices = append(terms.Choices, c)
	}
	if terms.Type == tally.TypeScore || terms.Type == tally.TypeDot {
		terms.Top = 6
	}
	if terms.Type == tally.TypeDraw {
		terms.Top = 1 // among everyone, so that it needs a lot even without votes
	}
	if _, body, err := terms.Record(a.People, a.Me.ID); err == nil {
		return body
	}
	return nil
}

// marks returns a ballot that is valid for the poll's type.
func (a *Actor) marks(p proposal.Poll) (marks []uint16) {
	switch {
	case len(p.Choices) == 0:
		return []uint16{uint16(a.IntN(len(p.Type.Answers())))}
	case p.Type == tally.TypeApprove:
		return []uint16{uint16(a.IntN(len(p.Choices)))}
	}
	for _, i := range a.Perm(len(p.Choices)) {
		marks = append(marks, uint16(i%3))
	}
	return marks
}

var pollWriters = map[string]writer{
	proposal.KindPoll: rarely((*Actor).poll),
	proposal.KindBallot: on(openPolls, func(a *Actor, p proposal.Poll) any {
		b := proposal.BallotBody{Poll: p.ID, Revision: p.Revision, Marks: a.marks(p), Reason: "Because"}
		if a.chance(8) {
			b.Revision = 1 // possibly an old version
		}
		return b
	}),
	proposal.KindClosePoll: on(openPolls, func(a *Actor, p proposal.Poll) any {
		kind, body := p.CloseRecord(a.Key)
		if kind == proposal.KindClosePoll && (p.Type == tally.TypeDraw || a.chance(4)) {
			return body
		}
		return nil
	}),
	proposal.KindReveal: on(pollsAwaitingLot, func(a *Actor, p proposal.Poll) any { return p.RevealRecord(a.Key) }),
	proposal.KindAmend: rarely(on(myMotions, func(a *Actor, p proposal.Poll) any {
		text := a.randomID()
		return proposal.AmendBody{
			Poll: p.ID, Revision: p.Revision, Amendment: text, Doc: text, Version: []record.ID{text},
			ClosesAt: a.Now + 3*day,
		}
	})),
	proposal.KindRefuse: rarely(on(myMotions, func(a *Actor, p proposal.Poll) any {
		return proposal.RefuseBody{Poll: p.ID, Amendment: a.randomID()}
	})),
	proposal.KindProxy: rarely(func(a *Actor) any { return proposal.ProxyBody{Holder: a.somebody()} }),

	member.KindAgree:   acceptAgreement,
	member.KindEndorse: endorseSomebody,
	member.KindRestore: rarely(endSuspension),
}
