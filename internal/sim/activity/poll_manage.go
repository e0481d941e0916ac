package activity

import (
	"fmt"
	"iter"

	"coop/crdt/rules/proposal"
)

// myPolls returns the actor's open polls, and now and then somebody else's.
func myPolls(a *Actor) iter.Seq[proposal.Poll] {
	return where(openPolls(a), func(poll proposal.Poll) bool {
		p, _ := a.Proposals.Proposals.Get(poll.ID)
		return p.Author == a.Me.ID || a.varies(8)
	})
}

func myPollsWithOptions(a *Actor) iter.Seq[proposal.Poll] {
	return where(myPolls(a), func(poll proposal.Poll) bool { return len(poll.Choices) > 0 })
}

func pollsWithRequests(a *Actor) iter.Seq[proposal.Poll] {
	return where(openPolls(a), func(poll proposal.Poll) bool { return poll.Procedure.Request.Kind != "" })
}

func extendPoll(a *Actor, poll proposal.Poll) any {
	p, _ := a.Proposals.Proposals.Get(poll.ID)
	return proposal.ExtendBody{Poll: p.ID, ClosesAt: p.ClosesAt + a.Int64N(day/24) - day/96}
}

func withdrawPoll(_ *Actor, poll proposal.Poll) any { return proposal.WithdrawBody{Poll: poll.ID} }

func remindVoters(_ *Actor, poll proposal.Poll) any { return proposal.RemindBody{Poll: poll.ID} }

func addPollOption(a *Actor, poll proposal.Poll) any {
	return proposal.OptionBody{Poll: poll.ID, Text: fmt.Sprint("Option ", a.IntN(5)), From: poll.Choices[0].From}
}

func secondRequest(a *Actor, poll proposal.Poll) any {
	return proposal.SecondBody{Poll: poll.ID, Request: poll.Procedure.Request.Record, Cancel: a.chance(4)}
}

// secondAnyRequest sometimes names a poll that has no request, since few polls ever have one.
func secondAnyRequest(a *Actor) any {
	if a.varies(8) {
		return proposal.SecondBody{Poll: a.People.Coop}
	}
	return on(pollsWithRequests, secondRequest)(a)
}
