package decideapi

import (
	"encoding/hex"
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/rules/tally"
	"coop/node/format/blt"
	"coop/node/format/charset"
	"coop/ui/words"
)

// MaxRecountBytes is the size of the largest file that [RecountFile] counts.
const MaxRecountBytes = 16 << 20

// Recount is the result of counting a BLT file. Candidates are numbered from 1, as in the file.
type Recount struct {
	Title      string   `json:"title"`
	Seats      int      `json:"seats"`
	Candidates []string `json:"candidates"` // the names
	Withdrawn  []int    `json:"withdrawn"`
	Ballots    int      `json:"ballots"` // how many ballots rank anyone
	Blank      int      `json:"blank"`   // how many rank no one
	Elected    []int    `json:"elected"` // in order of election
	Sentence   string   `json:"sentence"`
	CountDetails
}

// CountDetails shows how an election or a ranked poll was counted. Options are numbered from 1.
type CountDetails struct {
	Quota     string       `json:"quota,omitempty"` // a whole number of votes; only in an election
	Stages    []CountStage `json:"stages"`
	Pairwise  [][]int      `json:"pairwise,omitempty"`  // how many voters prefer the row's option to the column's
	Strengths [][]int      `json:"strengths,omitempty"` // the strongest path from the row's option to the column's
	Seed      string       `json:"seed,omitempty"`      // in hexadecimal
	Lots      []CountLot   `json:"lots"`
}

// CountStage is one stage of an election, or one place in the ranking of a ranked poll.
type CountStage struct {
	Stage  int    `json:"stage"`  // from 1
	Action string `json:"action"` // first-preferences, surplus or exclusion; unbeaten in a ranked poll

	From            int      `json:"from,omitempty"`  // the candidate whose ballots were transferred
	ByLot           bool     `json:"byLot,omitempty"` // whether a lot chose that candidate
	Votes           []string `json:"votes,omitempty"` // each candidate's total, with five decimals
	NonTransferable string   `json:"nonTransferable,omitempty"`

	Unbeaten []int `json:"unbeaten,omitempty"` // the options that none of the remaining options beats
	Elected  []int `json:"elected"`

	// whether the excluded candidate was tied for the fewest votes, and had fewer at an earlier stage
	ByEarlierStage bool `json:"by_earlier_stage,omitempty"`
}

// CountLot is one drawing of lots among options.
type CountLot struct {
	Stage   int      `json:"stage,omitempty"` // the election's stage that it led to
	Options []int    `json:"options"`         // in ascending order of hash, so the winner comes first
	Hashes  []string `json:"hashes"`          // of each of those options, in hexadecimal
}

// RecountFile counts a BLT file as a poll of type [tally.TypeElect] or [tally.TypeRank]. The encoding is for a file
// that is not UTF-8. A nil seed stands for [blt.File.SeedForLots].
func RecountFile(data []byte, encoding string, t tally.Type, seed *tally.Seed, speaker words.Speaker) (Recount, error) {
	file, err := readBLT(data, encoding)
	if err != nil {
		return Recount{}, err
	}
	contest, votes, err := file.Contest(t)
	if err != nil {
		return Recount{}, err
	}
	contest.Seed = seed
	if seed == nil {
		contest.Seed = new(file.SeedForLots())
	}
	outcome := contest.Count(votes)
	r := Recount{
		Title: file.Title, Seats: file.Seats, Withdrawn: []int{}, Ballots: outcome.Cast, Blank: outcome.Invalid,
		Elected: numberOptions(outcome.Winners), Sentence: speaker.Text(*contest.Explain(outcome)),
		CountDetails: countDetailsOf(outcome, contest.Seed),
	}
	for i, c := range file.Candidates {
		r.Candidates = append(r.Candidates, c.Name)
		if c.Withdrawn {
			r.Withdrawn = append(r.Withdrawn, i+1)
		}
	}
	return r, nil
}

// readBLT decodes and parses a file.
func readBLT(data []byte, encoding string) (blt.File, error) {
	if len(data) > MaxRecountBytes {
		return blt.File{}, reason.New("blt/too-large", MaxRecountBytes>>20)
	}
	text, err := charset.Text(data, encoding)
	if err != nil {
		return blt.File{}, err
	}
	return blt.Parse(text)
}

// countDetailsOf converts an outcome. The seed is nil if it is not known.
func countDetailsOf(o tally.Outcome, seed *tally.Seed) CountDetails {
	d := CountDetails{Stages: []CountStage{}, Lots: []CountLot{}, Pairwise: o.Pairwise, Strengths: o.Strengths}
	if o.Quota > 0 {
		d.Quota = strconv.FormatInt(int64(o.Quota/tally.OneVote), 10)
	}
	if seed != nil {
		d.Seed = hex.EncodeToString(seed[:])
	}
	for i, s := range o.Stages {
		stage := CountStage{
			Stage: i + 1, Action: string(s.Action), From: s.From + 1, ByLot: s.ByLot,
			NonTransferable: s.NonTransferable.String(), Elected: numberOptions(s.Elected),
		}
		if s.Action == tally.Exclusion && !s.ByLot && i > 0 {
			before := o.Stages[i-1].Votes // those who are out have none
			for other, votes := range before {
				stage.ByEarlierStage = stage.ByEarlierStage || (other != s.From && votes > 0 && votes == before[s.From])
			}
		}
		for _, v := range s.Votes {
			stage.Votes = append(stage.Votes, v.String())
		}
		d.Stages = append(d.Stages, stage)
	}
	if o.Pairwise != nil {
		d.Stages = rankingStages(o)
	}
	for _, l := range o.Lots {
		lot := CountLot{Stage: l.Stage}
		for _, t := range l.Tickets {
			lot.Options, lot.Hashes = append(lot.Options, t.Option+1), append(lot.Hashes, hex.EncodeToString(t.Hash[:]))
		}
		d.Lots = append(d.Lots, lot)
	}
	return d
}

// rankingStages returns one stage for each place in the ranking of a ranked poll.
func rankingStages(o tally.Outcome) []CountStage {
	stages, winners := []CountStage{}, o.Winners
	for i, equals := range o.Ranking {
		elected := winners[:min(len(equals), len(winners))]
		winners = winners[len(elected):]
		stages = append(stages, CountStage{
			Stage: i + 1, Action: "unbeaten", Unbeaten: numberOptions(equals), Elected: numberOptions(elected),
		})
	}
	return stages
}

// numberOptions converts indexes of options to numbers from 1. The result is never nil.
func numberOptions(indexes []int) []int {
	numbers := make([]int, len(indexes))
	for i, index := range indexes {
		numbers[i] = index + 1
	}
	return numbers
}
