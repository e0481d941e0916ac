package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// This file makes a board's result depend only on what its officers had seen, from [member.SettledBoards] on. See
// docs/protocol/boards.md.

// ancestry reports whether one record has another among its ancestors.
type ancestry = func(id, ancestor record.ID) bool

// linear is the [ancestry] of a history without concurrent records.
func linear(_, _ record.ID) bool { return true }

// seenBy returns a test for whether a record is one of the signatures, or an ancestor of one.
func seenBy(descends ancestry, signatures ...record.ID) func(record.ID) bool {
	return func(id record.ID) bool {
		return slices.ContainsFunc(signatures, func(s record.ID) bool { return s == id || descends(s, id) })
	}
}

// A conclusion is the pair of signatures that first concludes a board's item, on a [KindConclude] record or on the
// minutes.
type conclusion struct {
	signatures []record.ID
	saw        func(record.ID) bool // whether at least one of them has seen a record
}

func concludedBy(descends ancestry, first, second record.ID) conclusion {
	return conclusion{[]record.ID{first, second}, seenBy(descends, first, second)}
}

// BoardTables is like [State.AddedTables] for rules version 6.
func (s *State) BoardTables() []table.Any { return []table.Any{table.Of(&s.boardItems)} }

// asVoterSaw lets a board's item store a ballot whose author had not seen its withdrawal. The ballot is late unless
// [roomAct.rewind] opens the item again.
func (s *State) asVoterSaw(descends ancestry, p Proposal, ballot record.ID) Proposal {
	if p.Status == StatusWithdrawn && s.boardItems.Has(p.ID) && s.Shelved(p) && !descends(ballot, p.Decided) {
		p.Status = StatusRejected
	}
	return p
}

// rewind undoes the withdrawal or lapse of a board's item, and its author's amendments, unless the act has seen them.
func (a *roomAct) rewind(id record.ID) {
	if a.mayRewind(id) && !a.meeting.Final {
		a.restore(seenBy(a.descends, a.r.ID))
	}
}

// mayRewind loads a board's item, and reports whether it is unconcluded and the act comes from its room. The act must
// be an officer's, or a director's nomination, which resumes no meeting but their board's.
func (a *roomAct) mayRewind(id record.ID) bool {
	if !a.boardItems.Has(id) {
		return false
	}
	_ = a.load(id) // it may have ended
	d, _ := DelegationOf(a.p.Effects)
	resumesOther := a.meeting.Cancelled && member.NameID(a.BoardOfMeeting(a.meeting.ID)) != member.NameID(d.Board)
	nominates := a.r.Kind == KindNominate && contains(a.p.Voters, a.by.ID) && !resumesOther
	return (a.isOfficer(a.by.ID) || nominates) && !a.item.Concluded()
}

// endedUnseen reports whether the loaded item is shelved, by a record that was not seen.
func (a *roomAct) endedUnseen(seen func(record.ID) bool) bool {
	return a.Shelved(a.p) && !seen(a.p.Decided)
}

// restore undoes the loaded item's end and its latest amendments, unless they were seen.
func (a *roomAct) restore(seen func(record.ID) bool) {
	ended := !a.Unclosed(a.p.ID)
	restores := ended || a.hasUnseenAmendment(seen)
	if ended {
		if !a.endedUnseen(seen) {
			return
		}
		end := a.p.Decided
		a.noteUndone(end)
		a.revive()
		a.editBallots(func(v *Vote) { v.Late = v.Late && (a.descends(v.ID, end) || a.MarkingOf(*v).Revision == 0) })
		a.admitVoters()
	}
	for a.hasUnseenAmendment(seen) {
		a.noteUndone(a.latestRuling().Record)
		a.undoAmendment()
	}
	a.poll.Board.Restored = a.poll.Board.Restored || restores
	a.putCounted(a.p, a.poll)
	a.Items.Put(a.p.ID, a.item)
}

