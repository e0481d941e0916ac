package activity

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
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
		return (p.Author == a.Me.ID || a.varies(4)) && poll.Type.Motion()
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
	if a.varies(20) {
		return a.recoveryPoll()
	} else if a.Varied {
		a.varyPoll(&terms)
		terms.Secret = a.Proposals.ReadyKeys() > 0 && a.chance(8)
	}
	return a.openBody(proposal.KindPoll, terms)
}

// recoveryPoll returns a poll that no command would write. Its recovery request names a device that is in use, so that
// it locks nobody out if the rules let it pass.
func (a *Actor) recoveryPoll() any {
	terms := member.JoinRequestTerms{
		Coop: a.People.Coop, Recovers: a.randomPerson(), Name: "Recovered", DeviceName: "laptop",
	}
	e := effect{Member: terms.Recovers, Body: mustSign(member.NewRecoveryRequest(terms, a.newKey(), a.Key)).Encode()}
	return proposal.PollBody{
		Title: "New keys", Type: tally.TypeConsent, Rule: proposal.Governance, ClosesAt: a.Now + day,
		Electorate: member.Roll(a.People.Voters()),
		Effects:    []proposal.EncodedEffect{{Kind: proposal.EffectRecover, Body: record.MarshalFields(e)}},
	}
}

// openBody returns the body that opens a poll, or nil if the terms are malformed or need another kind of record.
func (a *Actor) openBody(kind string, terms proposal.Terms) any {
	terms.Rule = proposal.RuleFor(proposal.AllEffects(terms.Effects, terms.Choices))
	if needed, body, err := terms.Record(a.People, a.Me.ID); err == nil && needed == kind {
		return body
	}
	return nil
}

// varyPoll gives a poll effects, or turns it into a step of an election.
func (a *Actor) varyPoll(t *proposal.Terms) {
	if a.chance(5) {
		m, _ := pick(a, openMeetings(a))
		t.Meeting = m.ID
	}
	switch a.IntN(5) {
	case 0:
		t.Type, t.Choices, t.Top, t.Role = tally.TypeOptIn, nil, 0, a.role()
	case 1:
		a.makeElection(t)
	case 2: // the only type with options that can carry every rule
		t.Type = tally.TypeApprove
		t.Top = 0
		t.Choices = []proposal.Choice{{Text: "This"}, {Text: "That"}}
		fallthrough
	default:
		t.Effects = a.anyEffect(t.Type)
		for i := range t.Choices {
			t.Choices[i].Effects = a.anyEffect(t.Type)
		}
	}
}

// makeElection makes t fill a role, from an earlier call for nominations or by lot.
func (a *Actor) makeElection(t *proposal.Terms) {
	t.Type = oneOf(a, proposal.ElectionTypes()...)
	t.Choices = nil
	t.Top = 0
	call, _ := pick(a, keys(a.Proposals.Calls.All()))
	role := cmp.Or(a.Proposals.PollOf(call).Role, a.role())
	for k, m := range a.Proposals.Mandates.All() {
		if m.Convener == a.Me.ID && a.Proposals.Unused(m) && (k.Role == role || m.Type == tally.TypeDraw) {
			role = k.Role
			t.Type = m.Type
			t.Mandate = k.Decision
		}
	}
	t.Effects = []proposal.Effect{proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: role})}
	if t.Type == tally.TypeDraw {
		return
	}
	nominees, _ := a.Proposals.Nominees(a.People, call, role) // without any, the poll is malformed
	for _, id := range nominees {
		t.Follows, t.Choices = call, append(t.Choices, proposal.Choice{Person: id})
	}
}

// Support returns a ballot in favour of a motion, or of all options alike. If everyone casts it, options tie.
func Support(p proposal.Poll) (kind string, body []byte) {
	var marks []int
	for i := range p.Choices {
		if p.Type.Shape() == tally.Numbers || p.Type == tally.TypeRank {
			marks = append(marks, 1)
		} else if p.Top == 0 || i < p.Top {
			marks = append(marks, i)
		}
	}
	if len(p.Choices) == 0 {
		inFavour := func(answer tally.Answer) bool { return answer.Stance == tally.InFavour }
		marks = []int{max(1, slices.IndexFunc(p.Type.Answers(), inFavour))}
	}
	return p.BallotRecord(p.Revision, marks, "")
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

var revealNonce = on(pollsAwaitingLot, func(a *Actor, p proposal.Poll) any { return p.RevealRecord(a.Key) })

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
	proposal.KindReveal: func(a *Actor) any {
		if p, ok := pick(a, openPolls(a)); ok && a.varies(4) {
			return proposal.RevealBody{Poll: p.ID, Nonce: a.randomID()}
		}
		return revealNonce(a)
	},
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
	proposal.KindProxy: rarely(func(a *Actor) any {
		b := proposal.ProxyBody{Holder: a.randomPerson()}
		if a.varies(2) {
			b.Scope, _ = pick(a, keys(a.Proposals.Undecided.All()))
		}
		return b
	}),

	proposal.KindExtend:       on(myPolls, extendPoll),
	proposal.KindWithdrawPoll: rarely(on(myPolls, withdrawPoll)),
	proposal.KindRemind:       rarely(on(myPolls, remindVoters)),
	proposal.KindAddOption:    on(myPollsWithOptions, addPollOption),
	proposal.KindSecond:       secondAnyRequest,

	member.KindAgree:   acceptAgreement,
	member.KindEndorse: endorseSomebody,
	member.KindRestore: rarely(endSuspension),
}
