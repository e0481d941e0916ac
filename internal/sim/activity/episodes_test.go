package activity_test

import (
	"cmp"
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/tally"
	"coop/crdt/rules/year"
	"coop/internal/sim/activity"
)

// A move returns an act that someone might sign, or a nil body.
type move func(*activity.Actor) (kind string, fields any)

// together returns a move that takes several people's records, such as a decision. It needs the teller, so it cannot
// be made during a partition.
func together(steps func(*world)) move {
	return func(*activity.Actor) (string, any) { return "", steps }
}

// wait lets all deadlines pass.
var wait = together(func(w *world) {
	w.commit()
	w.passTime()
})

// An episode is a subject's usual steps before, during and after a partition. It says nothing of who takes them.
type episode struct{ before, apart, after []move }

var episodes = []episode{
	{
		before: []move{byKind(meeting.KindCall), election},
		apart:  byKinds(proposal.KindNominate, proposal.KindNominate, proposal.KindBallot, proposal.KindBallot),
		after:  byKinds(proposal.KindBallot, proposal.KindConclude, proposal.KindConclude),
	},
	{
		before: append([]move{byKind(meeting.KindCall), election}, byKinds(proposal.KindRoll, proposal.KindRoll)...),
		apart:  byKinds(proposal.KindNominate, proposal.KindCount, proposal.KindCount),
	},
	{
		before: []move{byKind(meeting.KindCall), budgetItem, byKind(proposal.KindProxy)},
		apart: append([]move{byKind(proposal.KindFloorAmend), support, support},
			byKinds(proposal.KindProxyBallot, proposal.KindConclude)...),
	},
	{
		before: append([]move{byKind(meeting.KindCall), budgetItem}, byKinds(proposal.KindRoll, proposal.KindRoll,
			proposal.KindCount, proposal.KindCount, proposal.KindDemand)...),
		apart: append(byKinds(proposal.KindDemand, proposal.KindWitness, proposal.KindNotice), support, support),
		after: append(byKinds(proposal.KindDemand, proposal.KindWitness), support, support),
	},
	{
		before: []move{byKind(meeting.KindCall), budgetItem, election},
		apart: append([]move{support, support}, byKinds(proposal.KindBallot, proposal.KindBallot, proposal.KindConclude,
			proposal.KindConclude, proposal.KindConclude, proposal.KindConclude, meeting.KindSign, meeting.KindSign)...),
		after: byKinds(proposal.KindNominate, proposal.KindBallot, meeting.KindAddendum),
	},
	{
		before: byKinds(proposal.KindPoll, proposal.KindPoll),
		apart:  byKinds(proposal.KindAddOption, proposal.KindAmend, proposal.KindBallot, proposal.KindBallot),
	},
	{
		before: byKinds(order.KindSupplier, order.KindOpen, order.KindArticles, order.KindLines, order.KindClose),
		apart: append([]move{deliverMore}, byKinds(order.KindSettle, order.KindSettle, allowance.KindReview,
			order.KindAdjust, order.KindAnswer)...),
		after: append(byKinds(invoice.KindEnter, order.KindCredit, allowance.KindReview, invoice.KindWithdraw),
			overbill, approveAll, withdrawOverbill),
	},
	{
		before: byKinds(invoice.KindEnter, invoice.KindEnter),
		apart:  byKinds(invoice.KindEnter, allowance.KindReview, invoice.KindEnter, invoice.KindWithdraw),
	},
	{
		before: byKinds(hours.KindAdd, hours.KindAdd),
		apart:  append(byKinds(hours.KindCorrect, hours.KindReview, hours.KindAdd, hours.KindAdd), dividend, support),
	},
	payApart,
	{
		before: []move{invite},
		apart:  []move{renameDeviceless, admitAs("Pat Ruiz")},
		after:  append([]move{link, link}, byKinds(member.KindLinkObject, member.KindLinkLapse, member.KindLinkLapse)...),
	},
	{
		before: append([]move{shareAccount, shareAccount}, byKinds(member.KindAuthorize, coop.KindOnBehalf)...),
		apart:  slices.Repeat(byKinds(coop.KindOnBehalf), 4),
		after:  slices.Repeat(byKinds(coop.KindOnBehalf), 4),
	},
	{
		before: slices.Repeat([]move{shareAccount, useAccount}, 4),
		apart:  byKinds(fund.KindClaim, fund.KindClaimAnswer, fund.KindJournal, fund.KindJournalAnswer, bank.KindBook),
		after:  append(byKinds(fund.KindClaim, fund.KindClaimAnswer, bank.KindBook, bank.KindBook), useAccount, useAccount),
	},
	{
		before: byKinds(bank.KindBook, bank.KindBook),
		apart:  byKinds(bank.KindBook, bank.KindBook, bank.KindCorrect, bank.KindReview, bank.KindConsent),
		after:  byKinds(bank.KindLapse, bank.KindLapse),
	},
	{
		before: append([]move{shareAccount, shareAccount, shareAccount},
			byKinds(deal.KindRequest, deal.KindAccept, deal.KindDeliver, deal.KindDispute)...),
		apart: byKinds(ledger.KindTransfer, ledger.KindAccept, period.KindShareBuy),
		after: []move{settleForNothing, settleForNothing},
	},
	{
		before: append([]move{byKind(meeting.KindCall), race(3, 2, tally.TypeApprove, tally.TypeElect)},
			byKinds(proposal.KindRoll, proposal.KindRoll)...),
		apart: []move{countUnevenly, stand, countUnevenly},
		after: []move{countUnevenly, countUnevenly, stand, authorizeRole},
	},
	{
		before: []move{byKind(meeting.KindCall), race(2, 3, tally.TypeApprove), voteForMost, voteForMost},
		apart:  []move{voteForMost, authorizeRole},
		after:  append([]move{voteForMost, voteForMost}, byKinds(proposal.KindConclude, proposal.KindConclude)...),
	},
	{
		before: nextYear(append(slices.Repeat(byKinds(ledger.KindRule), 5), byKind(year.KindSign))...),
		apart:  byKinds(ledger.KindTransfer, ledger.KindAccept, invoice.KindEnter),
	},
	{
		before: []move{byKind(shelf.KindStock), forOwner(ledger.KindTransfer), forOwner(ledger.KindTransfer),
			forOwner(deal.KindRequest), forOwner(shelf.KindTake)},
		apart: byKinds(ledger.KindDecline, ledger.KindAccept, deal.KindDecline, shelf.KindRefund),
		after: byKinds(ledger.KindTransfer, ledger.KindTransfer, deal.KindCancel),
	},
	{
		before: slices.Concat(importEarlier(10), importEarlier(20), importEarlier(30)),
		apart:  []move{undoImport, byKind(bank.KindReview)},
		after:  slices.Repeat([]move{undoImport, byKind(bank.KindReview)}, 2),
	},
}

