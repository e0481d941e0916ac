package people_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// leaverInDebt returns Ana's node after Bo has left with a debt and a profile, and the path of Bo's page.
func leaverInDebt(t *testing.T, fields ...string) (ana *nodetest.House, bosPage string) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo := others[0]
	bosPage, id := webtest.PageOfPerson(bo), bo.See().Me.ID
	bo.Does(people.SaveProfile{Contact: new("14 Alder Row")})
	bo.Does(payments.Pay{Who: "treasury", Amount: "5 euro"})
	nodetest.AwaitSame(ana, bo)
	webtest.OpenAsMember(t, bo).Post("/settings", append(fields, "do", "leave", "coop", "Willow Street")...)
	webtest.AwaitGone(ana, id)
	return ana, bosPage
}

func awaitErased(h *nodetest.House) {
	h.Await("an erasure", func(v *view.View) bool { return v.State.Erased.Len() == 1 })
}

func forgetForms(t *testing.T, covered map[string]bool) {
	ana, bosPage := leaverInDebt(t)
	webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}.Send(bosPage, "forget")
}

func TestLeaversProfileGoesWhenTheDebtIsPaid(t *testing.T) {
	tier.Long(t)
	ana, bosPage := leaverInDebt(t)
	a := webtest.OpenAsMember(t, ana)
	pageSays(t, a, bosPage, "14 Alder Row", true)
	ana.Does(payments.Pay{Who: "Bo", Amount: "5 euro"})
	awaitErased(ana)
	pageSays(t, a, bosPage, "14 Alder Row", false)
}

func TestLeaversProfileGoesWhenTheyAsk(t *testing.T) {
	tier.Long(t)
	ana, _ := leaverInDebt(t, "erase-profile", "1")
	awaitErased(ana)

	ana, bosPage := leaverInDebt(t)
	webtest.OpenAsMember(t, ana).Post(bosPage, "do", "forget")
	awaitErased(ana)
}

func TestRefusedGuestsAnswersAreErased(t *testing.T) {
	tier.Long(t)
	ana, bo := welcomingCoop(t)
	bo.Does(people.AnswerQuestions{Text: "I was ill"})
	current, _ := bo.See().State.People.CurrentAgreement()
	bo.Does(people.AcceptAgreement{Agreement: current.Decision.String()})
	nodetest.AwaitSame(ana, bo)
	ana.Votes(ana.Does(decide.OpenProposal{Title: "Bo", Effects: []string{"members:Bo"}}), "no")
	awaitErased(bo)
	if page := webtest.OpenAsMember(t, ana).Get(webtest.PageOfPerson(bo)); strings.Contains(page, "I was ill") {
		t.Error("the answers are still shown")
	}
}
