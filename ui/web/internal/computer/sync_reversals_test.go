package computer_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/tellers"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// startReplacement returns a replacement by which h would become the only teller.
func startReplacement(t *testing.T, h *nodetest.House) []byte {
	made, err := h.ForceChange(t.Context(), tellers.ReplaceTellers{Tellers: []string{h.Name}, Force: true})
	if err != nil {
		t.Fatal(err)
	}
	return made.File
}

// afterReversal returns a co-op in which the returning teller Ana undid her replacement under older rules. That cost
// a decision on Chi's credit limit, and Chi's payment of 150 euro to Bo. The co-op has upgraded since.
func afterReversal(t *testing.T) (ana, bo, chi *nodetest.House) {
	street := nodetest.NewStreet()
	ana = nodetest.FoundWith(t, street, start.FoundAs{Name: "Linden", As: "Ana", Units: []string{"euro"},
		Rules: member.LastingReplacements.Since() - 1})
	join := func(name string) *nodetest.House {
		h := nodetest.Join(t, street, ana.Code(0), name)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	propose := func(h *nodetest.House, title, effect string) record.ID {
		return h.Does(nodetest.AsEarlierRelease(decide.OpenProposal{Title: title, Effects: []string{effect}}))
	}
	bo, chi = join("Bo"), join("Chi")
	street.Part(join("Dee"))
	ana.Votes(propose(ana, "Bo and Chi", "members:Bo,Chi"), proposal.Yes)
	growth := propose(ana, "Dee", "members:Dee")
	bo.Votes(growth, proposal.Yes)
	nodetest.AwaitSame(ana, bo, chi)
	street.Part(ana)
	street.Meet(bo, chi)
	if _, err := chi.ForceChange(t.Context(), tellers.SignForcedChange{File: startReplacement(t, bo)}); err != nil {
		t.Fatal(err)
	}
	nodetest.AwaitSame(bo, chi)
	limit := propose(bo, "Let us", "credit-limit:Chi,200 euro")
	bo.Votes(limit, proposal.Yes)
	chi.Votes(limit, proposal.Yes)
	nodetest.AwaitSame(bo, chi)
	bo.Does(nodetest.AsEarlierRelease(payments.Pay{Who: "treasury", Amount: "7"}))
	paid := chi.Does(nodetest.AsEarlierRelease(payments.Pay{Who: "Bo", Amount: "150", Note: "Bike & lock"}))
	nodetest.AwaitSame(bo, chi)
	bo.Does(payments.Accept{Payment: paid.String()})
	nodetest.AwaitSame(bo, chi)
	ana.Votes(growth, proposal.Yes)
	street.Part(bo)
	street.Meet(ana, bo, chi)
	nodetest.AwaitSame(ana, bo, chi)
	upgrade := propose(ana, "Upgrade", fmt.Sprint("rules:", member.Rules))
	for _, h := range []*nodetest.House{ana, bo, chi} {
		h.Votes(upgrade, proposal.Yes)
	}
	nodetest.AwaitSame(ana, bo, chi)
	return ana, bo, chi
}

func TestReversalIsAnnouncedAndRepaired(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	ana, bo, chi := afterReversal(t)
	b, c := webtest.OpenAsMember(t, bo), webtest.OpenAsMember(t, chi)
	for _, party := range []*webtest.User{b, c} {
		webtest.WantText(t, party.Get("/"), "The replacement of the tellers with", "from Chi to Bo was undone")
	}
	page := b.Get("/sync/reversals")
	webtest.WantText(t, page, "Request payment", "Start the vote again", "Replace the tellers")
	if strings.Contains(webtest.MainText(page), "7.00") {
		t.Error("a payment that was confirmed again is listed")
	}

	lost := webtest.HiddenValue(page, "id")
	b.Post("/sync/reversals", "do", "repeat", "id", lost)
	bo.Refuses(decide.RepeatProposal{ID: lost}, "reversal/no-decision")
	webtest.PassOpen("Let us", bo, ana, chi)
	link := regexp.MustCompile(`href="(/money/pay\?[^"]*)"`).FindStringSubmatch(c.Get("/sync/reversals"))[1]
	form, _ := webtest.FillForm(t, "/money/pay", c.Get(html.UnescapeString(link)), "look")
	if v := form.Values; v.Get("to") != "Bo" || v.Get("amount") != "150.00" || v.Get("note") != "Bike & lock" {
		t.Fatalf("the form has %v", v)
	}
	chi.Does(payments.Pay{Who: "Bo", Amount: "150"})
	page = c.Get("/sync/reversals")
	webtest.WantText(t, page, "to Bo was undone and appears to have been repeated")
	if strings.Contains(page, "Send this payment again") || strings.Contains(webtest.MainText(c.Get("/")), "to Bo was undone") {
		t.Error("Chi is asked to pay a third time")
	}

	nodetest.AwaitSame(ana, bo, chi)
	webtest.WantText(t, b.Post("/sync/others", "do", "replace", "who", webtest.IDOf(bo), "again", "1"), "1 of 3 signatures")
}

func TestSpareSignaturesAreCollected(t *testing.T) {
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	desktop := nodetest.Join(t, street, ana.DeviceCode(0), "desktop")
	street.Meet(ana, desktop)
	desktop.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, desktop, others[0], others[1])
	street.Part(ana)
	text, c, a := string(startReplacement(t, others[0])), webtest.OpenAsMember(t, others[1]), webtest.OpenAsMember(t, desktop)
	webtest.WantText(t, c.Post("/sync/others", "do", "look", "text", text), "Sign and collect more")
	page := c.Post("/sync/others", "do", "collect", "text", text)
	webtest.WantText(t, page, "2 of 2 signatures", "Replace the tellers now")
	text = html.UnescapeString(webtest.HiddenValue(page, "text"))
	webtest.WantText(t, a.Post("/sync/others", "do", "collect", "text", text), "Tellers replaced")
	if signers := desktop.See().State.ForcedChanges[0].Signers; len(signers) != 3 {
		t.Errorf("%d signers", len(signers))
	}
	webtest.WantText(t, a.Get("/"), "was replaced as a teller but can still sign for you")
}

