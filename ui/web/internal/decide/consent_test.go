package decide_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

func TestVoteFromAnOutdatedPageSignsNothing(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	chi, at := c.people[2], "/decisions/"+c.motion
	form, _ := webtest.FillForm(t, at, chi.Get(at), "vote", "option", "yes")
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Amounts: []string{"500 euro"}})

	before := chi.SignedRecords()
	answer := chi.Submit(form)
	webtest.WantText(t, answer, "has changed since the page was loaded", "€500.00")
	if chi.SignedRecords() != before {
		t.Error("the outdated form signed a vote")
	}
	form, _ = webtest.FillForm(t, at, answer, "vote", "option", "yes")
	if chi.Submit(form); chi.SignedRecords() != before+1 {
		t.Error("the form of the new page signed no vote")
	}
}

func TestHomeAsksForAVoidVoteAgain(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, all := others[0], append(others, ana)
	nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast"}, all...)
	motion := ana.Does(decide.OpenProposal{
		Title: "Freezer", Effects: []string{"budget:Chi,900 euro,Freezer"}, Meeting: webtest.BeginMeeting(ana),
	}).String()
	nodetest.AwaitSame(all...)

	// The secretary and the chair, who is the teller, each write the second revision.
	street.Part(bo)
	bo.Does(decide.AmendItem{Proposal: motion, Amounts: []string{"60 euro"}})
	bo.Does(decide.Vote{Proposal: motion, Option: "yes"})
	ana.Does(decide.AmendItem{Proposal: motion, Amounts: []string{"800 euro"}})
	street.Meet(all...)
	nodetest.AwaitSame(all...)

	b := webtest.OpenAsMember(t, bo)
	webtest.WantText(t, b.Get("/"), "Your signature doesn", "€60.00", "the amount is now €800.00")
	bo.Does(decide.Vote{Proposal: motion, Option: "no"})
	webtest.WantNoText(t, b.Get("/"), "Your signature doesn")
}
