package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Grant is a member's standing proxy: if they do not vote, the holder's ballot counts for them too.
type Grant struct {
	_        struct{} `cbor:",toarray"`
	Grantor  record.ID
	Holder   record.ID
	Scope    record.ID // a poll or a meeting, or zero for all polls
	Record   record.ID // the record that granted it
	Position uint64    // that record's place in the log
}

// Covers reports whether the poll allows proxies and is within the scope of g.
func (g Grant) Covers(poll Poll) bool {
	return poll.Clauses.ProxyMax > 0 && (isZero(g.Scope) || g.Scope == poll.ID || g.Scope == poll.Meeting)
}

func (g Grant) link() table.Link {
	return table.Link{Under: g.Holder, Rank: int64(g.Position), ID: g.Grantor}
}

// Proxy says that the ballot of Holder was counted for Voter.
type Proxy struct {
	_      struct{} `cbor:",toarray"`
	Voter  record.ID
	Holder record.ID
}

// HolderFor returns whose ballot was counted for voter at the close, and whether anyone's was.
func (poll Poll) HolderFor(voter record.ID) (record.ID, bool) {
	byVoter := func(p Proxy, id record.ID) int { return p.Voter.Compare(id) }
	i, ok := slices.BinarySearchFunc(poll.Proxies, voter, byVoter)
	if !ok {
		return record.ID{}, false
	}
	return poll.Proxies[i].Holder, true
}

// Lapsed reports whether the poll or meeting of a grant is over, with all polls of that meeting.
func (s *State) Lapsed(g Grant) bool {
	return !isZero(g.Scope) && !s.Unclosed(g.Scope) && !s.Meetings.Has(g.Scope) &&
		!slices.ContainsFunc(s.PollsOfMeeting(g.Scope), s.Unclosed)
}

// GrantsTo returns the grants that name a holder, earliest first. Some may have lapsed.
func (s *State) GrantsTo(holder record.ID) (all []Grant) {
	for l := range table.Linked(s.byHolder, holder) {
		g, _ := s.Grants.Get(l.ID)
		all = append(all, g)
	}
	return all
}

func (s *State) setProxy(people *member.State, by member.Member, r *record.Record) error {
	var b ProxyBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	if isZero(b.Holder) {
		if !s.Grants.Has(by.ID) || !isZero(b.Scope) {
			return reason.New("proxy/not-granted")
		}
		s.revoke(by.ID)
		return nil
	}
	g := Grant{Grantor: by.ID, Holder: b.Holder, Scope: b.Scope, Record: r.ID, Position: people.Acts}
	if err := s.checkGrant(people, g); err != nil {
		return err
	}
	s.revoke(by.ID)
	s.Grants.Put(by.ID, g)
	s.byHolder.Put(g.link(), true)
	return nil
}

func (s *State) checkGrant(people *member.State, g Grant) error {
	limit, held := int(people.Bylaws.Number(member.ProxyMax)), 0
	for _, other := range s.GrantsTo(g.Holder) {
		if other.Grantor != g.Grantor && !s.Lapsed(other) {
			held++
		}
	}
	switch holder, _ := people.Members.Get(g.Holder); {
	case limit == 0:
		return reason.New("proxy/off")
	case !contains(people.Voters(), g.Grantor):
		return reason.New("proxy/not-member", g.Grantor)
	case !people.InGoodStanding(holder):
		return reason.New("proxy/not-member", g.Holder)
	case g.Holder == g.Grantor:
		return reason.New("proxy/self")
	case s.Lapsed(g):
		return reason.New("proxy/scope-over")
	case s.Proposals.Has(g.Scope) && s.PollOf(g.Scope).Clauses.ProxyMax == 0:
		return reason.New("proxy/not-here", g.Scope)
	case held >= limit:
		return reason.New("proxy/too-many", g.Holder, limit)
	}
	return nil
}

func (s *State) revoke(grantor record.ID) {
	if g, ok := s.Grants.Get(grantor); ok {
		s.Grants.Delete(grantor)
		s.byHolder.Delete(g.link())
	}
}

// Depart ends the proxies that were granted by or to someone who left or was expelled.
func (s *State) Depart(who record.ID) {
	s.revoke(who)
	for _, g := range s.GrantsTo(who) {
		s.revoke(g.Grantor)
	}
}

// proxiesFor returns, sorted by voter, who would receive their holder's ballot if p closed now.
// Only a holder's own ballot is passed on, so proxies never chain.
func (s *State) proxiesFor(people *member.State, p Proposal, poll Poll) []Proxy {
	if poll.Clauses.ProxyMax == 0 || (s.Grants.Len() == 0 && !poll.Declared.Applies) || poll.Procedure.InRoom {
		return nil
	}
	if item, _ := s.Items.Get(p.ID); poll.Conduct.Applies && item.Close.Agreed() && !poll.Conduct.Reopened {
		return poll.Conduct.Proxies
	}
	return s.currentProxies(people, p, poll)
}

// currentProxies is [State.proxiesFor] by the grants in force, whatever a meeting has done.
func (s *State) currentProxies(people *member.State, p Proposal, poll Poll) (all []Proxy) {
	if s.Grants.Len() == 0 {
		return nil
	}
	eligible := func(id record.ID) bool {
		return contains(p.Voters, id) && contains(people.Voters(), id) && !contains(p.Gone, id)
	}
	for _, holder := range p.Voters {
		if !eligible(holder) {
			continue
		}
		grants := slices.DeleteFunc(s.GrantsTo(holder), func(g Grant) bool {
			return !eligible(g.Grantor) || !g.Covers(poll)
		})
		for _, g := range grants[:min(len(grants), poll.Clauses.ProxyMax)] {
			if _, cast := s.voteFor(poll, g.Grantor, holder); !cast {
				continue
			}
			if _, voted := s.Voted(p.ID, g.Grantor); !voted {
				all = append(all, Proxy{Voter: g.Grantor, Holder: holder})
			}
		}
	}
	slices.SortFunc(all, func(a, b Proxy) int { return a.Voter.Compare(b.Voter) })
	return all
}
