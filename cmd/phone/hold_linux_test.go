package main_test

import (
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
)

// TestPhoneKeepsItsAppUntilTheCoopHasUpgraded offers this app to a phone that has the last release's.
func TestPhoneKeepsItsAppUntilTheCoopHasUpgraded(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	ana, host := newShopWithRules(t, view.WorkingRules-1), newAppHost(t)
	old, current := releasedApp(t), appFiles(t)
	host.change(func() { host.files = old })
	bo := newPhone(t, host)
	bo.launch(nodetest.InviteAsEarlierRelease(t, ana.Node, "Ana"))
	bo.fill("[name=as]", "Bo")
	bo.press("Ask to join")
	bo.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
	bo.dismissNotices()
	bo.awaitSame(ana)

	host.change(func() { host.files = current })
	tryUpdate := func() string {
		return evaluate[string](bo.tab, `navigator.serviceWorker.ready.then(r => r.update()).then(({installing: worker}) =>
			new Promise(resolve => worker.onstatechange = () => resolve(worker.state)))`)
	}
	if state := tryUpdate(); state != "redundant" {
		t.Fatalf("before the upgrade, the new app is %s", state)
	}
	bo.visit("/offers/new")
	bo.fill("#title", "Plums")
	bo.press("Publish")
	bo.await("Plums")

	upgrade := ana.do(decide.OpenProposal{Title: "Upgrade", Effects: []string{fmt.Sprint("rules:", view.WorkingRules)}})
	ana.do(decide.Vote{Proposal: upgrade.ID.String(), Option: "yes"})
	bo.awaitSame(ana)
	if state := tryUpdate(); state != "installed" {
		t.Fatalf("after the upgrade, the new app is %s", state)
	}
}
