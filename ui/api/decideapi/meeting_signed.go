package decideapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

// minutesCopy is the text of a meeting's minutes in one state of the co-op.
type minutesCopy struct {
	head       []MinutesPart // everything before the polls
	polls      []pollCopy
	signatures MinutesPart
}

// pollCopy is one poll in a [minutesCopy].
type pollCopy struct {
	id   record.ID
	part MinutesPart
	// hashes of its votes and of its status, which do not depend on names or on the language
	votes, status record.ID

	item *AgendaItem // nil unless it is [AgendaItem.Declared]
}

func (c minutesCopy) poll(id record.ID) (pollCopy, bool) {
	i := slices.IndexFunc(c.polls, func(p pollCopy) bool { return p.id == id })
	if i < 0 {
		return pollCopy{}, false
	}
	return c.polls[i], true
}

func copyPoll(pr *api.Presenter, id record.ID) pollCopy {
	s := pr.State.Proposals
	p, _ := s.Proposals.Get(id)
	poll, r := s.PollOf(id), currentCount(pr, p)
	hash := func(facts ...any) record.ID { return record.DomainDerived.Hash(record.Marshal(facts)) }
	shown, out := FullProposal(pr, p), pollCopy{id: id, votes: hash(r.First.Votes, r.First.Totals, poll.Revision)}
	if poll.Declared.Applies {
		out.part, out.status, out.item = minutesDeclaredItem(pr, p, shown), hash(standingOf(shown)...), shown.Item
	} else {
		out.part, out.status = minutesPoll(pr, shown), hash(p.Status, poll.End, poll.Procedure.InRoom)
	}
	return out
}

// finalSince says which provisional results of signed minutes have become final, which gets them no addendum. It
// returns nil if none has.
func finalSince(pr *api.Presenter, signed minutesCopy, m Meeting) *reason.Reason {
	s := pr.State.Committed.Proposals
	undecided := func(p Proposal) bool { return !s.Proposals.Has(p.ID) || s.Undecided.Has(p.ID) }
	var titles []string
	voided := false
	for _, p := range m.Polls {
		was, _ := signed.poll(p.ID)
		if was.item == nil || was.item.Stage == "ended" || was.item.Stage == "lapsed" || undecided(p) {
			continue
		}
		poll := s.PollOf(p.ID)
		now, _ := s.Proposals.Get(p.ID)
		item, _ := s.Items.Get(p.ID)
		carried := proposal.SignedBody[proposal.CountBody](item.Count.Body).Result.Carried
		overturned := poll.Declared.Room.Early && poll.Type.Motion() && carried != (now.Status == proposal.StatusPassed)
		if overturned || poll.LeftUndecided() || (was.item.InRoom && !poll.Procedure.InRoom) {
			voided = true // its addendum says what happened
		} else {
			titles = append(titles, p.DisplayTitle)
		}
	}
	switch {
	case titles == nil || !m.Committed:
		return nil
	case voided || slices.ContainsFunc(m.Polls, undecided):
		return reason.New("room/some-final", strings.Join(titles, "; "))
	}
	return reason.New("room/all-final")
}

// dateStatus rewords the status of a provisional result, so that signed minutes are still true once it is final.
func (p *pollCopy) dateStatus(then *api.Presenter) {
	if p.item == nil || (p.item.Stage != "counted" && p.item.Stage != "closing") {
		return
	}
	label := reason.New("meeting/label-status")
	p.part.Facts = slices.DeleteFunc(p.part.Facts, func(f MinutesFact) bool { return f.Label == then.Label(label) })
	if p.item.Stage == "counted" {
		row, _ := then.State.Proposals.Proposals.Get(p.id)
		_, closing, _ := decide.ItemTimes(then.View, row)
		addMinutesFact(then, &p.part, label, then.Label(reason.New("room/was-provisional", dateAndTime(then, closing))))
	}
}

// minutesAddenda returns, oldest first, the results that differ from the signed ones, and the officers' corrections.
func minutesAddenda(pr *api.Presenter, m Meeting, signed minutesCopy) (all []MinutesPart) {
	type addendum struct {
		time time.Time
		part MinutesPart
	}
	var dated []addendum
	for _, shown := range m.Polls {
		was, _ := signed.poll(shown.ID)
		now := copyPoll(pr, shown.ID)
		if now.votes == was.votes && now.status == was.status {
			continue
		} else if now.votes == was.votes {
			now.part.Tables = nil
		}
		if was.id == now.id && (now.item == nil || was.part.Text == now.part.Text) {
			now.part.Text = ""
		}
		if now.item != nil {
			cause := MinutesFact{pr.Label(reason.New("room/label-cause")), pr.Label(causeOfAddendum(was, now))}
			known := func(f MinutesFact) bool { return slices.Contains(was.part.Facts, f) }
			now.part.Facts = append([]MinutesFact{cause}, slices.DeleteFunc(now.part.Facts, known)...)
		}
		now.part.Heading = shown.Title
		if now.item != nil && now.item.Amends != nil {
			now.part.Heading = shown.DisplayTitle
		}
		dated = append(dated, addendum{lastChangeOf(pr, shown.ID), now.part})
	}
	for _, a := range m.Addenda {
		part := MinutesPart{Heading: pr.Label(reason.New("meeting/correction")), Text: a.Text}
		addMinutesFact(pr, &part, reason.New("meeting/label-signed"), api.JoinNames(a.Signers)+", "+a.Record.Short())
		dated = append(dated, addendum{a.Time, part})
	}
	slices.SortStableFunc(dated, func(a, b addendum) int { return a.time.Compare(b.time) })
	for _, a := range dated {
		a.part.Heading = pr.Label(reason.New("meeting/addendum", dateAndTime(pr, a.time))) + ": " + a.part.Heading
		all = append(all, a.part)
	}
	return all
}

// lastChangeOf returns when a poll was decided, or else last voted on or reopened, by the authors' clocks.
func lastChangeOf(pr *api.Presenter, id record.ID) time.Time {
	s := pr.State.Proposals
	p, _ := s.Proposals.Get(id)
	if p.Status != proposal.StatusOpen {
		return time.UnixMilli(pr.RecordTime(p.Decided))
	}
	poll := s.PollOf(id)
	latest := max(pr.RecordTime(poll.Began), pr.RecordTime(cmp.Or(poll.Closed, poll.Wait.Since, poll.Began)))
	for _, voter := range p.Voters {
		vote, _ := s.Voted(id, voter)
		latest = max(latest, vote.Time)
	}
	return time.UnixMilli(latest)
}

// MinutesChanges says how a meeting's minutes differ from those that an officer has signed.
type MinutesChanges struct {
	Text    []api.Change `json:"text"`
	Added   []api.Who    `json:"added"`   // to the list of those present
	Removed []api.Who    `json:"removed"` // from that list
}

// changesSince compares what s has signed with a text and a list. It returns nil if the signed text cannot be read.
func changesSince(pr *api.Presenter, s meeting.Signature, text string, present []record.ID) *MinutesChanges {
	signed, err := decide.MeetingText(pr.View, s.Doc, s.Version)
	if err != nil {
		return nil
	}
	onlyIn := func(list, other []record.ID) []api.Who {
		isInOther := func(id record.ID) bool { return slices.Contains(other, id) }
		return append([]api.Who{}, pr.Whos(slices.DeleteFunc(slices.Clone(list), isInOther))...)
	}
	return &MinutesChanges{
		Text:    api.DescribeChanges(document.Between(signed, text)),
		Added:   onlyIn(present, s.Present),
		Removed: onlyIn(s.Present, present),
	}
}
