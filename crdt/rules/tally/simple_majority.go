package tally

import "coop/crdt/reason"

// SimpleMajority returns the method that passes a motion if the quorum is met
// and there are more yes than no votes. Abstentions count towards the quorum.
func SimpleMajority() Method {
	return Method{
		Name:       "simple-majority",
		Shape:      One,
		UsesQuorum: true,
		Summary:    reason.New("tally/simple-majority"),
		count: func(p Poll) Result {
			return motion{turnout: Turnout(p.Quorum, p.Electorate), beatsNo: true}.count(p)
		},
	}
}

// Turnout returns how many people of an electorate of n must vote to meet a
// quorum given in percent. It rounds up.
func Turnout(quorum int64, n int) int { return (int(quorum)*n + 99) / 100 }
