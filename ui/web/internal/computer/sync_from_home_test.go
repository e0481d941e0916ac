package computer_test

import (
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func syncsFromHome(h *nodetest.House) bool {
	return nodetest.Ask(h, func(v *view.View) bool { return v.FromHome().On })
}

func TestSyncPageSwitchesFromHome(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	guest := webtest.OpenAsMember(t, others[0])
	webtest.CheckPageTexts(t, guest, "/sync", "Off. Turn it on", "some strangers’ computers", "!Turn off")
	guest.Post("/sync", "do", "home", "on", "1")
	if syncsFromHome(others[0]) {
		t.Fatal("a page that was left open has turned the switch on")
	}
	guest.Post("/sync", "do", "from-home", "on", "1")
	guest.Post("/sync", "do", "from-home", "on", "1")
	webtest.CheckPageTexts(t, guest, "/sync", "Turn off", "!Off. Turn it on")
	others[0].Reopen()
	if !syncsFromHome(others[0]) || syncsFromHome(ana) {
		t.Fatal("the switch is not that of Bo's computer alone, or is forgotten")
	}
	webtest.OpenAsMember(t, others[0]).Post("/sync", "do", "from-home")
	if syncsFromHome(others[0]) {
		t.Error("the switch is still on")
	}
}

func TestCreateAndJoinAskAboutHome(t *testing.T) {
	for ticked, want := range map[string]string{"": "Off. Turn it on", "1": "Turn off"} {
		street := nodetest.NewStreet()
		bo := nodetest.Found(t, street, "Bo")
		founder := webtest.NewBeginner(t, street, bo)
		webtest.CheckPageTexts(t, founder, "/found", "Sync from home", "where and when you are online")
		founder.Post("/found", "name", "Linden", "as", "Ana", "template", "food", "from-home", ticked)
		webtest.CheckPageTexts(t, founder, "/sync", want)

		newcomer := webtest.NewBeginner(t, street, bo)
		code := bo.Code(time.Hour)
		webtest.WantText(t, newcomer.Post("/join", "do", "look", "code", code), "where and when you are online")
		newcomer.Post("/join", "code", code, "as", "Cy", "from-home", ticked)
		bo.Await("Cy", func(v *view.View) bool { return len(v.Peers) > 0 && v.Peers[0].Equal })
		webtest.CheckPageTexts(t, newcomer, "/sync", want)
	}
}

func TestBothSidesAreToldThatAnInvitationIsLocal(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	inviter := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, inviter.Post("/invites", "uses", "1"), "only on this network, because sync from home is off")
	code := ana.Code(30 * 24 * time.Hour)
	page := inviter.Post("/invites", "do", "from-home", "code", code)
	webtest.WantText(t, page, "Copy code", "because it lasts more than 14 days")
	if !syncsFromHome(ana) {
		t.Error("the button beside the invitation has not turned the switch on")
	}
	webtest.WantText(t, webtest.OpenAsNewcomer(t).Post("/join", "do", "look", "code", code), "lasts too long")
}
