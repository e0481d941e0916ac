package people_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// helpedCoop returns a co-op in which Bo helps Mrs Lind. He has paid for her, and has asked her for an hour.
func helpedCoop(t *testing.T) (ana, bo *nodetest.House, lind string) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo = others[0]
	ana.Does(people.ProposeWithoutDevice{Title: "Lind", Names: []string{"Mrs Lind"}, Helpers: []string{"Bo"}})
	webtest.PassOpen("Lind", ana, bo)
	bo.Does(command.OnBehalfOf("Mrs Lind", payments.Pay{Who: "treasury", Amount: "45 hour"}))
	bo.Does(payments.Request{Who: "Mrs Lind", Amount: "1 hour"})
	nodetest.AwaitSame(ana, bo)
	return ana, bo, member.DevicelessID(ana.See().State.People.Coop, "Mrs Lind").String()
}

func TestPrintedStatementIsDated(t *testing.T) {
	_, bo, _ := helpedCoop(t)
	page := webtest.OpenAsMember(t, bo).Get("/helpers/statements")
	webtest.WantText(t, page, "Statement for Mrs Lind", "Printed by Bo on "+bo.Now().Local().Format("2 January 2006"))
}

func helperPages(t *testing.T, ctx context.Context) {
	ana, bo, lind := helpedCoop(t)
	ana.Does(decide.CallMeeting{Title: "AGM", Start: ana.Now().AddDate(0, 1, 0).Format(time.RFC3339), Agenda: "All", Secretary: "Bo"})
	ana.Does(decide.OpenProposal{Title: "Less credit", Effects: []string{"credit-limit:Mrs Lind,5 hour"}})
	ana.Does(people.ChangeMember{Who: lind, What: member.ChangeResigned})
	nodetest.AwaitSame(ana, bo)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, ana).User, map[string]string{
		"helpers-of": "/helpers/" + lind, "helpers-new": "/helpers/new",
	})
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, bo).User, map[string]string{
		"helpers": "/helpers", "helpers-money": "/money?acting=" + lind, "helpers-notices": "/helpers/notices",
		"helpers-statements": "/helpers/statements",
	})
}

func helperForms(t *testing.T, covered map[string]bool) {
	ana, bo, lind := helpedCoop(t)
	f, at := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}, "/helpers/"+lind
	webtest.WantText(t, f.Get("/"), "needs a second signer", "nearly used up")
	f.Send(at, "accept")
	f.Send(at, "renew")
	f.Send(at, "remove")
	webtest.WantText(t, f.Get("/"), "Mrs Lind has no device and no helper")
	f.Send(at, "add", "helper", bo.See().Me.ID.String())
	f.Send(at, "change", "what", "name", "name", "Eva Lind")
	f.Send("/helpers/new", "propose", "names", "Mr Roy", "helper", "role:treasurer")
}

func TestRemovingAHelperSaysThatStandingOrdersStop(t *testing.T) {
	t.Parallel()
	ana, bo, lind := helpedCoop(t)
	page := webtest.OpenAsMember(t, ana).Post("/helpers/"+lind, "do", "remove", "key", bo.See().Me.ID.String())
	webtest.WantText(t, page, "another helper must save their standing orders again")
}

// TestHelperFormKeepsItsAccount checks that neither a switch in another tab nor a removal changes who pays.
func TestHelperFormKeepsItsAccount(t *testing.T) {
	ana, house, lind := helpedCoop(t)
	bo := webtest.OpenAsMember(t, house)
	review := func(amount string) webtest.FilledForm {
		form, _ := webtest.FillForm(t, "/money/pay", bo.Get("/money/pay?acting="+lind), "look", "to", "treasury", "amount", amount)
		form, _ = webtest.FillForm(t, "/money/pay", bo.Submit(form), "sign")
		return form
	}
	if strings.Contains(bo.Get("/"), "needs an answer") {
		t.Error("Bo is asked to answer his own request")
	}
	first, second := review("1"), review("2")
	for _, path := range []string{"/", "/orders", "/deals", "/shifts", "/shop", "/top-up", "/owed", "/money/statement"} {
		webtest.WantText(t, bo.Get(path), "You are using the account of Mrs Lind")
	}
	bo.Get("/?acting=" + house.See().Me.ID.String())
	webtest.WantText(t, bo.Submit(first), "Bo, for Mrs Lind")
	house.Sleep(32 * 24 * time.Hour)
	webtest.WantText(t, bo.Get("/"), "statements for the members you help")
	ana.Sleep(32 * 24 * time.Hour)
	ana.Does(people.RemoveHelper{Helper: "Bo", Of: lind})
	nodetest.AwaitSame(ana, house)
	webtest.WantText(t, bo.Submit(second), "Bo may not act for Mrs Lind")
}

