package web

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

// decisionsD is a page of what is decided, or was.
type decisionsD struct {
	Which   string         // status that was asked for; "": all in short
	Missing []api.Proposal // open, and waiting for this person's vote
	Open    []api.Proposal // the others
	Past    []api.Proposal
	Drafts  []api.Draft
	More    string // the address of the next page; "": this is the last
	Quorum  string
}

const (
	decisionsPage = 40 // of one state on a page
	pastMost      = 8  // decisions of the last time, beside what is open
)

func decisions(v *api.View, r *visit) (shown, error) {
	q := r.URL.Query()
	d := decisionsD{Which: q.Get("which"), Quorum: quorum(v)}
	out := shown{file: "decisions", title: "Decisions", live: "decisions heard"}
	var err error
	if d.Which == "" {
		err = d.short(v)
		out.data = d
		return out, err
	}
	page, err := api.ProposalsR.Answer(v, api.ProposalsQ{Status: d.Which, About: q.Get("about"),
		Page: api.Page{After: q.Get("after"), Limit: decisionsPage}})
	if d.put(page.Proposals); page.Next != "" {
		q.Set("after", page.Next)
		d.More = "/decisions?" + q.Encode()
	}
	out.data = d
	return out, err
}

// Statuses returns the statuses that have a tab.
func (decisionsD) Statuses() []string { return []string{"open", "passed", "rejected", "withdrawn"} }

// short fills the page that has something of everything.
func (d *decisionsD) short(v *api.View) error {
	for _, ask := range []api.ProposalsQ{
		{Status: "open", Page: api.Page{Limit: decisionsPage}},
		{Status: "passed", Page: api.Page{Limit: pastMost}},
		{Status: "rejected", Page: api.Page{Limit: pastMost}},
	} {
		all, err := api.ProposalsR.Answer(v, ask)
		if err != nil {
			return err
		}
		if d.put(all.Proposals); ask.Status == "open" && all.Next != "" {
			d.More = "/decisions?which=open&after=" + all.Next
		}
	}
	slices.SortStableFunc(d.Past, func(a, b api.Proposal) int { return decidedAt(b).Compare(decidedAt(a)) })
	d.Past = d.Past[:min(len(d.Past), pastMost)]
	drafts, err := api.DraftsR.Answer(v, api.DraftsQ{})
	d.Drafts = drafts.Drafts
	return err
}

// put sorts proposals into the parts of the page.
func (d *decisionsD) put(all []api.Proposal) {
	for _, p := range all {
		switch {
		case p.Status != "open":
			d.Past = append(d.Past, p)
		case p.Mine != nil && p.Mine.Asked:
			d.Missing = append(d.Missing, p)
		default:
			d.Open = append(d.Open, p)
		}
	}
}

func decidedAt(p api.Proposal) time.Time {
	if p.Decided == nil {
		return p.Opened
	}
	return *p.Decided
}

// decisionD is one proposal, with its votes as people look for them.
type decisionD struct {
	api.Proposal
	Sides  []side
	Late   []api.Vote
	Former []api.Vote // that their authors replaced
	Since  []excerpt  // what was written into the text since it was opened
	Known  api.RecordA
	Quorum string
}

// A text within these limits is shown above the ballot. A longer one follows it, so that the ballot stays in view.
const maxLeadRunes, maxLeadLines = 240, 4

// HasLongText reports whether the text is shown below the ballot.
func (d decisionD) HasLongText() bool {
	return utf8.RuneCountInString(d.Text) > maxLeadRunes || strings.Count(d.Text, "\n") >= maxLeadLines
}

// side is who voted alike.
type side struct {
	Option string
	Votes  []api.Vote // with a reason, or not final yet
	Quiet  []api.Vote // the others
}

// Len is how many they are.
func (s side) Len() int { return len(s.Votes) + len(s.Quiet) }

func decision(v *api.View, r *visit) (shown, error) {
	id := api.IDQ{ID: r.PathValue("id")}
	p, err := api.ProposalR.Answer(v, id)
	if err != nil {
		return shown{}, err
	}
	d := decisionD{Proposal: p, Quorum: quorum(v)}
	d.sort()
	if now, err := api.DraftR.Answer(v, id); err == nil && p.TextUnread == nil {
		d.Since = compareTexts(p.Text, now.Text)
	}
	d.Known, err = api.RecordR.Answer(v, api.IDQ{ID: p.ID.String()})
	return shown{file: "decision", title: "{0}", of: p.DisplayTitle, data: d,
		live: "state effects tally ended votes comments known"}, err
}

// sort puts votes that are alike together, by name, and apart what does not count.
func (d *decisionD) sort() {
	byName := words.Order()
	slices.SortStableFunc(d.Votes, func(a, b api.Vote) int { return byName(a.Member.Name, b.Member.Name) })
	slices.SortStableFunc(d.Silent, func(a, b api.Who) int { return byName(a.Name, b.Name) })
	for _, o := range d.Result.Options {
		d.Sides = append(d.Sides, side{Option: o.Name})
	}
	for _, vote := range d.Votes {
		at := &d.Sides[slices.IndexFunc(d.Sides, func(s side) bool { return s.Option == vote.Option })]
		switch {
		case vote.Late:
			d.Late = append(d.Late, vote)
		case vote.Replaced:
			d.Former = append(d.Former, vote)
		case vote.Reason == "" && vote.Waits == nil:
			at.Quiet = append(at.Quiet, vote)
		default:
			at.Votes = append(at.Votes, vote)
		}
	}
	slices.SortStableFunc(d.Late, func(a, b api.Vote) int { return a.Time.Compare(b.Time) })
}

func vote(v *visit) (string, error) {
	_, err := v.do(wish.Vote{Proposal: v.PathValue("id"), Option: v.typed("option"), Reason: v.typed("reason")})
	return "#tally", err
}

func withdraw(v *visit) (string, error) {
	_, err := v.do(wish.WithdrawProposal{Proposal: v.PathValue("id")})
	return "", err
}

func closeDecision(v *visit) (string, error) {
	_, err := v.do(wish.CloseProposal{Proposal: v.PathValue("id")})
	return "", err
}

// proof is a file with which anybody can count a decision again.
func proof(v *api.View, r *visit) (shown, error) {
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return shown{}, err
	}
	e, err := api.EvidenceR.Answer(v, api.EvidenceQ{Decision: p.ID.String()})
	return shown{save: &saved{"decision-" + p.ID.Short() + ".evidence", e.Evidence}}, err
}

// rule says what a proposal takes to pass.
func (voice) rule(r api.Result) string { return r.Summary.Text }
