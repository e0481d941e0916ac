package people_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/internal/product"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/handout"
	"coop/ui/web/internal/webtest"
)

func TestSettingsShowTheRelease(t *testing.T) {
	a := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	webtest.WantText(t, a.Get("/settings"), "Version "+product.Release)
	webtest.WantText(t, a.Get("/program"), "This computer has Coop "+product.Release)
}

func TestHomeSaysOnceThatOthersHaveNewerRules(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	webtest.WantNoText(t, a.Get("/"), "newer version")
	bo := others[0].DataDir.Device()
	others[0].Close()
	ana.HearsRules(bo, member.Rules+1)
	a = webtest.OpenAsMember(t, ana)
	page := a.Get("/")
	webtest.WantText(t, page, "A newer version of Coop is in use by Bo")
	a.Post("/", "do", "dismiss", "key", webtest.FieldValue(t, page, "key"))
	ana.HearsRules(bo, member.Rules+2)
	webtest.WantNoText(t, webtest.OpenAsMember(t, ana).Get("/"), "newer version")
}

// TestUpgradeProposalNamesWhoWouldBeLockedOut has two members who are not tellers, of whom only Bo has updated.
func TestUpgradeProposalNamesWhoWouldBeLockedOut(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Willow Street", As: "Ana", Rules: member.Rules - 1})
	var last *nodetest.House
	for _, name := range []string{"Bo", "Chi"} {
		last = nodetest.Join(t, street, ana.Code(0), name)
		street.Meet(ana, last)
		device := last.DataDir.Device().Public()
		ana.Await("the announcement", func(*view.View) bool {
			return nodetest.Ask(ana, func(v *view.View) int64 { return v.Coop.AnnouncedRules(device) }) == member.Rules
		})
	}
	chi := last.DataDir.Device()
	last.Close()
	ana.HearsRules(chi, member.Rules-1)
	id := ana.Does(decide.OpenProposal{Title: "Upgrade", Effects: []string{"rules:" + strconv.Itoa(member.Rules)}})
	page := "/decisions/" + id.String()
	webtest.WantText(t, webtest.OpenAsMember(t, ana).Get(page), "Not known to have updated Coop yet: Chi.")
	ana.HearsRules(chi, member.Rules)
	webtest.WantNoText(t, webtest.OpenAsMember(t, ana).Get(page), "Not known to have updated")
}

func TestAnyonePutsTheProgramOnADrive(t *testing.T) {
	tier.Long(t)
	_, _, guests := nodetest.Willow(t, false, "Bo")
	b, drive := webtest.OpenAsMember(t, guests[0]), t.TempDir()
	webtest.WantText(t, b.PostExpecting("/program", http.StatusBadRequest, "do", "drive", "drive", "x"), "no drive or folder")
	webtest.WantText(t, b.Post("/program", "do", "drive", "drive", drive), "The drive is ready")
	if _, err := os.Stat(filepath.Join(drive, handout.Folder, ownArchive)); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(filepath.Join(drive, "coop-invite.txt")); err == nil {
		t.Error("the drive has an invitation")
	}
	readme, err := os.ReadFile(filepath.Join(drive, "coop-readme.txt"))
	if !strings.Contains(string(readme), "newer version takes over") || strings.Contains(string(readme), "Join a co-op") {
		t.Errorf("the instructions are not about updating: %q, %v", readme, err)
	}
}
