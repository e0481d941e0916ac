package decide

import (
	"cmp"
	"slices"
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// endVotePage previews the end of a vote in the app. At a board's meeting, it also takes the votes cast in the room.
type endVotePage struct {
	api.Proposal
	Answers   []countRow // what a director can vote for, each with the papers that the other officer has counted
	Directors []directorRow
}

// directorRow is a director who has not voted in the app, with what the other officer has recorded.
type directorRow struct {
	Who            api.Who
	Choice, Reason string
}

func showEndOfVote(v *api.View, r *kit.Visit) (kit.Page, error) {
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if p.Item == nil {
		return kit.Page{}, cmp.Or(err, error(reason.New("room/no-item", p.ID)))
	}
	d := endVotePage{Proposal: p}
	if p.Decider != nil && p.Decider.Board != "" && p.Secret == nil {
		d.fillRoom(r)
	}
	return kit.Page{
		Template: "meeting-vote-end", Title: "End the vote in the app", Data: d, Style: "meeting-vote",
		Shown: kit.Shown(v, p.ID),
	}, nil
}

func (d *endVotePage) fillRoom(r *kit.Visit) {
	d.Answers = roomCountPage{Proposal: d.Proposal}.Rows(nil)
	if d.Poll.Opposable {
		d.Answers = append(d.Answers, countRow{Name: "none", Label: string(r.Say("None of these"))})
	}
	recorded, papers := map[record.ID]api.DirectorVote{}, map[string]int{}
	for _, vote := range slices.Concat(d.Item.VotesRecorded, d.Item.VotesWaiting) {
		if vote.Director == nil {
			papers[d.choiceOf(vote)]++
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
		row := directorRow{Who: who}
		if vote, ok := recorded[who.ID]; ok {
			row.Choice, row.Reason = d.choiceOf(vote), vote.Reason
		}
		d.Directors = append(d.Directors, row)
	}
}

// choiceOf returns the name of a vote's first mark among [endVotePage.Answers].
func (d endVotePage) choiceOf(vote api.DirectorVote) string {
	switch {
	case len(vote.Marks) == 0:
		return "none"
	case d.Poll.Motion:
		return d.Poll.Answers[vote.Marks[0]].Name
	}
	return "#" + strconv.Itoa(vote.Marks[0]+1)
}

// OnPaper reports whether the other officer has counted papers.
func (d endVotePage) OnPaper() bool {
	return slices.ContainsFunc(d.Answers, func(a countRow) bool { return a.Votes != "" })
}

// endVote signs the votes in the form. With do=confirm, it signs those of the other officer.
func endVote(v *kit.Visit) (string, error) {
	w, err := kit.DecodeForm[wish.ConcludeItem](v, "proposal")
	if err != nil {
		return "", err
	}
	w.Room = &wish.BoardVotes{Confirm: v.Typed("confirm")}
	if v.Typed("do") != "confirm" {
		w.Room.Votes, w.Room.Papers = []wish.DirectorVote{}, postedPairs(v, "total-")
		for _, f := range v.FilledFields("vote-") {
			w.Room.Votes = append(w.Room.Votes, wish.DirectorVote{
				Director: f.Name, Choices: []string{f.Value}, Reason: v.Typed("reason-" + f.Name),
			})
		}
	}
	_, err = v.Do(w)
	return "/items/" + w.Proposal, err
}
