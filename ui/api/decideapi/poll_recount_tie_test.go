package decideapi

import (
	"testing"

	"coop/crdt/rules/tally"
)

func TestStageSaysThatEarlierVotesBrokeATie(t *testing.T) {
	stages := countDetailsOf(tally.Outcome{Stages: []tally.Stage{
		{From: -1, Votes: []tally.Votes{9, 7, 2}},
		{Action: tally.Exclusion, From: 2, Votes: []tally.Votes{9, 9, 0}},
		{Action: tally.Exclusion, From: 1, Votes: []tally.Votes{18, 0, 0}},
	}}, nil).Stages
	if stages[1].ByEarlierStage || !stages[2].ByEarlierStage {
		t.Errorf("got %+v, want a tie at the last stage alone", stages)
	}
}
