package api

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/proposal"
	"coop/crdt/reason"
)

// proposalEvents writes the deadlines of open proposals, and the review dates of the user's decisions.
func (w *iCalWriter) proposalEvents(v *View) {
	for id, p := range v.State.Proposals.Proposals.All() {
		switch p.Status {
		case proposal.StatusOpen:
			summary := v.label(reason.New("meeting/voting-ends")) + ": " + p.Title
			w.event("deadline", id, iCalMoment("DTSTART", p.ClosesAt), summary)
		case proposal.StatusPassed:
			if o := v.OutcomeOf(p); o.Current().Review != "" && slices.Contains(o.Owners, v.Me.ID) {
				day := strings.ReplaceAll(o.Current().Review, "-", "")
				w.event("review", id, "DTSTART;VALUE=DATE:"+day, v.label(reason.New("outcome/review-of"))+": "+p.Title)
			}
		}
	}
}

// termEvents writes the last day of the term of each elected role that someone holds, such as the seats of a board.
func (w *iCalWriter) termEvents(v *View) {
	for name, term := range v.State.Proposals.Terms.All() {
		role, until := string(name), time.UnixMilli(term.Until)
		if until.Before(w.oldest()) || len(v.State.People.Appointed(role)) == 0 {
			continue
		}
		summary := v.label(reason.New("meeting/term-ends", role))
		w.event("term", term.Election, "DTSTART;VALUE=DATE:"+until.Format("20060102"), summary)
	}
}
