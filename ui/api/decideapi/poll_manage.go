package decideapi

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

type (
	// PollChange is something that an author did to their open poll, or has asked to do.
	PollChange struct {
		ID       record.ID      `json:"id"`   // the record that made the change or the request
		Kind     string         `json:"kind"` // poll/extend, poll/withdraw, poll/option or poll/remind
		What     *api.Localized `json:"what"`
		Time     time.Time      `json:"time"`
		Note     string         `json:"note,omitempty"`
		ClosesAt *time.Time     `json:"closes_at,omitempty"` // the new deadline
		Seconder *api.Who       `json:"seconder,omitempty"`
	}

	// ChosenDate is the winner of a time poll.
	ChosenDate struct {
		Start     time.Time `json:"start"`
		WholeDay  bool      `json:"whole_day,omitempty"`
		Meeting   *api.Item `json:"meeting,omitempty"`   // the meeting that was called for it
		Secretary *api.Who  `json:"secretary,omitempty"` // whom meet-as-polled would name
	}
)

// fillManagement adds the author's changes to a poll, and the date that it chose.
func fillManagement(pr *api.Presenter, out *Poll, p proposal.Proposal) {
	describe := func(c proposal.Change, requested bool) PollChange {
		shown := PollChange{
			ID: c.Record, Kind: c.Kind, Time: time.UnixMilli(c.Time).UTC(), Note: c.Note,
			ClosesAt: api.OptionalTime(c.ClosesAt),
		}
		what := wordChange(p.Author, c, out.Options, requested)
		if c.Seconder != (record.ID{}) {
			shown.Seconder, what = new(pr.Who(c.Seconder)), reason.New("managed/seconded", what, c.Seconder)
		}
		shown.What = pr.Localize(what)
		return shown
	}
	for _, c := range pr.State.Proposals.PollOf(p.ID).Procedure.Changes {
		out.Changes = append(out.Changes, describe(c, false))
	}
	if c, _ := decide.PendingChange(pr.View, p); c.Kind != "" {
		out.Request = new(describe(c, true))
	}
	if date, ok := decide.ChosenDateOf(pr.View, p); ok {
		out.Date = &ChosenDate{Start: date.Start.UTC(), WholeDay: date.WholeDay, Meeting: pr.Item(date.Meeting)}
		out.Date.Secretary = pr.OptionalWho(date.Secretary)
	}
}

func wordChange(author record.ID, c proposal.Change, options []PollOption, requested bool) *reason.Reason {
	switch {
	case c.Kind == proposal.KindAddOption:
		return reason.New("managed/option", author, options[c.Option].Label)
	case c.Kind == proposal.KindRemind:
		return reason.New("managed/reminded", author)
	case c.Kind == proposal.KindExtend && requested:
		return reason.New("managed/asks-extension", author, time.UnixMilli(c.ClosesAt))
	case c.Kind == proposal.KindExtend:
		return reason.New("managed/extended", author, time.UnixMilli(c.ClosesAt))
	case requested:
		return reason.New("managed/asks-withdrawal", author)
	}
	return reason.New("managed/withdrawn", author)
}

// fillOwnManagement sets how the user can manage an open proposal.
func fillOwnManagement(pr *api.Presenter, out *Mine, p proposal.Proposal) {
	people, proposals := pr.State.People, pr.State.Proposals
	may := func(kind string) bool { return proposals.Manageable(people, p, pr.Me.ID, kind) == nil }
	out.Extend, out.AddOption = may(proposal.KindExtend), may(proposal.KindAddOption)
	out.Remind = may(proposal.KindRemind)
	out.Withdraw = out.Withdraw || (people.Has(member.ManagedPolls) && may(proposal.KindWithdrawPoll))
	out.NeedsSecond = out.Withdraw && proposals.NeedsSecond(p)
	_, out.Second = decide.PendingChange(pr.View, p)
}
