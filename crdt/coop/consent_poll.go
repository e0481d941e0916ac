package coop

import (
	"slices"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	counting "coop/crdt/rules/tally"
)

// questionTerms returns a term for the text of a poll, and one for each of its effects. An amendment can change only
// an effect's amount.
func (a *Acts) questionTerms(id record.ID) []consent.Term {
	p, ok := a.Proposals.Proposals.Get(id)
	if !ok {
		return nil
	}
	terms := []consent.Term{consent.NewTerm(id, reason.Amount{}, p.Title, p.Doc, p.Version)}
	for _, e := range p.Effects {
		terms = append(terms, consent.NewTerm(id, e.AmendableAmount(), a.dividendWeights(p, e)))
	}
	return terms
}

// pollTerms is like questionTerms, followed by a term for each option.
func (a *Acts) pollTerms(id record.ID) []consent.Term {
	p, _ := a.Proposals.Proposals.Get(id)
	terms := a.questionTerms(id)
	for _, c := range a.Proposals.PollOf(id).Choices {
		terms = append(terms, consent.NewTerm(id, reason.Amount{}, c, a.dividendWeights(p, c.Effects...)))
	}
	return terms
}

// revisionTerms is like pollTerms, with the text of an earlier revision. A board's item can return to that text.
func (a *Acts) revisionTerms(id record.ID, revision uint32) []consent.Term {
	p, _ := a.Proposals.Proposals.Get(id)
	terms := a.pollTerms(id)
	for i, earlier := range a.Proposals.PollOf(id).Revisions {
		if uint32(i+1) == revision {
			terms[0] = consent.NewTerm(id, reason.Amount{}, p.Title, earlier.Doc, earlier.Version)
		}
	}
	return terms
}

// dividendWeights returns the people among whom the dividends in effects of p are divided, each with their weight.
// It includes former members, so that a departure voids no vote.
func (a *Acts) dividendWeights(p proposal.Proposal, effects ...proposal.Effect) (weights []any) {
	env := a.BooksEnv()
	env.Opened = p.Since
	for _, e := range effects {
		if e.Kind != proposal.EffectDividend {
			continue
		}
		b := proposal.BodyOf[period.DividendBody](e)
		for id := range a.People.Members.All() {
			for n := b.From; n <= min(b.To, a.Books.Closed()); n++ {
				if weight := env.WeightIn(b, n, id); weight != 0 {
					weights = append(weights, id, weight)
				}
			}
		}
	}
	return weights
}

func isDividend(e proposal.Effect) bool { return e.Kind == proposal.EffectDividend }

// bindableVote turns a vote on a dividend into a ballot, which has room for terms. The record that opened any other
// motion fixes what a vote on its first revision means.
func (a *Acts) bindableVote(body []byte) (string, []byte) {
	var b proposal.CastBody
	_ = record.Unmarshal(body, &b) // the rule rejects a malformed one
	p, _ := a.Proposals.Proposals.Get(b.Proposal)
	if b.Option != proposal.Yes || !slices.ContainsFunc(p.Effects, isDividend) {
		return proposal.KindCast, body
	}
	ballot := proposal.BallotBody{Poll: p.ID, Revision: 1, Marks: []uint16{counting.MarkYes}, Reason: b.Reason}
	return proposal.KindBallot, record.MarshalFields(ballot)
}

func ballotTerms(a *Acts, b proposal.BallotBody) []consent.Term { return a.pollTerms(b.Poll) }

func proxyBallotTerms(a *Acts, b proposal.ProxyBallotBody) []consent.Term { return a.pollTerms(b.Poll) }

// countTerms leaves out what a declared result contains itself.
func countTerms(a *Acts, b proposal.CountBody) []consent.Term {
	p, _ := a.Proposals.Proposals.Get(b.Poll)
	if poll := a.Proposals.PollOf(b.Poll); poll.Declared.Applies {
		weights := a.dividendWeights(p, proposal.AllEffects(p.Effects, poll.Choices)...)
		return []consent.Term{consent.NewTerm(b.Poll, reason.Amount{}, weights)}
	}
	return a.pollTerms(b.Poll)
}

func concludeTerms(a *Acts, b proposal.ConclusionBody) []consent.Term {
	if len(b.Votes) > 0 {
		return a.pollTerms(b.Poll)
	}
	return a.questionTerms(b.Poll)
}

func supportTerms(a *Acts, b proposal.SupportBody) []consent.Term { return a.questionTerms(b.Poll) }

// pollChange is the difference between a poll and what a signer saw of it.
type pollChange struct {
	poll     proposal.Poll
	question error // why its text or effects differ, or nil
	options  []int // the present index of each option that was shown, or -1 if the poll lacks it
}

func (a *Acts) comparePoll(id record.ID, shown, present []consent.Term) pollChange {
	c := pollChange{poll: a.Proposals.PollOf(id)}
	n := len(present) - len(c.poll.Choices)
	c.question = consent.Compare(shown[:min(n, len(shown))], present[:n])
	if len(shown) > n {
		for _, option := range shown[n:] {
			c.options = append(c.options, slices.IndexFunc(present[n:], option.Same))
		}
	}
	return c
}

