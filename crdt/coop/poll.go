package coop

import (
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// countWeight is the extra weight of an act that may visit every ballot of a poll.
const countWeight = 16

// maxDuePollCloses bounds the [proposal.KindClosePoll] records that are due at once.
const maxDuePollCloses = 16

// pollRules is the [subject] for polls.
type pollRules struct{ noRules }

func (pollRules) kinds() map[string]kind {
	apply := (*step).applyProposal
	return map[string]kind{
		proposal.KindPoll:      {act: apply, body: proposal.PollBody{}},
		proposal.KindBallot:    {act: apply, body: proposal.BallotBody{}},
		proposal.KindClosePoll: {act: apply, body: proposal.ClosePollBody{}, weight: countWeight, automatic: true},
		proposal.KindReveal:    {act: apply, body: proposal.RevealBody{}, weight: countWeight, automatic: true},
		proposal.KindAmend:     {act: apply, body: proposal.AmendBody{}, weight: countWeight},
		proposal.KindRefuse:    {act: apply, body: proposal.RefuseBody{}},
		proposal.KindProxy:     {act: apply, body: proposal.ProxyBody{}},
	}
}

func (pollRules) schemas() []document.Schema { return []document.Schema{proposal.AmendmentSchema()} }

// superseded lists what happens to honest members whose records cross an amendment or a close.
func (pollRules) superseded() []string {
	return []string{"vote/superseded", "amend/closing", "amend/revision", "amend/accepted", "poll/no-nonce-due"}
}

func (pollRules) depart(s *step, who record.ID) { s.Proposals.Depart(who) }

// managedPollRules is the [subject] for changes to open polls, and for templates.
type managedPollRules struct{ noRules }

func (managedPollRules) kinds() map[string]kind {
	apply := (*step).applyProposal
	return map[string]kind{
		proposal.KindExtend:       {act: apply, body: proposal.ExtendBody{}, weight: countWeight},
		proposal.KindWithdrawPoll: {act: apply, body: proposal.WithdrawBody{}},
		proposal.KindSecond:       {act: apply, body: proposal.SecondBody{}, weight: countWeight},
		proposal.KindAddOption:    {act: apply, body: proposal.OptionBody{}},
		proposal.KindRemind:       {act: apply, body: proposal.RemindBody{}},
	}
}

func (managedPollRules) schemas() []document.Schema {
	return []document.Schema{proposal.TemplateSchema()}
}

func (managedPollRules) superseded() []string { return []string{"manage/no-request", "vote/in-room"} }

// DueWithKey is [Coop.Due] for the device that has key. It adds the closes that commit to a nonce,
// which only the key can derive.
func (c *Coop) DueWithKey(key *record.Private, now time.Time) (due []Automatic, next time.Time) {
	device := key.Public()
	due, next = c.Due(device, now)
	if !c.hasDeadlines(device) || !c.People().Has(member.Polls) {
		return due, next
	}
	c.findDue(func() {
		closesAlone := func(p proposal.Poll) bool { return !p.ClosesInBatch() }
		polls, at := c.dueCloses(device, now, maxDuePollCloses, closesAlone)
		for _, poll := range polls {
			kind, body := poll.CloseRecord(key)
			due = append(due, Automatic{kind, body})
		}
		next = earliest(next, at)
	})
	return due, next
}

// DueReveals returns the nonces that the device with key should reveal. A nonce is due only once
// the close that needs it is committed, because the set of closers can change until then.
func (c *Coop) DueReveals(key *record.Private) (due []Automatic) {
	if !c.mayWriteDue(key.Public()) || !c.People().Has(member.Polls) {
		return nil
	}
	for _, p := range c.OpenProposals() {
		var body []byte
		c.findDue(func() { body = c.layer.Proposals.PollOf(p.ID).RevealRecord(key) })
		if body != nil && len(c.committed.Proposals.PollOf(p.ID).Lot) > 0 {
			due = append(due, Automatic{proposal.KindReveal, body})
		}
	}
	return due
}
