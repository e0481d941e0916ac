package computer_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

func TestSyncHeadlineFollowsAChange(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	a := webtest.OpenAsMember(t, ana)
	awaitHolder := func(h *nodetest.House) {
		device := h.See().Device
		ana.Await(h.Name+" has the change", func(*view.View) bool {
			return nodetest.Ask(ana, func(v *view.View) bool {
				latest, _ := peers.LatestChange(v)
				return peers.Holds(v, device, latest)
			})
		})
	}
	awaitHolder(bo)
	awaitHolder(chi)
	street.Part(ana)
	street.Part(chi)
	ana.Offers("Plums")
	webtest.CheckPageTexts(t, a, "/sync", "1 change has not been delivered yet", "Leave Coop open", "Plums", "As of",
		"Nobody found", "!Has them all")
	street.Meet(ana, bo)
	awaitHolder(bo)
	webtest.CheckPageTexts(t, a, "/sync", "1 of 2 people has your changes", "Connected to Bo", "!Leave Coop open")
	street.Meet(ana, chi)
	awaitHolder(chi)
	webtest.CheckPageTexts(t, a, "/sync", "Everyone has your changes", "!As of")
}

func TestSyncPageCallsSilenceNoAnswer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	street.Part(ana)
	bo := others[0].See().Device
	page := webtest.OpenAsMember(t, ana).ShowWith("/sync", func(pr *api.Presenter) {
		pr.FromHome = func() reach.Status {
			return reach.Status{On: true, State: reach.Listed, Peers: []reach.Peer{{Device: bo, Way: reach.PortsVary}}}
		}
	})
	webtest.WantText(t, page, "From home · no answer", "Either Coop is closed there")
	webtest.WantNoText(t, page, "Not working")
}