// hasUnseenAmendment reports whether the item's latest revision is not from the floor, and was not seen.
func (a *roomAct) hasUnseenAmendment(seen func(record.ID) bool) bool {
	if len(a.poll.Revisions) == 0 || a.poll.Procedure.Secret {
		return false
	}
	ruling := a.latestRuling()
	fromFloor := ruling.Record == a.poll.Revisions[len(a.poll.Revisions)-1].Amendment
	return !fromFloor && !seen(ruling.Record)
}

// latestRuling returns the ruling that made the latest revision of an amended item.
func (a *roomAct) latestRuling() Ruling {
	amendment := a.poll.Revisions[len(a.poll.Revisions)-1].Amendment
	ruling, _ := a.Rulings.Get(AmendmentKey{Poll: a.p.ID, Amendment: amendment})
	return ruling
}

// undoAmendment returns to the previous revision and its ballots. The next amendment gets the same number, so the
// ballots and signatures on the undone one must never count again. Those ballots get revision 0.
func (a *roomAct) undoAmendment() {
	n := len(a.poll.Revisions) - 1
	previous := a.poll.Revisions[n]
	assembly, _ := a.Assemblies.Get(a.meeting.ID)
	a.Rulings.Delete(AmendmentKey{Poll: a.p.ID, Amendment: previous.Amendment})
	a.p.Doc = previous.Doc
	a.p.Version = previous.Version
	a.p.ClosesAt = assembly.Notice().End
	a.poll.Revisions = a.poll.Revisions[:n:n]
	a.poll.Revision--
	a.poll.Seconds = nil
	a.editBallots(func(v *Vote) {
		if m := a.MarkingOf(*v); m.Revision >= a.poll.Revision {
			m.Lapsed = m.Revision > a.poll.Revision
			if m.Lapsed {
				v.Late, m.Revision = true, 0
			}
			a.markings.Put(v.ID, m)
		}
	})
	a.item.Close.Waiting = slices.DeleteFunc(slices.Clone(a.item.Close.Waiting), func(s Signing) bool {
		return SignedBody[ConclusionBody](s.Body).Revision > a.poll.Revision
	})
}

// editBallots lets edit change each ballot on the item. An encrypted ballot cannot be late, and is removed instead.
func (c sitting) editBallots(edit func(*Vote)) {
	for key, b := range c.Ballots.From(BallotKey{Proposal: c.p.ID}) {
		if key.Proposal != c.p.ID {
			return
		}
		votes := slices.Clone(b.Votes)
		for i := range votes {
			edit(&votes[i])
		}
		votes = slices.DeleteFunc(votes, func(v Vote) bool { return v.Late && v.Option == Sealed })
		if len(votes) > 0 {
			c.Ballots.Put(key, Ballot{Votes: votes})
		} else {
			c.Ballots.Delete(key)
		}
	}
}

// sawLeave reports whether the latest change to a person's status was seen.
func sawLeave(people *member.State, person record.ID, seen func(record.ID) bool) bool {
	var act record.ID
	for _, change := range people.Register.All() {
		if change.Member == person {
			act = change.Act
		}
	}
	return seen(act)
}

// seatAsSeen gives an unconcluded item the directors who sat at its meeting, even if they have left the co-op unseen.
// It stores nothing.
func (c *sitting) seatAsSeen(seen func(record.ID) bool) {
	if !c.poll.Board.Applies || c.poll.Declared.Fixed {
		return
	}
	for _, director := range c.poll.Board.Left {
		if !sawLeave(c.people, director, seen) {
			c.p.Voters = record.SortIDs(append(slices.Clone(c.p.Voters), director))
			c.p.Electorate = member.Roll(c.p.Voters)
		}
	}
}

// settle runs when a board's item is first concluded. The ballots that its signers had not seen become late, and
// candidates whose withdrawal they had not seen stay in the count. The caller must store the poll.
func (c *sitting) settle(by conclusion) {
	if !c.poll.Board.Applies || c.poll.Declared.Fixed {
		return
	}
	seen := by.saw
	changed := c.changedSecretBallots(seen)
	c.editBallots(func(v *Vote) {
		if !slices.Contains(changed, v.ID) {
			v.Late = v.Late || !seen(v.ID)
		}
	})
	c.fixSigners(by)
	out := c.poll.Board.Declined(seen)
	for _, option := range c.poll.departed(c.people) {
		if sawLeave(c.people, c.poll.Choices[option].Person, seen) {
			out = append(out, option)
		}
	}
	c.poll.Declared.Fixed, c.poll.Declared.Out = true, slices.Compact(slices.Sorted(slices.Values(out)))
}