// episodesOfRules4 need what that version of the rules added.
var episodesOfRules4 = []episode{
	enlargedSale,
	returnAsPayout,
	dividedLine,
	restatedSheet,
	correctedOrder,
	householdCount,
	witnessedCount, crossedResult,
	earlyConclusion,
	uncountedApplication,
}

func byKind(kind string) move {
	return func(a *activity.Actor) (string, any) { return kind, a.Fields(kind) }
}

func byKinds(kinds ...string) (all []move) {
	for _, kind := range kinds {
		all = append(all, byKind(kind))
	}
	return all
}

func invite(a *activity.Actor) (string, any) {
	key := a.Keys.Derive(record.DomainDerived.Hash(fmt.Append(nil, a.Uint64())))
	return member.KindInvite, member.InviteBody{Key: key.Public(), Uses: 20}
}

func admitAs(name string) move {
	return func(a *activity.Actor) (string, any) {
		newKey := func() *record.Private { return a.Keys.Derive(record.DomainDerived.Hash(fmt.Append(nil, a.Uint64()))) }
		for key := range a.People.Invites.All() {
			terms := member.JoinRequestTerms{Coop: a.People.Coop, Name: name, DeviceName: "laptop"}
			request, err := member.NewJoinRequest(terms, a.Keys[key], newKey(), newKey())
			must(err)
			return member.KindAdmit, member.Admit(request, a.Key)
		}
		return "", nil
	}
}

func anyOf(a *activity.Actor, ids []record.ID) (id record.ID) {
	if len(ids) > 0 {
		id = ids[a.IntN(len(ids))]
	}
	return id
}

func renameDeviceless(a *activity.Actor) (string, any) {
	c := member.DevicelessChange{Member: anyOf(a, a.People.VotersWithoutDevice()), What: member.ChangeName, Name: "Pat Ruiz"}
	return member.KindDevicelessChange, record.MarshalFields(c)
}