// absentTeller returns a teller who has had no contact for eight days, and another member.
func absentTeller(t *testing.T) (street *nodetest.Street, ana, bo *nodetest.House) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	for _, h := range []*nodetest.House{ana, others[0]} {
		street.Part(h)
		h.Sleep(8*24*time.Hour + time.Minute)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_ = ana.CheckSynced(ctx) // cuts the day's wait for a peer short
	return street, ana, others[0]
}

func TestTellerIsAskedAfterAWeekAlone(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	street, ana, bo := absentTeller(t)
	webtest.OpenAsMember(t, bo).Post("/settings", "do", "rename", "name", "Bob") // he is no teller
	a, before := webtest.OpenAsMember(t, ana), ana.See().State.Records
	page := a.PostExpecting("/settings", http.StatusConflict, "do", "rename", "name", "Anna")
	if webtest.WantText(t, page, "has not synced for 8 days"); ana.See().State.Records != before {
		t.Error("the page signed before it asked")
	}
	a.Post("/settings", append(unlockFields(page), "unsynced", "1")...)
	if name := ana.See().Me.Name; name != "Anna" {
		t.Errorf("after continuing, her name is %s", name)
	}
	a.Post("/settings", "do", "rename", "name", "Anne") // one answer lasts for a day
	street.Meet(ana, bo)
	ana.Await("the end of the warning", func(v *view.View) bool { return tellers.UnsyncedWarning(v) == nil })
}

func reversalPages(t *testing.T, ctx context.Context) {
	_, _, chi := afterReversal(t)
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, chi), map[string]string{
		"reversals": "/sync/reversals", "reversal-home": "/",
	})
	_, ana, bo := absentTeller(t)
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, ana), map[string]string{
		"unsynced":      "/settings with do=rename&name=Anna",
		"replace-spare": "/sync/others with do=look&text=" + url.QueryEscape(string(startReplacement(t, bo))),
	})
}

func reversalForms(t *testing.T, covered map[string]bool) {
	_, bo, _ := afterReversal(t)
	webtest.FormTrial{User: webtest.OpenAsMember(t, bo), T: t, Covered: covered}.Send("/sync/reversals", "repeat")
}