// numbersOptions reports whether a ballot of the type has a number for each option, and not a list of options.
func numbersOptions(t counting.Type) bool {
	return t.Shape() == counting.Numbers || t == counting.TypeRank
}

// opposes reports whether marks vote against a motion, or for none of the options.
func opposes(poll proposal.Poll, marks []uint16) bool {
	if len(poll.Choices) > 0 {
		return len(marks) == 0
	}
	return len(marks) == 1 && poll.Type.Stance([]int{int(marks[0])}).Opposes()
}

// moveNumbers gives each present option the number that it had among those shown, or 0.
func moveNumbers[N any](c pollChange, numbers []N) []N {
	if len(numbers) != len(c.options) {
		return nil // which no rule accepts
	}
	moved := make([]N, len(c.poll.Choices))
	for i, at := range c.options {
		if at >= 0 {
			moved[at] = numbers[i]
		}
	}
	return moved
}

// moveMarks returns the marks for the same options in the present poll.
func (c pollChange) moveMarks(marks []uint16) (moved []uint16) {
	switch {
	case len(c.poll.Choices) == 0:
		return marks
	case numbersOptions(c.poll.Type):
		return moveNumbers(c, marks)
	}
	for _, mark := range marks {
		if int(mark) >= len(c.options) {
			return []uint16{uint16(len(c.poll.Choices))} // which no rule accepts
		} else if at := c.options[mark]; at >= 0 {
			moved = append(moved, uint16(at))
		}
	}
	if c.poll.Type.Shape() == counting.Many {
		slices.Sort(moved)
	}
	return moved
}

// adaptBallot moves a ballot's marks. A changed question voids support, but never opposition.
func (c pollChange) adaptBallot(marks *[]uint16) error {
	if c.question != nil && !opposes(c.poll, *marks) {
		return c.question
	}
	moved := c.moveMarks(*marks)
	if len(moved) == 0 && len(*marks) > 0 && c.poll.Conduct.Opposable { // that would oppose the other candidates
		return reason.New(consent.OtherTerms, c.poll.ID)
	}
	*marks = moved
	return nil
}

// unseen returns the candidates who were not shown, if the poll's rule asks for them.
func (c pollChange) unseen() (options []uint16) {
	for option := range c.poll.Choices {
		if c.poll.Declared.Applies && !slices.Contains(c.options, option) {
			options = append(options, uint16(option))
		}
	}
	return options
}

func resolveBallot(a *Acts, b *proposal.BallotBody, shown, present []consent.Term) error {
	c := a.comparePoll(b.Poll, shown, present)
	if c.poll.Type.Motion() && b.Revision < c.poll.Revision {
		if c.poll.Board.Applies && b.Revision > 1 { // it may count again, and two amendments can claim one number
			return a.comparePoll(b.Poll, shown, a.revisionTerms(b.Poll, b.Revision)).adaptBallot(&b.Marks)
		}
		return nil // the rule stores it, and lets support lapse
	}
	b.Revision = min(b.Revision, c.poll.Revision)
	b.Unseen = c.unseen()
	return c.adaptBallot(&b.Marks)
}

func resolveProxyBallot(a *Acts, b *proposal.ProxyBallotBody, shown, present []consent.Term) error {
	c := a.comparePoll(b.Poll, shown, present)
	b.Revision = c.poll.Revision
	b.Unseen = c.unseen()
	return c.adaptBallot(&b.Marks)
}

// resolveConclusion keeps a board's votes valid despite amendments and nominations that its officers had not seen.
func resolveConclusion(a *Acts, b *proposal.ConclusionBody, shown, present []consent.Term) error {
	if !a.Proposals.PollOf(b.Poll).Board.Applies {
		return consent.Compare(shown, present)
	}
	c := a.comparePoll(b.Poll, shown, a.revisionTerms(b.Poll, b.Revision))
	if slices.Contains(c.options, -1) {
		return reason.New(consent.OtherTerms, b.Poll)
	}
	for i, vote := range b.Votes {
		b.Votes[i].Marks = c.moveMarks(vote.Marks)
	}
	return c.question
}

// resolveCount gives no votes to a candidate of whom the room had not heard. The options that it had must all remain,
// and in their order, on which a run-off relies. A lot relies on their very indexes.
func resolveCount(a *Acts, b *proposal.CountBody, shown, present []consent.Term) error {
	if a.Proposals.PollOf(b.Poll).Declared.Applies {
		return consent.Compare(shown, present)
	}
	c := a.comparePoll(b.Poll, shown, present)
	moved := false
	for was, is := range c.options {
		moved = moved || was != is
	}
	switch {
	case c.question != nil:
		return c.question
	case b.Lot != 0 && moved:
		return reason.New(consent.OtherTerms, b.Poll)
	case slices.Contains(c.options, -1) || (len(b.RunOff) > 0 && !slices.IsSorted(c.options)):
		return reason.New(consent.OtherTerms, b.Poll)
	case len(c.poll.Choices) > 0 && len(b.Totals) > 0:
		b.Totals = moveNumbers(c, b.Totals)
	}
	for i, paper := range b.Ranked {
		b.Ranked[i].Marks = c.moveMarks(paper.Marks)
	}
	return nil
}
