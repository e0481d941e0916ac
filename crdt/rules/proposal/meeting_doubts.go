package proposal

import (
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
)

// clockTolerance is how far, in milliseconds, the clocks of scrutineers and tellers may differ without a doubt.
const clockTolerance = 60 * 60 * 1000

// Doubts checks the declared result of the open item p, and returns what its members should know before it takes
// effect. It is no rule. The function rollOf reads a [KindRoll] record.
func (s *State) Doubts(
	people *member.State, p Proposal, held Held, rollOf func(record.ID) RollBody,
) (all []*reason.Reason) {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	item, _ := s.Items.Get(p.ID)
	b := SignedBody[CountBody](item.Count.Body)
	if !c.poll.Declared.Room.Declared || !s.Unclosed(p.ID) {
		return nil
	}
	byRegister := b
	byRegister.Result.Members = max(b.Result.Counted, uint32(c.poll.Declared.Room.Members))
	if !c.follows(b) {
		all = append(all, reason.New("doubt/outcome"))
	} else if !c.follows(byRegister) {
		all = append(all, reason.New("doubt/members", b.Result.Members, byRegister.Result.Members))
	}
	if !c.attended(b, rollOf(b.Roll)) {
		all = append(all, reason.New("doubt/attendance"))
	}
	if !c.castInApp(b) {
		all = append(all, reason.New("doubt/app-votes"))
	}
	if c.poll.Declared.Room.Unrecorded {
		all = append(all, reason.New("doubt/unrecorded"))
	}
	if !b.Result.Early && isZero(s.AmendedBy(p.ID)) && c.precedesNotice(item, held) {
		all = append(all, reason.New("doubt/notice"))
	}
	return all
}

// follows reports whether the outcome of b follows from its figures. Lots depend on the order of the options, so it
// counts them in that of b.
func (c sitting) follows(b CountBody) bool {
	placed, _ := c.poll.renumber(b)
	c.poll.Choices = nil
	for _, place := range placed.places {
		c.poll.Choices = append(c.poll.Choices, placed.poll.Choices[place])
	}
	r, err := c.readResult(b)
	return err == nil && r.declares(r.count(c.State, c.p, nil))
}

// attended reports whether the attendance of b is that of its signed list, with no more proxies than are allowed.
func (c sitting) attended(b CountBody, roll RollBody) bool {
	present, held := c.poll.Conduct.Present, map[record.ID]int{}
	limit := int(c.ProxyLimit(c.people, c.poll.Meeting))
	for _, p := range c.poll.Conduct.Represented {
		held[p.Holder]++
		if held[p.Holder] > limit || !contains(present, p.Holder) || isZero(p.Member) {
			return false
		}
	}
	if isZero(b.Roll) {
		return b.Cast() == 0 && len(present) == len(b.Result.Present)
	}
	return roll.Meeting == c.poll.Meeting && slices.Equal(roll.Present, present) &&
		len(present) == len(b.Result.Present)
}

// castInApp reports whether the voters whom b names have signed as many ballots of each kind as it adds.
func (c sitting) castInApp(b CountBody) bool {
	r, _ := c.poll.renumber(b)
	signed, named := map[string]int{}, map[declared.Ref]bool{}
	for _, who := range b.Result.AppVoters {
		voter, author := memberOf(c.people, who.Member), memberOf(c.people, who.Holder)
		separate, _ := c.proxyBallots.Get(proxyKey(c.p.ID, voter, author))
		if who.Holder == 0 {
			author = voter
		}
		own, _ := c.Ballots.Get(BallotKey{Proposal: c.p.ID, Voter: author})
		kinds := map[string]bool{}
		for _, v := range slices.Concat(own.Votes, separate.Votes) {
			if kind := fmt.Sprint(c.poll.fitMarks(c.MarkingOf(v).Marks)); !kinds[kind] && !named[who.Member] {
				kinds[kind] = true
				signed[kind]++
			}
		}
		named[who.Member] = true
	}
	for _, v := range b.Result.AppVotes {
		kind := fmt.Sprint(r.marks(v.Marks))
		if signed[kind] -= int(v.Copies); signed[kind] < 0 {
			return false
		}
	}
	return true
}

// precedesNotice reports whether the tellers held the item's result before its notice had run.
func (c sitting) precedesNotice(item Item, held Held) bool {
	silent := func(voter record.ID) bool { return !c.votedOnLatest(c.poll, voter) }
	if voted := len(slices.DeleteFunc(slices.Clone(c.p.Voters), silent)); voted >= c.poll.Declared.Room.Members {
		return false // those who were members at the count have waived it, whoever was admitted since
	}
	a, _ := c.Assemblies.Get(c.poll.Meeting)
	c.poll.Wait, c.poll.Conduct.Nominated = Wait{}, record.ID{}
	k := itemClock{sitting: c, held: held}
	return k.after(item.Count.Record, 0)+clockTolerance < k.noticeEnd(item, a) && !k.unknown
}
