package flood

import (
	"math/rand/v2"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// Upgrade has the village adopt the latest rules and [activity.Setup], and gives every member a listing.
func (v *Village) Upgrade() {
	v.Decide(proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	v.Decide(activity.Setup(v.People(), time.UnixMilli(v.Held[0].Time))...)
	v.prepareJoining()
	for who := range v.Pens {
		v.Write(who, document.KindCreate, Listing(who))
	}
	v.Minute()
}

// Decide has the first member propose the effects, and everyone vote for them. It does nothing if they are malformed.
func (v *Village) Decide(effects ...proposal.Effect) {
	first, _ := v.People().Author(v.Pens[0].Key.Public())
	kind, body, err := proposal.OpenRecord(v.People(), first.ID,
		proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: 1})
	if err != nil {
		return
	}
	vote := record.Marshal(proposal.CastBody{Proposal: v.Write(0, kind, body).ID, Option: proposal.Yes})
	for who := range v.Pens {
		v.Write(who, proposal.KindCast, vote)
	}
}

// Actor returns member number who as they see the village now.
func (v *Village) Actor(who int, random *rand.Rand) *activity.Actor {
	s, key := v.State(), v.Pens[who].Key
	me, _ := s.People.Author(key.Public())
	return &activity.Actor{State: s, Rand: random, Me: me, Key: key, Now: v.Held[0].Time}
}

// Live has random members of an upgraded village do n things that the rules allow. It calls after for each.
func (v *Village) Live(random *rand.Rand, n int, after func(*record.Record)) {
	for i := range n {
		who := random.IntN(len(v.Pens))
		a := v.Actor(who, random)
		allowed := func(kind string, body []byte) bool { return v.Try(a.Key.Public(), kind, body) == nil }
		if i%20 == 0 {
			v.Decide(a.Effect())
			v.Minute()
			after(v.Held[len(v.Held)-1])
		} else if kind, body, ok := a.Next(allowed); ok {
			after(v.Write(who, kind, body))
		}
	}
}

// Repeated returns a flood of one of the [activity.Kinds]. Its author sees the effect of each record before writing
// the next, so as many as possible are accepted.
func Repeated(kind string) Flood {
	return Flood{kind, func(l *liar) {
		device := l.pen.Key.Public()
		me, _ := l.People.Author(device)
		random := rand.New(rand.NewPCG(1, 1))
		a := &activity.Actor{State: l.State, Rand: random, Me: me, Key: l.pen.Key, Now: l.first.Time}
		trial := l.coop.Trial(device)
		for range l.more {
			l.writePlausible(a, trial, kind)
		}
	}}
}

// maxAttempts bounds the search for a body, which an actor offers only now and then for some kinds.
const maxAttempts = 100

func (l *liar) writePlausible(a *activity.Actor, trial *coop.Trial, kind string) {
	body, ok := []byte(nil), false
	for i := 0; i < maxAttempts && !ok; i++ {
		body, ok = a.Body(kind)
	}
	_ = trial.Apply(l.write(kind, body).ID, kind, body) // a flood goes on when it is rejected
	a.Acts = *trial.Acts()
}
