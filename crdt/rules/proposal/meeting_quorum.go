package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

func newQuorum(applies bool, percent int64, members, counted int) Quorum {
	q := Quorum{Applies: applies, Members: members, Counted: counted}
	if applies {
		q.Needed = tally.Turnout(percent, members)
	}
	return q
}

func (s *State) attendees(meeting record.ID) (ids []record.ID) {
	for l := range table.Linked(s.attending, meeting) {
		ids = append(ids, l.ID)
	}
	return ids
}

// RollOf returns the list of those present that two scrutineers have signed, or the zero value.
func (s *State) RollOf(meeting record.ID) RollBody {
	a, _ := s.Assemblies.Get(meeting)
	return SignedBody[RollBody](a.Roll.Body)
}

// ProxyLimit returns how many proxies one person can hold at a meeting. Lowering the bylaw does not take the vote from
// members who stayed away on the strength of an item's notice.
func (s *State) ProxyLimit(people *member.State, meeting record.ID) int64 {
	limit := people.Bylaws.Number(member.ProxyMax)
	for _, id := range s.PollsOfMeeting(meeting) {
		if poll := s.PollOf(id); poll.Declared.Applies {
			limit = max(limit, int64(poll.Clauses.ProxyMax))
		}
	}
	return limit
}

// Represented returns the absent voters for whom someone is present at a meeting. Both lists are sorted. Each voter
// who is present represents their earliest grantors, then those who gave them a written proxy, up to the bylaws' limit.
func (s *State) Represented(people *member.State, id record.ID, voters, present []record.ID) (all []meeting.Proxy) {
	limit := s.ProxyLimit(people, id)
	written, onPaper := map[record.ID][]record.ID{}, map[record.ID]bool{}
	for _, p := range s.RollOf(id).Proxies {
		written[p.Holder], onPaper[p.Member] = append(written[p.Holder], p.Member), true
	}
	for _, holder := range present {
		var grantors []record.ID
		for _, g := range s.GrantsTo(holder) {
			if (g.Scope == id || isZero(g.Scope)) && !onPaper[g.Grantor] {
				grantors = append(grantors, g.Grantor)
			}
		}
		held := int64(0)
		for _, grantor := range append(grantors, written[holder]...) {
			if !contains(voters, holder) || !contains(voters, grantor) {
				continue
			}
			held++
			if held <= limit && !contains(present, grantor) {
				all = append(all, meeting.Proxy{Member: grantor, Holder: holder})
			}
		}
	}
	return all
}

// CountAttendance sets the members, proxies and count of m from the sorted lists of those who had a vote and of those
// present.
func (s *State) CountAttendance(people *member.State, m *meeting.Meeting, voters, present []record.ID) {
	if name := s.BoardOfMeeting(m.ID); name != "" {
		voters = s.directorsAt(people, m.ID, name, voters, present)
	} else {
		m.Proxies = s.minutesProxies(people, m.ID, voters, present)
	}
	m.Members, m.Counted = uint32(len(voters)), uint32(countAmong(voters, present)+len(m.Proxies))
}

// minutesProxies is like [State.Represented], but begins with the proxies of the meeting's counts. A holder who has
// left since is not on the latest list.
func (s *State) minutesProxies(people *member.State, id record.ID, voters, present []record.ID) (all []meeting.Proxy) {
	var used []meeting.Proxy
	limit, held := int(people.Bylaws.Number(member.ProxyMax)), map[record.ID]int{}
	for _, item := range s.PollsOfMeeting(id) {
		poll := s.PollOf(item)
		used, limit = append(used, poll.Conduct.Represented...), max(limit, poll.Clauses.ProxyMax)
	}
	listed := map[record.ID]bool{}
	for _, p := range append(used, s.Represented(people, id, voters, present)...) {
		absent := contains(voters, p.Member) && !contains(present, p.Member)
		if absent && contains(present, p.Holder) && held[p.Holder] < limit && !listed[p.Member] {
			all, listed[p.Member] = append(all, p), true
			held[p.Holder]++
		}
	}
	return all
}

func represents(proxies []meeting.Proxy, id record.ID) bool {
	return slices.ContainsFunc(proxies, func(p meeting.Proxy) bool { return p.Member == id })
}

