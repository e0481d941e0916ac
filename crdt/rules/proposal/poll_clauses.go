package proposal

import (
	"slices"

	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// fillQuorum is the least quorum, in percent, of a poll that fills a role.
const fillQuorum = 50

// Clauses holds the bylaws that a poll was opened with. See [tally.Clauses] for the fields that
// both have.
type Clauses struct {
	_            struct{} `cbor:",toarray"`
	Quorum       int64
	Share        int64
	OfElectorate bool
	Blocks       int
	Silence      bool
	Early        tally.Early
	Tie          tally.Tie
	Extend       int64 // the days that are added, once, if the quorum is missed
	ProxyMax     int   // the proxies that one holder may use; 0 if there are none
}

// clausesFor returns the clauses of a poll that is opened now.
func clausesFor(people *member.State, t Terms) Clauses {
	number := func(name string) int64 { return people.Bylaws.Number(member.PollClause(string(t.Type), name)) }
	text := func(name string) string { return people.Bylaws.Text(member.PollClause(string(t.Type), name)) }
	c := Clauses{
		Quorum: number(member.Quorum), Share: number(member.PollShare), Blocks: int(number(member.PollBlocks)),
		OfElectorate: text(member.PollOf) == member.OfElectorate, Silence: number(member.PollSilence) == 1,
		Early: tally.Early(number(member.PollEarly)), Tie: tally.Tie(text(member.PollTie)),
		Extend: number(member.PollExtend), ProxyMax: int(people.Bylaws.Number(member.ProxyMax)),
	}
	if _, fills := FillOf(t.Effects); fills {
		c.Quorum = max(c.Quorum, fillQuorum)
	}
	if !isZero(t.Meeting) {
		c.Early = tally.AtClose
	}
	if t.Type == tally.TypeOptIn || t.Type == tally.TypeDraw || excludesAnyone(t.Effects) {
		c.ProxyMax = 0
	}
	return c
}

// needsMoreThanTie reports whether a poll is a consensus in a co-op that has not chosen a share of its own.
func needsMoreThanTie(people *member.State, t tally.Type) bool {
	chosen := func(s member.Setting) bool { return s.Name == member.PollClause(string(t), member.PollShare) }
	return t == tally.TypeConsensus && people.Has(member.ManagedPolls) && !slices.ContainsFunc(people.Bylaws, chosen)
}

func (c Clauses) forCount() tally.Clauses {
	return tally.Clauses{
		Quorum: c.Quorum, Share: c.Share, OfElectorate: c.OfElectorate, Blocks: c.Blocks, Silence: c.Silence,
		Early: c.Early, Tie: c.Tie,
	}
}