// SignMinutes applies a [meeting.KindSign] record, with the boards' items as its signers saw them. The caller must
// then call [State.FollowMeeting], or discard the state after an error.
func (s *State) SignMinutes(
	descends func(id, ancestor record.ID) bool,
	people *member.State, meetings *meeting.State, by member.Member, r *record.Record,
) (meeting.Meeting, error) {
	a := &roomAct{sitting: sitting{State: s, people: people}, meetings: meetings, by: by, r: r, descends: descends}
	items := s.PollsOfMeeting(SignedBody[meeting.SignBody](r.Body).Meeting)
	jointly := people.Has(member.BoardConsents)
	for _, id := range items {
		switch {
		case !jointly:
			a.rewind(id)
		case a.mayRewind(id) && a.endedUnseen(seenBy(descends, r.ID)):
			a.resumeMeeting() // the item waits for the second signature
		}
	}
	m, err := meetings.Apply(people, by, r)
	if err != nil || !m.Final {
		return m, err
	}
	signed := concludedBy(descends, m.Signatures[0].Record, r.ID)
	seen := signed.saw
	for _, id := range items {
		if jointly && a.mayRewind(id) {
			a.restore(seen)
			a.acceptUndoing(seen)
		}
		if s.boardItems.Has(id) && a.load(id) == nil {
			a.seatAsSeen(seen)
			a.settle(signed)
			s.putCounted(a.p, a.poll)
		}
	}
	return m, nil
}

// AwaitsOfficer reports whether every director has voted on a board's item, which passes once the given officer has
// seen their ballots. Until then the officers could be signing another result. An item that [roomAct.rewind] has
// restored needs both officers, because its directors may no longer stand by their ballots.
func (s *State) AwaitsOfficer(people *member.State, id, officer record.ID) bool {
	if board, ok := s.boardItems.Get(id); !ok || board.Restored || !s.AwaitsMeeting(id) {
		return false
	}
	p, _ := s.Proposals.Get(id)
	c := sitting{s, people, p, s.PollOf(id)}
	item, _ := s.Items.Get(id)
	assembly, _ := s.Assemblies.Get(c.poll.Meeting)
	signing := slices.ContainsFunc(item.Close.Waiting, func(w Signing) bool { return w.By == officer })
	return slices.Contains(assembly.Officers[1:], officer) && !signing && c.everyoneVoted() && c.carries()
}

// noteComplete marks an item that [State.AwaitsOfficer] if their record at has seen its ballots, and reports whether
// it did.
func (s *State) noteComplete(descends ancestry, people *member.State, id, officer, at record.ID) bool {
	if !s.AwaitsOfficer(people, id, officer) {
		return false
	}
	p, _ := s.Proposals.Get(id)
	for _, director := range p.Voters {
		if v, _ := s.LastVote(id, director); !seenBy(descends, at)(v.ID) {
			return false
		}
	}
	poll := s.PollOf(id)
	poll.Board.Complete = true
	s.updatePoll(poll)
	return true
}

// AcknowledgeBallots applies a [KindNotice] record as an officer's, and returns the items that the caller must judge.
// If there are none, the record is one for [State.StateNotice].
func (s *State) AcknowledgeBallots(
	descends func(id, ancestor record.ID) bool, people *member.State, by member.Member, r *record.Record,
) (judge []record.ID) {
	polls := SignedBody[NoticeBody](r.Body).Polls
	for _, id := range polls[:min(len(polls), maxItems)] {
		if s.noteComplete(descends, people, id, by.ID, r.ID) {
			judge = append(judge, id)
		}
	}
	return judge
}