// directorsAt returns the voters who sat on a board when its meeting concluded its items, or else those who do now.
// If two boards have met, from [member.SettledBoards] on it returns the one of which more are present.
func (s *State) directorsAt(
	people *member.State, id record.ID, board string, voters, present []record.ID,
) (then []record.ID) {
	betterAttended := func(a, b []record.ID) []record.ID {
		if cmp.Or(countAmong(b, present)-countAmong(a, present), len(b)-len(a)) > 0 {
			return b
		}
		return a
	}
	now := Entitled(people, []Effect{NewEffect(EffectByBoard, Delegation{Board: board})}, voters)
	for _, poll := range s.PollsOfMeeting(id) {
		p, _ := s.Proposals.Get(poll)
		item, _ := s.Items.Get(poll)
		d, delegated := DelegationOf(p.Effects)
		b, _ := people.Board(d.Board)
		if delegated && b.Name == board && (item.Concluded() || p.Status == StatusPassed) {
			recused := slices.DeleteFunc(slices.Clone(now), func(id record.ID) bool { return !d.Recuses(people, id) })
			seated := slices.Concat(p.Voters, recused)
			if s.boardItems.Has(poll) {
				then = betterAttended(record.SortIDs(then), record.SortIDs(seated))
			} else {
				then = append(then, seated...)
			}
		}
	}
	if then == nil {
		incoming, _ := s.IncomingDirectors(people, board)
		return betterAttended(now, incoming)
	}
	return record.SortIDs(then)
}

func countAmong(voters, ids []record.ID) (n int) {
	for _, id := range ids {
		if contains(voters, id) {
			n++
		}
	}
	return n
}

// QuorumOfMeeting returns the quorum of a meeting whose attendance is counted. It is the lowest of its items' quorums.
func (s *State) QuorumOfMeeting(people *member.State, m meeting.Meeting) Quorum {
	if board, err := people.Board(s.BoardOfMeeting(m.ID)); err == nil {
		return Quorum{Applies: true, Members: int(m.Members), Counted: int(m.Counted), Needed: board.Majority()}
	}
	var percents []int64
	for _, id := range s.PollsOfMeeting(m.ID) {
		poll := s.PollOf(id)
		if item, ok := s.Items.Get(id); ok && poll.Procedure.Bar.Den > 0 && poll.Declared.Directors == 0 {
			percents = append(percents, item.Percent)
		}
	}
	if percents == nil {
		applies := people.Bylaws.Text(member.MeetingDecides) == member.ByVotesCast
		return newQuorum(applies, people.Bylaws.Number(member.MeetingQuorum), int(m.Members), int(m.Counted))
	}
	return newQuorum(true, slices.Min(percents), int(m.Members), int(m.Counted))
}

// QuorumOfItem returns the attendance that counts for the item p.
func (s *State) QuorumOfItem(people *member.State, p Proposal) Quorum {
	item, _ := s.Items.Get(p.ID)
	if p.Status != StatusOpen {
		return item.Present
	}
	return sitting{s, people, p, s.PollOf(p.ID)}.quorum()
}

// quorum returns the turnout of an item. A quorum that it had when it was concluded stays, so that leaving is no veto.
func (c sitting) quorum() Quorum {
	item, _ := c.Items.Get(c.p.ID)
	switch {
	case item.Present.Members > 0 && item.Present.Met() && !c.Suspended(c.poll):
		return item.Present
	case c.poll.Conduct.Applies:
		return c.turnout(item)
	}
	return c.Attendance(c.people, c.p)
}

// Attendance returns who takes part in the item p, by attending its meeting or by voting in the app.
func (s *State) Attendance(people *member.State, p Proposal) Quorum {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	item, _ := s.Items.Get(p.ID)
	present := append(c.attendees(c.poll.Meeting), c.RollOf(c.poll.Meeting).Present...)
	for key := range c.Ballots.From(BallotKey{Proposal: c.p.ID}) {
		if key.Proposal != c.p.ID {
			break
		}
		present = append(present, key.Voter)
	}
	return c.quorumAmong(item, record.SortIDs(present))
}

func (c sitting) quorumAmong(item Item, present []record.ID) Quorum {
	voters := Entitled(c.people, c.p.Effects, c.people.RoomVoters())
	counted := countAmong(voters, present) + len(c.Represented(c.people, c.poll.Meeting, voters, present))
	return newQuorum(c.poll.Procedure.Bar.Set(), item.Percent, len(voters), counted)
}
