package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Revision is an earlier text of a motion.
type Revision struct {
	_         struct{} `cbor:",toarray"`
	Doc       record.ID
	Version   []record.ID
	Amendment record.ID // the amendment that replaced it
}

// Second is one voter's acceptance of an amendment to a motion whose author is gone.
type Second struct {
	_         struct{} `cbor:",toarray"`
	By        record.ID
	Amendment record.ID
	Body      []byte // of the [KindAmend] record, which the other seconders must repeat
}

// AmendmentKey identifies the [Ruling] on one amendment.
type AmendmentKey struct {
	_         struct{} `cbor:",toarray"`
	Poll      record.ID
	Amendment record.ID
}

// Compare orders keys by poll, then by amendment.
func (k AmendmentKey) Compare(o AmendmentKey) int {
	return cmp.Or(k.Poll.Compare(o.Poll), k.Amendment.Compare(o.Amendment))
}

// Ruling is the acceptance or refusal of an amendment.
type Ruling struct {
	_        struct{} `cbor:",toarray"`
	Record   record.ID
	Revision uint32 // the revision that the amendment became, or 0 if it was refused
	Note     string // why it was refused
}

// Amendable returns why the text of p cannot be amended now, or nil.
func (s *State) Amendable(p Proposal) error {
	switch poll, ok := s.PollOf(p.ID), s.Polls.Has(p.ID); {
	case p.Status != StatusOpen:
		return reason.New("proposal/decided")
	case !ok:
		return reason.New("amend/old-proposal")
	case !poll.Type.Motion():
		return reason.New("amend/not-motion")
	case poll.Procedure.InRoom:
		return reason.New("vote/in-room")
	case len(p.Closers) > 0:
		return reason.New("amend/closing")
	case len(poll.Revisions) >= MaxAmendments:
		return reason.New("amend/too-many", MaxAmendments)
	}
	return s.checkUnsupported(p.ID)
}

// AuthorGone reports whether the author of p no longer [member.State.KeepsDuties]. It then takes [Seconders]
// voters to accept an amendment.
func (p Proposal) AuthorGone(people *member.State) bool {
	author, _ := people.Members.Get(p.Author)
	return !people.KeepsDuties(author)
}

func (s *State) amend(people *member.State, by member.Member, r *record.Record) ([]record.ID, error) {
	var b AmendBody
	if err := people.DecodeBody(r, &b); err != nil {
		return nil, err
	}
	p, err := s.find(b.Poll)
	if err != nil {
		return nil, err
	}
	poll := s.PollOf(p.ID)
	if err := cmp.Or(s.Amendable(p), s.checkUnlocked(people, p), s.checkAmend(p, poll, b)); err != nil {
		return nil, err
	}
	switch {
	case p.AuthorGone(people):
		if err := p.checkVoter(by, Ballot{}); err != nil {
			return nil, err
		}
		if poll.second(people, Second{By: by.ID, Amendment: b.Amendment, Body: r.Body}) < Seconders {
			s.updatePoll(poll)
			return nil, nil
		}
	case by.ID != p.Author:
		return nil, reason.New("amend/of-another", p.Author)
	}
	s.revise(people, &p, &poll, b, r.ID, people.Bylaws.Number(member.AmendDays))
	return []record.ID{p.ID}, nil
}

// revise stores the next revision of a motion. Tellers then wait the given number of days.
func (s *State) revise(people *member.State, p *Proposal, poll *Poll, b AmendBody, at record.ID, days int64) {
	replaced := Revision{Doc: p.Doc, Version: p.Version, Amendment: b.Amendment}
	poll.Revisions = append(slices.Clone(poll.Revisions), replaced)
	poll.Revision, poll.Seconds = poll.Revision+1, nil
	p.Doc = b.Doc
	p.Version = b.Version
	p.ClosesAt = b.ClosesAt
	poll.nextRound(p, at, days)
	s.lapseVotes(people, p, poll)
	s.Proposals.Put(p.ID, *p)
	s.updatePoll(*poll)
	s.Rulings.Put(AmendmentKey{Poll: p.ID, Amendment: b.Amendment}, Ruling{Record: at, Revision: poll.Revision})
}

func (s *State) checkAmend(p Proposal, poll Poll, b AmendBody) error {
	ruling, _ := s.Rulings.Get(AmendmentKey{Poll: p.ID, Amendment: b.Amendment})
	switch {
	case ruling.Revision > 0:
		return reason.New("amend/accepted")
	case b.Revision != poll.Revision:
		return reason.New("amend/revision", b.Revision, poll.Revision)
	case isZero(b.Amendment) || isZero(b.Doc):
		return reason.New("proposal/half-a-text")
	case b.ClosesAt < p.ClosesAt:
		return reason.New("amend/earlier")
	}
	return (&OpenBody{Doc: b.Doc, Version: b.Version, Title: p.Title, Rule: p.Rule, ClosesAt: b.ClosesAt}).check()
}

// second replaces a voter's acceptance, and returns how many full members have signed the same.
func (poll *Poll) second(people *member.State, added Second) (agreeing int) {
	others := slices.DeleteFunc(slices.Clone(poll.Seconds), func(s Second) bool { return s.By == added.By })
	poll.Seconds = append(others, added)
	for _, s := range poll.Seconds {
		if m, _ := people.Members.Get(s.By); people.InGoodStanding(m) && bytes.Equal(s.Body, added.Body) {
			agreeing++
		}
	}
	return agreeing
}

// lapseVotes stops counting the ballots that do not oppose an amended motion. Opposing ones count
// until they are replaced, so that amending cannot erase opposition.
func (s *State) lapseVotes(people *member.State, p *Proposal, poll *Poll) {
	poll.Totals = slices.Clone(poll.Totals)
	for _, voter := range p.Voters {
		v, voted := s.Voted(p.ID, voter)
		m := s.MarkingOf(v)
		if !voted || poll.Type.Stance(m.Marks).Opposes() {
			continue
		}
		s.addToTotals(p, poll, v, -1)
		m.Lapsed = true
		s.markings.Put(v.ID, m)
		if person, _ := people.Members.Get(voter); !person.Full() {
			p.Gone = record.SortIDs(append(slices.Clone(p.Gone), voter))
		}
	}
}

func (s *State) refuse(people *member.State, by member.Member, r *record.Record) error {
	var b RefuseBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	p, err := s.find(b.Poll)
	if err := cmp.Or(err, checkText("vote/reason-length", b.Note, 0, MaxReasonLen)); err != nil {
		return err
	}
	key := AmendmentKey{Poll: p.ID, Amendment: b.Amendment}
	switch poll, ok := s.PollOf(p.ID), s.Polls.Has(p.ID); {
	case p.Status != StatusOpen || !ok || !poll.Type.Motion():
		return s.Amendable(p)
	case by.ID != p.Author:
		return reason.New("amend/of-another", p.Author)
	case s.Rulings.Has(key):
		return reason.New("amend/answered")
	case poll.Refusals >= MaxRefusals:
		return reason.New("amend/many-refused", MaxRefusals)
	default:
		poll.Refusals++
		s.updatePoll(poll)
		s.Rulings.Put(key, Ruling{Record: r.ID, Note: b.Note})
		return nil
	}
}
