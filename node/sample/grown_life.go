package sample

import (
	"cmp"
	"fmt"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/outside"
	"coop/node/photos"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
)

// The days of the first month of each quarter on which the members' meeting is called and held.
const (
	noticeDay  = 2
	meetingDay = 23
)

// endDay plays the members' own business, which follows the day's work.
func (g *grownCoop) endDay(left int) {
	isMeetingMonth := g.monthsOld()%3 == 1
	switch {
	case left == 0:
		g.leaveOpenMoney()
		g.leaveOpenDecisions()
		g.joinNetwork()
	case isMeetingMonth && g.now.Day() == noticeDay:
		g.meeting = g.callMeeting(meetingDay-noticeDay, "Quarterly meeting", "The hall", "1. Reports\n2. Motions")
		g.motion = g.do(carmen, decide.OpenProposal{Title: "Opening hours", Text: "As before.", Meeting: g.meeting})
		g.rankDesigns()
	case isMeetingMonth && g.now.Day() == meetingDay:
		g.holdMeeting(g.meeting, "The opening hours stay as they are.", g.members[:len(g.members)*3/4], g.motion)
	}
}

// rankDesigns opens a ranked poll for a week, in which half of the members take part.
func (g *grownCoop) rankDesigns() {
	poll := g.do(bo, decide.OpenProposal{
		Title: "Our poster", Type: "rank", Days: 7, Options: []decide.PollOption{{Text: "Leaf"}, {Text: "Sun"}},
	})
	for _, name := range g.members[:len(g.members)/2] {
		g.do(name, decide.CastBallot{Proposal: poll, Choices: []string{"Leaf", "Sun"}})
	}
}

// twoMembers returns two different members, of whom neither is the treasurer.
func (g *grownCoop) twoMembers() (first, second string) {
	others := g.members[1:]
	i := g.random.IntN(len(others))
	return others[i], others[(i+1)%len(others)]
}

// tradeJam has a member offer something, and another ask about it, buy it and review the deal.
func (g *grownCoop) tradeJam() {
	seller, buyer := g.twoMembers()
	offer := g.post(seller, "", "offer", "0.10 euro", "Kitchen", numbered("Jam jars", g.random.IntN(1000)))
	g.do(buyer, market.Comment{About: offer, Text: "Do they have lids?"})
	deal := g.do(buyer, market.RequestDeal{Listing: offer})
	g.do(seller, market.AcceptDeal{Deal: deal})
	g.do(buyer, market.ReceiveDeal{Deal: deal})
	g.do(buyer, market.ReviewDeal{Deal: deal, Recommends: true, Text: "As described."})
}

// discuss starts a discussion, and has some members answer.
func (g *grownCoop) discuss() {
	const answers = 4
	discussion := g.do(g.anyMember(), decide.StartDiscussion{Title: "Parking", Text: "Where do we leave the bicycles?"})
	for range answers {
		g.do(g.anyMember(), market.Comment{About: discussion, Text: "Behind the hall."})
	}
}

// leaveOpenMoney leaves a claim, a bill, a group payment, a fund, a budget and a funding round.
func (g *grownCoop) leaveOpenMoney() {
	g.claimExpense(bo, "12.90", "office", "Labels and tape")
	const maxGuests = 40 // a bill cannot go to hundreds
	bill := payments.SendBill{Note: "Summer party", Amount: "3", To: "treasury"}
	for _, name := range g.members[:min(len(g.members), maxGuests)] {
		bill.Lines = append(bill.Lines, payments.BillLine{Who: name})
	}
	g.do(alex, bill)
	g.do(bo, payments.ProposeJournal{Note: "Trip", Legs: []payments.JournalLeg{
		{From: carmen, To: bo, Amount: "2"}, {From: alex, To: bo, Amount: "2"},
	}})
	g.decide(alex, decide.OpenProposal{
		Title: "The garden", Effects: []string{"fund:Garden,100 euro", "round:Spring,50 euro," + g.inDays(20)},
	})
	g.decide(alex, decide.OpenProposal{Title: "Paint", Effects: []string{"budget:" + bo + ",300 euro,Paint,3,30"}})
	g.do(carmen, payments.ProposeProject{Round: "Spring", Title: "Bench", Target: "30"})
	offer := g.post(alex, "garden", "offer", "4 euro", "Garden", "Seedlings")
	g.do(bo, market.RequestDeal{Listing: offer})
}

