package market

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// TaskMediate asks the user to help settle a dispute between two other people.
const TaskMediate view.TaskKind = "mediate"

// maxMediateTasks bounds the disputes that are listed as tasks. The others are only counted.
const maxMediateTasks = 20

// mediatorRanks holds the people who can be asked to mediate, in groups from the first choice to the last.
type mediatorRanks [][]record.ID

// rankMediators returns the moderators, the treasurers, and then one by one the three members who joined first, of
// whom at least one is not a party. All are in good standing, so that they can propose a settlement.
func rankMediators(v *view.View) mediatorRanks {
	var moderators, treasurers []record.ID
	var oldest []member.Member
	for id, m := range v.State.People.Members.All() {
		if !v.State.People.InGoodStanding(m) {
			continue
		}
		if m.Holds(member.Moderator) {
			moderators = append(moderators, id)
		}
		if m.Holds(member.Treasurer) {
			treasurers = append(treasurers, id)
		}
		oldest = append(oldest, m)
		slices.SortStableFunc(oldest, func(a, b member.Member) int { return cmp.Compare(a.Since, b.Since) })
		oldest = oldest[:min(len(oldest), 3)]
	}
	ranks := mediatorRanks{moderators, treasurers}
	for _, m := range oldest {
		ranks = append(ranks, []record.ID{m.ID})
	}
	return ranks
}

// of returns the first group that has someone other than the parties of a deal, without those parties.
func (ranks mediatorRanks) of(x deal.Deal) []record.ID {
	for _, group := range ranks {
		if others := slices.DeleteFunc(slices.Clone(group), x.HasParty); len(others) > 0 {
			return others
		}
	}
	return nil
}

// Mediators returns who is asked to help settle a deal, or nil if it is not disputed or there is no third member.
// They have no special power: like any member, they can ask the members to decide.
func Mediators(v *view.View, x deal.Deal) []record.ID {
	if x.Status != deal.Disputed {
		return nil
	}
	return rankMediators(v).of(x)
}

func mediateTasks(v *view.View) (list view.TaskList) {
	if v.State.Deals.Next() == 0 {
		return list
	}
	ranks := rankMediators(v)
	if !slices.Contains(slices.Concat(ranks...), v.Me.ID) {
		return list
	}
	var disputes []deal.Deal
	underVote := settlementsUnderVote(v)
	for x := range v.State.Deals.AllOpen() {
		if x.Status == deal.Disputed && !underVote[x.ID] && slices.Contains(ranks.of(x), v.Me.ID) &&
			!slices.Contains(v.Dismissed, view.DismissKey(TaskMediate, x.ID)) {
			disputes = append(disputes, x)
		}
	}
	disputes = view.Interleave(disputes, func(x deal.Deal) record.ID { return x.Requester })
	list.Hidden = max(0, len(disputes)-maxMediateTasks)
	for _, x := range disputes[:len(disputes)-list.Hidden] {
		list.Add(view.Task{
			What: reason.New("task/mediate", x.Provider(), x.Recipient(), x.ID), About: x.ID,
			Dismiss: view.DismissKey(TaskMediate, x.ID),
		})
	}
	return list
}

// settlementsUnderVote returns the deals that an open proposal would settle.
func settlementsUnderVote(v *view.View) map[record.ID]bool {
	deals := map[record.ID]bool{}
	for _, p := range v.OpenProposals() {
		for _, e := range p.Effects {
			if e.Kind == proposal.EffectSettle {
				deals[proposal.BodyOf[proposal.SettleBody](e).Deal] = true
			}
		}
	}
	return deals
}

// readDispute tells both parties of a dispute who was asked to help, and tells those people too. It reports whether n
// is the record that opened a dispute with a mediator.
func readDispute(r *view.Notifier, n view.Notification, x deal.Deal) bool {
	if step, ok := x.Step(deal.Event(deal.Disputed)); !ok || step.Act != n.ID {
		return false
	}
	mediators := Mediators(r.View, x)
	if mediators != nil && x.HasParty(r.Me.ID) {
		r.Notify(n, view.WhyAccount, x.ID, reason.New("news/deal-disputed", n.By, x.ID, mediators))
	} else if slices.Contains(mediators, r.Me.ID) {
		r.Notify(n, view.WhyYours, x.ID, reason.New("news/mediate", n.By, x.ID, x.Other(n.By)))
	}
	return mediators != nil
}
