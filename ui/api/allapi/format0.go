package allapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/store/format0"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// format0Presenter shows the committed state of a format-0 export. Its view has an empty state machine, so it is used
// only for what the state alone can tell. Outcomes come from the old rules.
type format0Presenter struct {
	*api.Presenter
	old      *format0.Coop
	comments map[record.ID][]api.Comment // by what they are about, in the order written
}

func examineFormat0(file []byte, speaker words.Speaker) (subject string, v format0Presenter, err error) {
	if subject, v.old, err = format0.Examine(file); err != nil {
		return "", v, err
	}
	s := *v.old.State
	s.Acts, s.Pending = *s.Committed, nil
	v.Presenter, v.comments = api.NewPresenter(&view.View{Subjects: service.Subjects, Coop: coop.New(nil), State: &s},
		speaker),
		map[record.ID][]api.Comment{}
	ordered := slices.SortedFunc(slices.Values(v.old.Records), func(a, b *record.Record) int {
		return cmp.Or(cmp.Compare(a.Depth, b.Depth), a.ID.Compare(b.ID))
	})
	for _, r := range ordered {
		if c, ok := s.Comments.Get(r.ID); ok {
			v.comments[c.About] = append(v.comments[c.About],
				api.Comment{ID: c.ID, Author: v.Who(c.Owner), Time: api.OptionalTime(r.Time), Text: c.Text})
		}
	}
	return subject, v, nil
}

func (v format0Presenter) audit(about string) (Audited, error) {
	out := auditHead(v.Presenter, v.old.History)
	out.Format0 = true
	if unread := v.old.Unreadable; unread != nil {
		ref, _ := v.old.History.Find(unread[0])
		why := reason.New("evidence/unreadable", len(unread), unread[0], v.old.Records[ref].Kind)
		out.Unreadable, out.Incomplete = unread, v.Localize(why)
	}
	id, decision := strings.CutPrefix(about, decideapi.AboutDecision)
	switch {
	case about == decideapi.AboutLedger:
		auditBooks(v.Presenter, &out)
		return out, nil
	case !decision:
		return Audited{}, reason.New("evidence/of-what", about)
	}
	p, err := view.FindProposal(v.State, id)
	if err != nil {
		return Audited{}, reason.New("evidence/no-decision")
	}
	out.Proposal = new(v.proposal(p))
	return out, nil
}

func (v format0Presenter) past() (out PastResponse, err error) {
	out = PastResponse{
		People: []peopleapi.Member{}, Proposals: []decideapi.Proposal{}, Listings: []marketapi.Listing{},
		Drafts: pastDrafts(v.Presenter),
		Tables: []api.PastTable{},
	}
	people := v.State.People
	for _, m := range people.Members.All() {
		out.People = append(out.People, peopleapi.Member{
			ID: m.ID, Name: m.Name, Standing: m.Status.String(), Committed: true, Offices: api.NonNil(m.Offices),
			Teller: people.IsTeller(m.ID), Devices: []peopleapi.Device{}, Since: api.OptionalTime(m.Since),
		})
	}
	for _, p := range v.State.Proposals.Proposals.All() {
		out.Proposals = append(out.Proposals, v.proposal(p))
	}
	for _, l := range v.State.Listings.All() {
		out.Listings = append(out.Listings, v.listing(l))
	}
	byName := words.Order()
	slices.SortStableFunc(out.People, func(a, b peopleapi.Member) int { return byName(a.Name, b.Name) })
	slices.SortStableFunc(out.Proposals, func(a, b decideapi.Proposal) int { return b.Opened.Compare(a.Opened) })
	slices.SortStableFunc(out.Listings, func(a, b marketapi.Listing) int { return byName(a.Title, b.Title) })
	out.Books, err = v.audit(decideapi.AboutLedger)
	return out, err
}

func (v format0Presenter) listing(l listing.Listing) marketapi.Listing {
	return marketapi.Listing{
		ID: l.ID, Kind: string(l.Kind), Status: string(l.Status), Over: l.Status == listing.Closed, Title: l.Title,
		Text: l.Text, Category: l.Category, Tags: l.Tags, Price: l.Price.String(), Quantity: l.Quantity,
		Place: l.Place, Expires: api.OptionalTime(l.Expires), Owner: v.Who(l.Owner), Comments: v.comments[l.ID],
	}
}

func (v format0Presenter) proposal(p proposal.Proposal) decideapi.Proposal {
	out := decideapi.Proposal{
		ID: p.ID, Title: p.Title, Rule: string(p.Rule), Status: string(p.Status), Author: v.Who(p.Author),
		TextID: api.OptionalID(p.Doc), Effects: []decideapi.Effect{}, Opened: time.UnixMilli(p.Opened).UTC(),
		ClosesAt:  api.OptionalTime(p.ClosesAt),
		DecidedBy: api.OptionalID(p.Decided), Electorate: len(p.Voters), Members: len(p.Voters), Committed: true,
		Yes: p.Count.Yes, YesCommitted: p.Count.Yes, YesOfThem: p.Count.Yes, No: p.Count.No, Abstain: p.Count.Abstain,
		Comments: v.comments[p.ID],
	}
	out.Needed, out.Turnout = format0.Thresholds(p)
	// the thresholds are the same in both formats
	out.Result = decideapi.PresentResult(v.Presenter, p.Rule.Method(), p.Result(), p.Result())
	text, err := v.old.Text(p)
	out.Text = text
	if err != nil {
		out.TextUnread = v.Localize(reason.Of(err))
	}
	for i, e := range p.Effects {
		shown := decideapi.PresentEffect(v.Presenter, e)
		if i < len(p.Failed) && !p.Failed[i].Zero() {
			shown.Failed = v.Localize(&p.Failed[i])
		}
		out.Effects = append(out.Effects, shown)
	}
	for _, voter := range p.Voters {
		ballot, voted := v.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: voter})
		if !voted {
			out.Silent = append(out.Silent, v.Who(voter))
		}
		for i, vote := range ballot.Votes {
			replaces := func(next proposal.Vote) bool { return next.Late == vote.Late }
			out.Votes = append(out.Votes, decideapi.Vote{
				ID: vote.ID, Member: v.Who(voter), Option: string(vote.Option), Reason: vote.Reason, Late: vote.Late,
				Time: time.UnixMilli(vote.Time).UTC(), Replaced: slices.ContainsFunc(ballot.Votes[i+1:], replaces),
			})
		}
	}
	return out
}
