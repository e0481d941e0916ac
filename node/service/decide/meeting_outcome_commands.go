package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// ReportOutcome reports how far a passed proposal has been carried out. Only its owner can.
type ReportOutcome struct {
	Proposal string `json:"proposal"`
	Text     string `json:"text,omitempty"`     // what has happened, in one line
	State    string `json:"state,omitempty"`    // planned, started, done or dropped; follows the progress by default
	Progress *int   `json:"progress,omitempty"` // 0 to 100; unchanged by default
	// the day of the next review, as YYYY-MM-DD, or "" for none. By default, a day that is still ahead is kept
	// while the work is unfinished
	Review *string `json:"review,omitempty"`
}

func (cmd ReportOutcome) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	o := OutcomeOf(a.View, p)
	r, err := cmd.after(o.Current(), a.Now)
	switch {
	case p.Status != proposal.StatusPassed:
		return nil, reason.New("outcome/not-passed")
	case !slices.Contains(o.Owners, a.Me.ID):
		return nil, reason.New("outcome/not-owner", o.Owners[0])
	}
	made := document.Create{Schema: meeting.OutcomeSchema, Ops: []document.Op{
		document.Put("about", p.ID.String()), document.Put("text", text.Line(cmd.Text)), document.Put("state", r.State),
		document.PutInt("progress", int64(r.Progress)), document.Put("review", r.Review),
	}}
	return []command.Unsigned{{Kind: document.KindCreateText, Body: made.Encode()}}, err
}

// after returns the report that cmd makes of the previous one.
func (cmd ReportOutcome) after(r OutcomeReport, now time.Time) (OutcomeReport, error) {
	if cmd.Progress != nil {
		switch r.Progress = *cmd.Progress; {
		case r.Progress < 0 || r.Progress > 100:
			return r, reason.New("outcome/progress")
		case r.Progress == 100:
			r.State = OutcomeDone
		case r.Progress > 0:
			r.State = OutcomeStarted
		default:
			r.State = OutcomePlanned
		}
	}
	if r.State = cmp.Or(cmd.State, r.State); !slices.Contains(outcomeStates, r.State) {
		return r, reason.New("outcome/state", cmd.State)
	}
	if r.State == OutcomeDone {
		r.Progress = 100
	}
	if r.Due(now) || r.Finished() || cmd.Review != nil {
		r.Review = ""
	}
	if cmd.Review != nil && strings.TrimSpace(*cmd.Review) != "" {
		invalid := reason.New("outcome/review", *cmd.Review)
		day, err := parse.Day(*cmd.Review)
		if err != nil {
			return r, parse.Or(err, invalid)
		}
		r.Review = day.Format(time.DateOnly)
		if r.Due(now) {
			return r, invalid
		}
	}
	return r, nil
}
