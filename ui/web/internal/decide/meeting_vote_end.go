package decide

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// endVotePage previews the end of a vote in the app. At a board's meeting, it also takes the votes cast in the room.
type endVotePage struct {
	decideapi.Proposal
	Answers   []countRow // what a director can vote for, each with the papers that the other officer has counted
	Directors []directorRow
}

// directorRow is a director who has not voted in the app, with what the other officer has recorded.
type directorRow struct {
	Who     api.Who
	Choices []string // one for each seat, or one for a motion; "" if there is none
	Reason  string
}

func showEndOfVote(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	p, err := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if p.Item == nil {
		return kit.Page{}, cmp.Or(err, error(reason.New("room/no-item", p.ID)))
	}
	d := endVotePage{Proposal: p}
	out := kit.Page{Template: "meeting-vote-end", Title: "End the vote in the app", Style: "meeting-vote"}
	if p.Decider != nil && p.Decider.Board != "" && p.Secret == nil {
		d.fillRoom(r)
		out.Title = "Enter the votes"
	}
	out.Data, out.Shown = d, kit.Shown(pr, p.ID)
	return out, nil
}

func (d *endVotePage) fillRoom(r *kit.Request) {
	d.Answers = roomCountPage{Proposal: d.Proposal}.Rows(nil)
	if d.Poll.Opposable {
		d.Answers = append(d.Answers, countRow{Name: "none", Label: string(r.Say("None of these"))})
	}
	recorded, papers := map[record.ID]decideapi.DirectorVote{}, map[string]int{}
	latest := d.Item.VotesWaiting
	if len(latest) == 0 {
		latest = d.Item.VotesRecorded
	}
	for _, vote := range latest {
		if vote.Director == nil {
			papers[d.choicesOf(vote)[0]]++
		} else {
			recorded[vote.Director.ID] = vote
		}
	}
	for i, a := range d.Answers {
		if papers[a.Name] > 0 {
			d.Answers[i].Votes = strconv.Itoa(papers[a.Name])
		}
	}
	directors := slices.Clone(d.Silent)
	for _, vote := range d.Item.VotesRecorded {
		if vote.Director != nil && !slices.Contains(directors, *vote.Director) {
			directors = append(directors, *vote.Director)
		}
	}
	for _, who := range directors {
		row := directorRow{Who: who, Choices: make([]string, max(1, d.Poll.Seats))}
		if vote, ok := recorded[who.ID]; ok {
			copy(row.Choices, d.choicesOf(vote))
			row.Reason = vote.Reason
		}
		d.Directors = append(d.Directors, row)
	}
}

// choicesOf returns the names of a vote's marks among [endVotePage.Answers].
func (d endVotePage) choicesOf(vote decideapi.DirectorVote) (names []string) {
	switch {
	case len(vote.Marks) == 0:
		return []string{"none"}
	case d.Poll.Motion:
		return []string{d.Poll.Answers[vote.Marks[0]].Name}
	}
	for _, mark := range vote.Marks {
		names = append(names, "#"+strconv.Itoa(mark+1))
	}
	return names
}

// OnPaper reports whether the other officer has counted papers.
func (d endVotePage) OnPaper() bool {
	return slices.ContainsFunc(d.Answers, func(a countRow) bool { return a.Votes != "" })
}

// endVote signs the votes in the form. With do=confirm, it signs those of the other officer.
func endVote(r *kit.Request) (string, error) {
	cmd, err := kit.DecodeForm[decide.ConcludeItem](r, "proposal")
	if err != nil {
		return "", err
	}
	cmd.Room = &decide.BoardVotes{Confirm: r.Typed("confirm"), CastingVote: r.Typed("casting")}
	if r.Typed("do") != "confirm" {
		cmd.Room.Votes, cmd.Room.Papers = []decide.DirectorVote{}, postedPairs(r, "total-")
		for _, f := range r.FilledFields("vote-") {
			director, _, _ := strings.Cut(f.Name, ".") // the fields for further seats are numbered
			i := slices.IndexFunc(cmd.Room.Votes, func(o decide.DirectorVote) bool { return o.Director == director })
			if i < 0 {
				vote := decide.DirectorVote{Director: director, Reason: r.Typed("reason-" + director)}
				i, cmd.Room.Votes = len(cmd.Room.Votes), append(cmd.Room.Votes, vote)
			}
			cmd.Room.Votes[i].Choices = append(cmd.Room.Votes[i].Choices, f.Value)
		}
	}
	_, err = r.Do(cmd)
	return "/items/" + cmd.Proposal, err
}
