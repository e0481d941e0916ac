package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// MustBeSecret reports whether the bylaws require a secret ballot for t, because it is about people.
func (t Terms) MustBeSecret(people *member.State) bool {
	if !people.Has(member.SecretBallots) || people.Bylaws.Number(member.SecretPeople) == 0 {
		return false
	}
	aboutPeople := func(e Effect) bool {
		admits := e.Kind == EffectMembers || e.Kind == EffectReadmit || e.Kind == EffectDeviceless
		return admits || e.excludesTarget() || (e.Kind == EffectFill && t.Type != tally.TypeDraw)
	}
	_, byBoard := DelegationOf(t.Effects)
	return !byBoard && slices.ContainsFunc(AllEffects(t.Effects, t.Choices), aboutPeople) &&
		len(Electorate(people, t.Effects)) >= MinSecretBallots
}

// secretForum applies the rules of secret ballots, after those of a meeting or a board.
type secretForum struct{ plainForum }

func (secretForum) prepare(c *sitting, t Terms) error {
	if !t.Secret {
		if t.MustBeSecret(c.people) {
			return reason.New("secret/required")
		}
		return nil
	}
	switch {
	case !t.Type.MayBeSecret():
		return reason.New("secret/type", member.PollTypeName(t.Type))
	case len(c.p.Voters) < MinSecretBallots:
		return reason.New("secret/few-voters", MinSecretBallots, len(c.p.Voters))
	case len(c.Trustees().Devices) == 0:
		return reason.New("secret/no-trustees")
	case c.countSecretPolls(c.p.Author) >= maxOpenSecret:
		return reason.New("secret/many-open", maxOpenSecret)
	}
	c.poll.Clauses.Early = tally.AtClose
	return c.poll.checkBoxes()
}

func (s *State) countSecretPolls(author record.ID) (n int) {
	for range table.Linked(s.openSecret, author) {
		n++
	}
	return n
}

// checkBoxes fails if the poll is secret and its ballots would be too large.
func (poll Poll) checkBoxes() error {
	boxes := 0
	for _, q := range poll.contest(Ordinary).Questions() {
		boxes += q.Boxes
	}
	if poll.Procedure.Secret && boxes > maxBoxes {
		return reason.New("secret/many-boxes", boxes, maxBoxes)
	}
	return nil
}

// checkUnsupported fails for a secret poll that has been supported, whose text and options are then final.
func (s *State) checkUnsupported(id record.ID) error {
	if s.SecrecyOf(id).Supported {
		return reason.New("secret/fixed")
	}
	return nil
}

func (secretForum) opened(c sitting) {
	if !c.poll.Procedure.Secret {
		return
	}
	c.openSecret.Put(table.Link{Under: c.p.Author, ID: c.p.ID}, true)
	if c.poll.Began != c.p.ID { // a run-off needs no second supporter
		c.requestKey(c.SecrecyOf(c.poll.Follows).Supporter, c.poll.Began)
	}
}

func (secretForum) ended(c sitting) {
	if c.poll.Procedure.Secret {
		c.openSecret.Delete(table.Link{Under: c.p.Author, ID: c.p.ID})
		c.keyless.Delete(table.Link{Rank: c.SecrecyOf(c.p.ID).Position, ID: c.p.ID})
	}
}

// CheckSupporter returns why a member cannot support p now, or nil. Support ends nominations from the floor, so an
// election that depends on them needs that of one of its meeting's officers.
func (s *State) CheckSupporter(people *member.State, p Proposal, by member.Member) error {
	poll := s.PollOf(p.ID)
	switch a, _ := s.Assemblies.Get(poll.Meeting); {
	case !poll.Procedure.Secret:
		return reason.New("secret/not-secret")
	case s.SecrecyOf(p.ID).Supported:
		return reason.New("secret/supported")
	case !s.AcceptsVotes(p.ID):
		return reason.New("proposal/decided")
	case by.ID == p.Author:
		return reason.New("secret/own-support")
	case !contains(people.Voters(), by.ID):
		return cmp.Or(people.CheckNotSuspended(by.ID), error(reason.New("vote/no-member", by.ID)))
	case s.TakesNominations(p) && !s.Calls.Has(poll.Follows) && !slices.Contains(a.Officers, by.ID):
		return reason.New("secret/officer-supports")
	}
	return nil
}

func (s *State) support(people *member.State, by member.Member, r *record.Record) error {
	var b SupportBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	p, err := s.find(b.Poll)
	if err := cmp.Or(err, s.CheckSupporter(people, p, by)); err != nil {
		return err
	}
	sitting{s, people, p, s.PollOf(p.ID)}.requestKey(by.ID, r.ID)
	return nil
}

// requestKey gives a stored poll a key, or queues it for one.
func (c sitting) requestKey(supporter, at record.ID) {
	x := Secrecy{Supported: true, Supporter: supporter, Position: int64(c.people.Acts)}
	c.secrecy.Put(c.p.ID, x)
	if c.hasKeyFor(c.p) {
		c.takeKey(at)
	} else {
		c.keyless.Put(table.Link{Rank: x.Position, ID: c.p.ID}, true)
	}
}

// hasKeyFor reports whether a key is ready that p may take.
func (s *State) hasKeyFor(p Proposal) bool {
	return s.ReadyKeys() > reservedKeys || (s.ReadyKeys() > 0 && excludesAnyone(p.Effects))
}

// passOnKey gives a key that has just become ready to the first waiting poll that may take it.
func (s *State) passOnKey(people *member.State, at record.ID) {
	for link := range s.keyless.All() {
		if p, _ := s.Proposals.Get(link.ID); s.hasKeyFor(p) {
			s.keyless.Delete(link)
			sitting{s, people, p, s.PollOf(p.ID)}.takeKey(at)
			return
		}
	}
}

// takeKey assigns the oldest ready key. Voting begins only now, so the shortest voting period starts again.
func (c sitting) takeKey(at record.ID) {
	t, x := c.Trustees(), c.SecrecyOf(c.p.ID)
	key := c.ceremony(t.Stock[slices.IndexFunc(t.Stock, c.isReady)])
	key.Poll, x.Key = c.p.ID, key.ID
	c.Ceremonies.Put(key.ID, key)
	c.secrecy.Put(c.p.ID, x)
	c.restock(t.without(key.ID))
	if !c.Items.Has(c.p.ID) {
		c.restart(c.p, c.poll, at, max(c.poll.Wait.Days, c.people.Bylaws.Number(member.ShortestDays)))
	}
}