// link signs the link of a guest to their namesake, or else to any member without a device.
func link(a *activity.Actor) (string, any) {
	for id, m := range a.People.Members.All() {
		if m.Status == member.StatusAssociate {
			owner, claims := a.People.Claims(m)
			if !claims {
				others := a.People.VotersWithoutDevice()
				if len(others) == 0 {
					continue
				}
				owner = others[0]
			}
			c := member.DevicelessChange{Member: owner, What: member.ChangeLink, Guest: id}
			return member.KindDevicelessChange, record.MarshalFields(c)
		}
	}
	return "", nil
}

func shareAccount(a *activity.Actor) (string, any) {
	terms := member.HelperTerms{Helper: anyOf(a, a.People.Voters()), May: member.AllScopes, Unlimited: a.IntN(2) == 0}
	return member.KindAuthorize, member.AuthorizeBody{Owner: a.Me.ID, Terms: terms}
}

// deliverMore records more goods than anyone ordered, which the fund must pay for.
func deliverMore(a *activity.Actor) (string, any) {
	for o := range a.Orders.Active() {
		arrival := order.Arrival{Article: 1, Quantity: 20 + a.Int64N(400), Net: 30}
		return order.KindDeliver, order.DeliverBody{Order: o.ID, Arrivals: []order.Arrival{arrival}}
	}
	return "", nil
}

func useAccount(a *activity.Actor) (string, any) {
	payer := anyOf(a, a.People.Voters())
	return coop.KindOnBehalf, actFor(anyOf(a, a.People.HelpedBy(a.Me)), payer)
}

// settleForNothing offers to end a dispute at 0, for the actor or for someone whom they help.
func settleForNothing(a *activity.Actor) (string, any) {
	for d := range a.Deals.AllOpen() {
		body := deal.AmountBody{Deal: d.ID}
		if d.Recipient() == a.Me.ID && !slices.ContainsFunc(d.Steps, func(s deal.Step) bool { return s.Event == deal.Offered }) {
			return deal.KindSettle, body
		} else if d.Recipient() == a.Me.ID {
			return coop.KindOnBehalf, coop.OnBehalfBody{Owner: d.Provider(), Kind: deal.KindSettle, Body: activity.Encode(body)}
		}
	}
	return "", nil
}

func opening(a *activity.Actor, t proposal.Terms, effect proposal.Effect) (string, any) {
	t.Effects = append(t.Effects, effect)
	t.Title, t.Rule, t.ClosesAt = cmp.Or(t.Title, "An item"), proposal.RuleFor(t.Effects), a.Now+1
	kind, body, err := t.Record(a.People, a.Me.ID)
	if err != nil {
		return "", nil
	}
	return kind, body
}

func openMeeting(a *activity.Actor) (id record.ID) {
	for m := range a.Meetings.AllOpen() {
		id = m.ID
	}
	return id
}

func election(a *activity.Actor) (string, any) {
	t := proposal.Terms{Type: tally.TypeApprove, Meeting: openMeeting(a), Choices: []proposal.Choice{{Person: a.Me.ID}}}
	return opening(a, t, proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: "cook"}))
}

func budgetItem(a *activity.Actor) (string, any) {
	budget := proposal.Effect{Kind: proposal.EffectBudget, Member: a.Me.ID, Unit: "euro", Amount: 900}
	return opening(a, proposal.Terms{Type: tally.TypeSimple, Meeting: openMeeting(a)}, budget)
}

func dividend(a *activity.Actor) (string, any) {
	b := period.DividendBody{Unit: "euro", Amount: 100, From: 1, To: a.Books.Closed(), Cash: 100, Hours: true}
	return opening(a, proposal.Terms{Type: tally.TypeSimple}, proposal.NewEffect(proposal.EffectDividend, b))
}

func newestPoll(a *activity.Actor) (newest proposal.Proposal) {
	for id := range a.Proposals.Undecided.All() {
		if p, _ := a.Proposals.Proposals.Get(id); p.Since >= newest.Since {
			newest = p
		}
	}
	return newest
}

// support votes for the newest open poll.
func support(a *activity.Actor) (kind string, fields any) {
	if p := newestPoll(a); p.Status == proposal.StatusOpen {
		return activity.Support(a.Proposals.PollOf(p.ID))
	}
	return "", nil
}