// TestHouseholdsGetNoAdviceForGuests checks that households and members without a device do not get the advice for ordinary guests.
func TestHouseholdsGetNoAdviceForGuests(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	admit := people.ProposeWithoutDevice{Names: []string{"Mrs Lind", "Mr Oak"}, Helpers: []string{"Ana"}}
	ana.Votes(ana.Does(admit), proposal.Yes)
	a := webtest.OpenAsMember(t, ana)
	webtest.CheckPageTexts(t, a, "/", "Available once someone has joined", "!tellers")

	lind := nodetest.Join(t, street, ana.Code(0), "Mrs Lind")
	street.Meet(ana, lind)
	ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
	webtest.WantText(t, a.Post("/people", "do", "admit", "id", lind.See().Device.String(), "sure", "1"), "link their account")
	lind.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, lind)
	webtest.WantText(t, webtest.OpenAsMember(t, lind).Get("/"), "Your account is not linked yet")
	guest := lind.See().Me.ID.String()
	ana.Refuses(people.Endorse{Who: guest}, "deviceless/awaits-link")
	ana.Refuses(decide.OpenProposal{Title: "Twice", Effects: []string{"members:" + guest}}, "deviceless/awaits-link")

	invitation := a.Post("/invites", "do", "household")
	webtest.WantText(t, invitation, "share your basket and balance")
	webtest.WantNoText(t, invitation, "Make a poster")
}

func TestAnyMemberIsAskedToRenewWhatCoversEveryOfficer(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Does(people.ProposeWithoutDevice{Title: "Lind", Names: []string{"Mrs Lind"}, Helpers: []string{"role:sponsor"}})
	webtest.PassOpen("Lind", ana, bo)
	ana.Does(command.OnBehalfOf("Mrs Lind", payments.Pay{Who: "treasury", Amount: "45 hour"}))
	nodetest.AwaitSame(ana, bo)
	webtest.WantText(t, webtest.OpenAsMember(t, bo).Get("/"), "nearly used up")
}

func TestSoleOfficerIsLedToAppointASecond(t *testing.T) {
	t.Parallel()
	ana, bo, lind := helpedCoop(t)
	ana.Does(people.ChangeMember{Who: "Mrs Lind", What: "resigned"})
	p := webtest.OpenAsMember(t, ana)
	webtest.CheckPageTexts(t, p, "/helpers/"+lind, "must confirm it", "Propose a membership admin")
	nodetest.Decide([]string{"office:Bo,sponsor"}, ana, bo)
	webtest.CheckPageTexts(t, p, "/helpers/"+lind, "must confirm it", "!Propose a membership admin")
}

func TestHelperIsNotToldToRequestWhatADealPays(t *testing.T) {
	t.Parallel()
	ana, bo, lind := helpedCoop(t)
	listing := bo.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Help"), Price: new("1 hour")}})
	nodetest.AwaitSame(ana, bo)
	_, err := bo.Do(t.Context(), command.OnBehalfOf(lind, market.RequestDeal{Listing: listing.String()}))
	if hint := api.ErrorIn(err, words.Speaker{Language: words.English}).Hint; !strings.Contains(hint, "n a deal, ask another of their helpers") {
		t.Errorf("%v has the hint %q", err, hint)
	}
}

func TestHelpersPagesUnderPrivacy(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	all := append(others, ana)
	nodetest.Decide([]string{"bylaw:privacy=trades"}, all...)
	ana.Does(people.ProposeWithoutDevice{Title: "Lind", Names: []string{"Mrs Lind"}, Helpers: []string{"Bo"}})
	webtest.PassOpen("Lind", all...)
	others[0].Does(command.OnBehalfOf("Mrs Lind", payments.Pay{Who: "treasury", Amount: "1 hour"}))
	ana.Does(payments.Pay{Who: "Mrs Lind", Amount: "1 hour", Message: "Knitting"})
	ana.Does(payments.Request{Who: "Mrs Lind", Amount: "2 hour", Message: "Shopping"})
	nodetest.AwaitSame(all...)
	bo, chi := webtest.OpenAsMember(t, others[0]), webtest.OpenAsMember(t, others[1])
	webtest.CheckPageTexts(t, bo, "/helpers/statements", "Knitting", "!Any other member")
	webtest.CheckPageTexts(t, bo, "/slips", "Shopping")
	at := "/helpers/" + webtest.IDOf(others[0])
	webtest.CheckPageTexts(t, bo, at, "left of a total")
	webtest.CheckPageTexts(t, chi, at, "Mrs Lind", "!left of a total")
}

func TestOwnerIsAskedToRenewAHelperWhoApprovedMoney(t *testing.T) {
	t.Parallel()
	ana, bo, lind := helpedCoop(t)
	ana.Does(people.AddHelper{Helper: "Bo"})
	nodetest.AwaitSame(ana, bo)
	bo.Does(command.OnBehalfOf(lind, payments.Pay{Who: "Ana", Amount: "1 hour"}))
	nodetest.AwaitSame(ana, bo)
	home := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, home.Get("/"), "needs their access renewed")
	ana.Does(people.RenewHelper{Helper: "Bo"})
	webtest.WantNoText(t, home.Get("/"), "needs their access renewed")
}
