package api

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api/internal/ical"
)

// writeProposalEvents writes the deadlines of open proposals, and the review dates of the user's decisions.
func writeProposalEvents(w *ical.Writer, pr *Presenter) {
	for id, p := range pr.State.Proposals.Proposals.All() {
		switch p.Status {
		case proposal.StatusOpen:
			summary := pr.label(reason.New("meeting/voting-ends")) + ": " + pr.itemTitle(p)
			w.Event("deadline", id, ical.Moment("DTSTART", p.ClosesAt), summary)
		case proposal.StatusPassed:
			if o := decide.OutcomeOf(pr.View, p); o.Current().Review != "" && slices.Contains(o.Owners, pr.Me.ID) {
				day := strings.ReplaceAll(o.Current().Review, "-", "")
				w.Event("review", id, "DTSTART;VALUE=DATE:"+day, pr.label(reason.New("outcome/review-of"))+": "+p.Title)
			}
		}
	}
}

// writeTermEvents writes the last day of the term of each elected role that someone holds, such as a board's seats.
func writeTermEvents(w *ical.Writer, pr *Presenter) {
	for name, term := range pr.State.Proposals.Terms.All() {
		role, until := string(name), time.UnixMilli(term.Until)
		if until.Before(w.Oldest()) || len(pr.State.People.Appointed(role)) == 0 {
			continue
		}
		summary := pr.label(reason.New("meeting/term-ends", role))
		w.Event("term", term.Election, "DTSTART;VALUE=DATE:"+until.Format("20060102"), summary)
	}
}
