package input

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/parse"
	"coop/node/format/blt"
)

// Figures are the first round of a vote in a room. The fields are those of decide.SignCount.
type Figures struct {
	Totals                       []string
	BLT, Papers                  string
	OnPaper                      bool
	Voters, None, Blank, Spoiled uint32
}

// Count returns the votes that the figures state.
func (b BallotReader) Count(f Figures) (body proposal.CountBody, err error) {
	body = proposal.CountBody{
		Poll: b.Poll.ID, Revision: b.Poll.Revision, OnPaper: f.OnPaper || f.Blank|f.Spoiled > 0, Voters: f.Voters,
		None: f.None, Blank: f.Blank, Spoiled: f.Spoiled,
	}
	var votes []tally.Vote
	switch ranked := b.Poll.Type.Shape() == tally.Ranks; {
	case ranked && f.BLT+f.Papers == "" && len(f.Totals) == 0 && f.None > 0: // every paper was for none
		votes, body.None = []tally.Vote{{Copies: int(f.None)}}, 0
	case ranked != (f.BLT+f.Papers != ""), ranked == (len(f.Totals) > 0 || (!ranked && f.None > 0)),
		f.BLT != "" && f.Papers != "", (b.Poll.Type == tally.TypeApprove) != (f.Voters > 0):
		return body, reason.New("room/count-form")
	case !ranked:
		body.Totals, err = b.Totals(f.Totals)
		return body, err
	case f.BLT != "":
		var blank int64
		votes, blank, err = b.papersInFile(f.BLT)
		body.Blank = uint32(min(int64(body.Blank)+blank, 1<<31))
	default:
		votes, err = b.typedPapers(f.Papers)
	}
	// Sorting hides the order of the papers, and lets two scrutineers reach the same body independently.
	slices.SortFunc(votes, func(x, y tally.Vote) int { return slices.Compare(x.Marks, y.Marks) })
	for i, v := range votes {
		if i == 0 || !slices.Equal(v.Marks, votes[i-1].Marks) {
			body.Ranked = append(body.Ranked, proposal.RankedPaper{Marks: NarrowMarks(v.Marks)})
		}
		copies := &body.Ranked[len(body.Ranked)-1].Copies
		*copies = uint32(min(int64(*copies)+int64(v.Copies), 1<<31))
	}
	body.OnPaper = true
	return body, err
}

// Totals reads NAME=N for the answers of a motion, or else for the options.
func (b BallotReader) Totals(typed []string) ([]uint32, error) {
	totals, seen := make([]uint32, cmp.Or(len(b.Names), len(b.Poll.Type.Answers()))), map[int]bool{}
	for _, one := range typed {
		at := strings.LastIndex(one, "=")
		n, ok := parse.Int[int32](one[at+1:])
		if at < 0 || !ok || n < 0 {
			return nil, reason.New("room/total", one[at+1:])
		}
		var err error
		marks := []int{0}
		if len(b.Names) == 0 {
			marks, err = b.answer([]string{one[:at]})
		} else {
			marks[0], err = b.option(one[:at])
		}
		if err != nil {
			return nil, err
		} else if seen[marks[0]] {
			return nil, reason.New("choice/twice", one[:at])
		}
		totals[marks[0]], seen[marks[0]] = uint32(n), true
	}
	return totals, nil
}

func (b BallotReader) typedPapers(lines string) (all []tally.Vote, err error) {
	for i, line := range strings.Split(lines, "\n") {
		numbers := strings.Fields(strings.ReplaceAll(line, ",", " "))
		if len(numbers) == 0 {
			continue
		}
		marks, err := b.Marks(numbers)
		if err != nil {
			return nil, reason.New("room/paper", i+1, err)
		}
		all = append(all, tally.Vote{Marks: marks, Copies: 1})
	}
	return all, nil
}

// papersInFile reads a BLT file, whose candidates are matched by name. It counts the blank papers apart.
func (b BallotReader) papersInFile(text string) (all []tally.Vote, blank int64, err error) {
	file, err := blt.Parse(text)
	if err == nil {
		_, _, err = file.Contest(b.Poll.Type)
	}
	if err != nil {
		return nil, 0, err
	}
	for _, ballot := range file.Ballots {
		var choices []string
		for rank, equals := range ballot.Ranks {
			for _, candidate := range equals {
				choice := file.Candidates[candidate].Name
				if b.Poll.Type == tally.TypeRank {
					choice += "=" + strconv.Itoa(rank+1)
				}
				choices = append(choices, choice)
			}
		}
		marks, err := b.Marks(choices)
		if err != nil {
			return nil, 0, reason.New("room/paper", ballot.Line, err)
		}
		if len(choices) == 0 {
			blank += int64(ballot.Copies)
		} else if ballot.Copies > 0 {
			all = append(all, tally.Vote{Marks: marks, Copies: ballot.Copies})
		}
	}
	return all, blank, nil
}

// maxBoardPapers is more than any board has seats.
const maxBoardPapers = 100

// BoardPapers reads CHOICE=N as that many votes without a name. They are sorted, so that both officers sign the same.
func (b BallotReader) BoardPapers(totals []string) (all []proposal.NamedVote, err error) {
	for _, typed := range totals {
		at := strings.LastIndex(typed, "=")
		n, ok := parse.Int[int](typed[at+1:])
		if at < 0 || !ok || n < 0 {
			return nil, reason.New("room/total", typed[at+1:])
		}
		marks, err := b.Marks([]string{typed[:at]})
		if err != nil {
			return nil, err
		} else if n > maxBoardPapers-len(all) {
			return nil, reason.New("room/cast", n, maxBoardPapers)
		}
		all = append(all, slices.Repeat([]proposal.NamedVote{{Marks: NarrowMarks(marks)}}, n)...)
	}
	slices.SortFunc(all, func(x, y proposal.NamedVote) int { return slices.Compare(x.Marks, y.Marks) })
	return all, nil
}