// leaveOpenDecisions leaves a board, a meeting in progress and one to come, and polls and texts of several kinds.
func (g *grownCoop) leaveOpenDecisions() {
	g.assignTask(bo, "Paint the door", "The paint is bought.", 50)
	g.decide(alex, decide.OpenProposal{Title: "A board", Effects: []string{"board:Board,3,24,all,500 euro,5000"}})
	g.decide(alex, decide.OpenProposal{Title: "Classes", Effects: []string{
		"class:Members,voting", "class:Supporters,non-voting",
	}})
	g.do(alex, decide.SavePollTemplate{Name: "Weekly", Title: "Weekly check", Type: "consent"})
	draft := g.do(carmen, decide.DraftProposal{Title: "Saturdays", Text: "We open on Saturdays."})
	g.do(bo, decide.EditText{Draft: draft, Text: "We open on Saturdays at nine."})
	poll := g.do(alex, decide.OpenProposal{Title: "A shed", Type: "consent", Text: "We build a shed."})
	g.do(bo, decide.ProposeAmendment{Proposal: poll, Text: "We build two sheds."})
	g.do(alex, payments.Attach{To: poll, Attachments: &[]string{g.addAttachment()}})
	if len(g.members) >= proposal.MinSecretBallots {
		g.openSecretPoll()
	}

	coming := g.callMeeting(20, "Spring meeting", "The hall", "1. The roof")
	g.do(carmen, decide.OpenProposal{Title: "The roof", Text: "We repair it.", Meeting: coming})
	present := g.callMeeting(0, "Special meeting", "The hall", "1. The cellar")
	g.do(carmen, decide.OpenProposal{Title: "The cellar", Text: "We clear it.", Meeting: present})
}

// openSecretPoll appoints three trustees, lets their devices prepare keys, and opens a poll with secret ballots.
func (g *grownCoop) openSecretPoll() {
	const trustees, keySteps = 3, 4
	g.decide(alex, decide.OpenProposal{
		Title: "Trustees", Effects: []string{"trustees:" + strings.Join(g.members[:trustees], ",")},
	})
	for range keySteps {
		g.writeDue(trustees)
	}
	g.do(bo, decide.OpenProposal{Title: "A van", Secret: true})
}

// addAttachment stores a file in the founder's folder, and returns its reference.
func (g *grownCoop) addAttachment() string {
	store, err := photos.Open(g.dataDir.PhotosDir(), 0)
	if err != nil {
		g.err = cmp.Or(g.err, err)
		return ""
	}
	file, err := store.Attachments.Add("plan.xml", []byte(`<?xml version="1.0"?><Invoice></Invoice>`))
	g.err = cmp.Or(g.err, err)
	return file.String()
}

// joinNetwork makes the co-op a member of a network with one other co-op, which exists only in the delegate's report
// and in the copy of one listing.
func (g *grownCoop) joinNetwork() {
	own, other := record.ID{1}, record.ID{2}
	g.decide(alex, decide.OpenProposal{
		Title: "Join a network", Effects: []string{fmt.Sprintf("network:Ring/%s,20 euro,%s", own, alex)},
	})
	report := network.Report{
		AsOf: 9, Limit: 15_00,
		Peers: []network.Peer{{ID: own, Name: "Linden", Scale: 1}, {ID: other, Name: "Hill", Scale: 1}},
	}
	g.do(alex, prepared{Kind: network.KindReport, Body: record.MarshalFields(report)})
	g.do(alex, market.AddListing{
		Kind: new("offer"), Title: new("Guitar lesson"), Price: new("1.50 euro"),
		Expires: new(g.now.AddDate(0, 1, 0).UnixMilli()),
		Tags:    new(outside.Copy{Address: outside.At(other, "7KQ2M")}.Draft().Tags),
	})
}
