package decide_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

// TestExpulsionGetsAHearing follows an expulsion through an interim suspension, and then changes the response.
func TestExpulsionGetsAHearing(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newPollCoop(t, "Bo", "Chi", "Dee")
	ana, dee := c.people[0], c.houses[3]
	c.houses[0].Refuses(decide.OpenProposal{Title: "Out", Effects: []string{"expel:Dee"}, Days: 2}, "proposal/patience")
	id := c.houses[0].Does(decide.OpenProposal{Title: "Out", Effects: []string{"expel:Dee"}}).String()
	at := "/decisions/" + id
	c.sync()
	c.sayYes(at, 0, 1, 2)
	webtest.CheckPageTexts(t, c.people[3], "/", "proposes to expel you")
	webtest.CheckPageTexts(t, c.people[3], at, "a proposal about yourself", "!not eligible")
	c.sayYes(c.proposeFromLink(t, at, "Propose an interim suspension", "who", "Dee"), 0, 1)
	webtest.CheckPageTexts(t, c.people[3], "/", "You are suspended")

	response := dee.Does(market.Comment{About: id, Text: "I paid"}).String()
	dee.Does(market.EditComment{ID: response, Text: "I will pay"})
	c.sync()
	webtest.CheckPageTexts(t, ana, at, "Response from Dee I will pay", "pass before the deadline", "Interim suspension:")
	othersVote(c.people[:2], at, "option=no")
	c.sync()
	webtest.CheckPageTexts(t, c.people[3], "/", "!You are suspended")
	webtest.CheckPageTexts(t, ana, at, "!changed after", "!incomplete")

	dee.Does(market.EditComment{ID: response, Text: "I owe nothing"})
	c.sync()
	webtest.CheckPageTexts(t, ana, at, "When voting ended I will pay Current version I owe nothing")
	dee.Does(market.WithdrawComment{ID: response})
	c.sync()
	webtest.CheckPageTexts(t, ana, at, "When voting ended I will pay Current version No response")
	dee.Does(market.Erase{ID: response})
	c.sync()
	webtest.CheckPageTexts(t, ana, at, "may be incomplete", "!I will pay")
}
