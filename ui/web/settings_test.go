package web_test

import (
	"errors"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/web"
)

// TestComputer checks renaming and removing a device, through the Settings page's second path.
func TestComputer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	b := openAsMember(t, others[0])
	code := value(t, b.post("/invites", "device", "1"), "code")
	phone := nodetest.Join(t, street, code, "phone")
	street.Meet(others[0], phone, ana)
	phone.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, others[0], phone)
	page := b.get("/computer")
	wantText(t, page, "Settings", "laptop", "phone", "Remove phone permanently")
	wantText(t, b.postExpecting("/computer", http.StatusConflict, "do", "rename", "name", "Аnа"), "Ana", "Use this name anyway")
	page = b.post("/computer", "do", "rename", "name", "Bo Lindqvist")
	if wantText(t, page, "Your name has been saved"); !strings.Contains(page, `value="Bo Lindqvist"`) {
		t.Error("the form does not show the new name")
	}
	page = b.post("/computer", "do", "out", "device", phone.See().Device.String())
	wantText(t, page, "The device has been removed")
	refuseText(t, page, "Remove phone permanently")
	b.postExpecting("/computer", http.StatusBadRequest, "do", "out", "device", others[0].See().Device.String())
	nodetest.AwaitSame(ana, others[0])
	wantText(t, openAsMember(t, ana).get("/people/"+id(others[0])), "Bo Lindqvist", "phone Removed")
}

// TestSeat checks that the teller role moves between a member's devices, and that removing the teller needs a
// successor.
func TestSeat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone, others[0])
	phone.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, phone, others[0])
	a := openAsMember(t, ana)
	key := phone.See().Device.String()
	wantText(t, a.get("/settings"), "laptop Confirms payments and votes", "Use as teller")
	wantText(t, a.post("/settings", "do", "seat", "device", key), "phone Confirms payments and votes")
	nodetest.AwaitSame(ana, phone, others[0])
	wantText(t, a.postExpecting("/settings", http.StatusConflict, "do", "out", "device", key), "must take over",
		"Device that will confirm payments and votes instead")
	a.post("/computer", "do", "out", "device", key, "seat", ana.See().Device.String())
	ana.Await("that it is final", func(d *desk.Desk) bool { return len(d.State.Pending) == 0 })
	wantText(t, a.get("/settings"), "phone Removed", "laptop Confirms payments and votes")
}

// TestLostSeat checks that a member who has lost the only teller is told so, and is offered nothing that would need
// that device.
func TestLostSeat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	backup, laptop := ana.Backup(), ana.See().Device.String()
	ana.Close()
	desktop := nodetest.Restore(t, street, backup, ana.Phrase(), "desk")
	street.Meet(others[0], desktop)
	desktop.Await("Bo", func(d *desk.Desk) bool { return len(d.Peers) == 1 && d.Peers[0].Live })
	desktop.Sleep(time.Minute) // long enough to give up on the laptop
	a := openAsMember(t, desktop)
	page := a.get("/")
	wantText(t, page, "2 of the 2 members can sign", "Replace the tellers")
	for i := 0; i < 3 && strings.Contains(page, `name="key"`); i++ { // the checklist would hide the reminder
		page = a.post("/", "do", "dismiss", "key", value(t, page, "key"))
	}
	refuseText(t, page, "Your recovery phrase is only on this computer")
	page = a.get("/computer")
	wantText(t, page, "can’t be confirmed without this device, and removing it won’t fix that.")
	refuseText(t, page, "Use as teller", "Device that will confirm")
	page = a.post("/computer", "do", "out", "device", laptop, "seat", value(t, page, "seat"))
	wantText(t, page, "Removed", "Replace the tellers")
	refuseText(t, page, "Use as teller")
}

// TestAnew checks the instructions for a member who has lost the only teller and has no one to sign with.
func TestAnew(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	backup := ana.Backup()
	ana.Close()
	desktop := nodetest.Restore(t, street, backup, ana.Phrase(), "desk")
	a := openAsMember(t, desktop)
	wantText(t, a.get("/settings"), "removing it won’t fix that") // even before the search for it times out
	desktop.Sleep(time.Minute)
	a.server.On(&fakeComputer{})
	wantText(t, a.get("/"), "Continue as a new co-op")
	wantText(t, a.get("/sync/others"), "coop --home '/a' down", "coop found --from '/a' You will see", "First sync with")
}

// TestComeBack checks that any member can create a recovery invitation, and that it asks for the recovery phrase.
func TestComeBack(t *testing.T) {
	_, _, others := nodetest.Willow(t, true, "Bo")
	b := openAsMember(t, others[0])
	wantText(t, b.get("/invites"), "recovery invitation")
	page := b.post("/invites", "who", others[0].Whom("Ana"))
	wantText(t, page, "Recovery invitation for Ana", "choose “Restore access”")
	for _, path := range []string{"/join", "/join?back=1"} {
		asked := openAsNewcomer(t).post(path, "do", "look", "code", value(t, page, "code"))
		wantText(t, asked, "Name of this computer", "Recovery phrase", "I have lost my recovery phrase")
	}
}

// TestCopy checks that a copied data folder signs nothing until the user confirms that it is the only copy.
func TestCopy(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Close()
	dir := filepath.Dir(ana.Home.StoreDir())
	moved := filepath.Join(t.TempDir(), "moved")
	if err := os.CopyFS(moved, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	err := filepath.WalkDir(moved, func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			return os.Chmod(path, 0o600)
		}
		return errors.Join(err, os.Chmod(path, 0o700))
	})
	if err != nil {
		t.Fatal(err)
	}
	ana.At(moved)
	ana.Reopen()
	a := openAsMember(t, ana)
	wantText(t, a.get("/computer"), "This is the only copy")
	a.postExpecting("/offers/new", http.StatusInternalServerError, "kind", "offer", "title", "Bread")
	refuseText(t, a.post("/computer", "do", "trust"), "This is the only copy")
	a.post("/offers/new", "kind", "offer", "title", "Bread")
}

// TestLeave checks that leaving shows what is still open and needs the co-op's name.
func TestLeave(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	b, who := openAsMember(t, others[0]), others[0].See().Me.ID
	b.post("/offers/new", "kind", "offer", "title", "Bread")
	wantText(t, b.get("/settings"), "Balance in hours 0 h", "Your listings1", "Bread")
	wantText(t, b.postExpecting("/settings", http.StatusBadRequest, "do", "leave", "coop", "Willow"), "type the name of the co-op")
	b.post("/computer", "do", "leave", "coop", "Willow Street")
	awaitGone(ana, who)
	wantText(t, openAsMember(t, ana).get("/people/"+who.String()), "Left the co-op")
	wantText(t, b.get("/"), "You have left Willow Street")
	for _, path := range []string{"/people", "/people/" + who.String(), "/people/register", "/invites", "/computer", "/sync",
		"/sync/others", "/trouble", "/find?q=a"} {
		b.get(path)
	}
}

// TestStop checks that stopping Coop shows a last page.
func TestStop(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	p := openAsMember(t, ana)
	down := false
	p.server.Attach(ana.Node, api.Process{Down: func() { down = true }})
	wantText(t, p.post("/computer", "do", "stop"), "Coop has stopped")
	if !down {
		t.Error("the node was not stopped")
	}
}

// TestSync checks the Sync page with a peer, without one, and after catching up.
func TestSync(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	others[0].Await("Ana's digest", func(d *desk.Desk) bool { return len(d.Peers) > 0 && d.Peers[0].Equal })
	b := openAsMember(t, others[0])
	wantText(t, b.get("/sync"), "Up to date", "Ana", "In sync", "None of your changes are waiting to sync.")
	wantText(t, b.post("/sync"), "Sync started")
	others[0].Does(wish.AddListing{Listing: listingCalled("Bread")})
	others[0].Await("that Ana has the bread", func(d *desk.Desk) bool { return d.Peers[0].Equal })
	street.Part(ana)
	others[0].Await("alone", func(d *desk.Desk) bool { return len(d.Peers) == 0 })
	others[0].Reopen()
	b = openAsMember(t, others[0])
	others[0].Does(wish.Pay{Who: "Ana", Amount: "1", Unit: "hour"})
	page := b.get("/sync")
	wantText(t, page, "No one reachable", "1 change is saved only on this computer", "1 h to Ana",
		"Tellers are the members whose computers confirm", "1 item is waiting for confirmation")
	refuseText(t, page, "coop ", "minutes", "Bread")
	refuseText(t, b.post("/sync"), "Sync started")
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	refuseText(t, b.get("/sync"), "1 h to Ana")
}

// TestSyncWords checks that the sync indicator shows the most urgent status.
func TestSyncWords(t *testing.T) {
	since, wrong := time.Now(), &api.Said{Text: "x"}
	peer := func(equal bool, left uint64) api.Peer {
		return api.Peer{Live: true, Heard: since, Equal: equal, Receiving: left}
	}
	busy := api.Status{Kept: 2, Peers: []api.Peer{peer(true, 0), peer(false, 3)}}
	for _, c := range []struct {
		says    string
		trouble int
		status  api.Status
	}{
		{"Needs attention changes can’t be saved", 1, api.Status{Broken: wrong, ShutOut: wrong, Peers: busy.Peers}},
		{"Needs attention 2 new problems", 2, busy},
		{"Needs attention another computer refused to sync", 0, api.Status{ShutOut: wrong, Alone: &since}},
		{"No one reachable changes will sync later", 0, api.Status{}},
		{"No one reachable since", 0, api.Status{Alone: &since, Peers: []api.Peer{{Equal: true}}}},
		{"No one reachable 2 changes are waiting to sync", 0, api.Status{Alone: &since, Kept: 2}},
		{"Syncing 3 changes left", 0, busy},
		{"Waiting to sync 2 changes", 0, api.Status{Kept: 2, Peers: []api.Peer{peer(true, 0)}}},
		{"Syncing ", 0, api.Status{Peers: []api.Peer{peer(false, 0)}}},
		{"Up to date with 1 computer", 0, api.Status{Peers: []api.Peer{peer(true, 0), peer(false, 0)}}},
	} {
		if got := web.SyncWord(c.status, c.trouble); !strings.HasPrefix(got, c.says) {
			t.Errorf("it says %q, not %q", got, c.says)
		}
	}
}

// TestStandstill checks that Home warns when the tellers have been offline for days, and not before.
func TestStandstill(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	b := openAsMember(t, bo)
	nodetest.Decide([]string{"tellers:Ana,Bo,Chiara"}, ana, bo, chiara)
	refuseText(t, b.get("/"), "ry to contact them")
	street.Part(ana)
	street.Part(chiara)
	bo.Does(wish.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	bo.Sleep(time.Hour)
	refuseText(t, b.get("/"), "ry to contact them")
	bo.Sleep(2 * 24 * time.Hour)
	wantText(t, b.get("/"), "tellers", "Try to contact them")
}

// TestTheme checks that a chosen theme is set before the style sheet loads, and that an unknown one is ignored.
func TestTheme(t *testing.T) {
	a := openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for _, c := range [][2]string{{"dark", "dark"}, {"light", "light"}, {"pink", ""}, {"", ""}} {
		a.post("/computer", "do", "theme", "theme", c[0])
		head, _, _ := strings.Cut(a.get("/offers"), "<link")
		if own := strings.Contains(head, "data-theme"); own != (c[1] != "") || own &&
			(!strings.Contains(head, `data-theme="`+c[1]+`"`) || !strings.Contains(head, `name="color-scheme" content="`+c[1]+`"`)) {
			t.Errorf("theme %q gives %s", c[0], head)
		}
	}
}

// TestReseat checks that members replace a lost teller by passing a text between their pages.
func TestReseat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	street.Part(ana)
	b, c := openAsMember(t, bo), openAsMember(t, chiara)
	bo.Does(wish.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	for _, h := range []*nodetest.House{bo, chiara} { // a jump of the clock would end unfinished handshakes
		h.Await("the other", func(d *desk.Desk) bool { return len(d.Peers) == 1 && d.Peers[0].Live })
	}
	bo.Sleep(time.Minute) // long enough to give up on Ana
	wantText(t, b.get("/sync"), "Replace the tellers")
	if n := strings.Count(b.get("/sync/others"), `" checked>`); n != 2 {
		t.Errorf("%d of the 2 recommended members are preselected", n)
	}
	page := b.post("/sync/others", "do", "replace", "who", id(bo))
	wantText(t, page, "You have signed", "1 of 2 signatures", "Not yet signed by")
	text := regexp.MustCompile(`name="text" value="([^"]*)"`).FindStringSubmatch(page)[1]
	text = strings.ReplaceAll(html.UnescapeString(text), "\n", "\r\n") // as browsers send it
	c.postExpecting("/sync/others", http.StatusBadRequest, "do", "look", "text", "no such thing")
	wantText(t, c.post("/sync/others", "do", "look", "text", text, "once", "t"), "Review before signing", "Signed by Bo")
	wantText(t, c.post("/sync/others", "do", "sign", "text", text, "once", "t"), "The tellers are now: B Bo")
	nodetest.AwaitSame(bo, chiara)
	wantText(t, b.get("/sync"), "confirm payments and votes. B Bolaptop This computer")
}

// TestSyncOtherVersion checks that the Sync page reports a peer with an incompatible version, and who must update.
func TestSyncOtherVersion(t *testing.T) {
	a := openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	refuseText(t, a.get("/sync"), "version of Coop")
	wantText(t, a.server.SyncPageAfter(*reason.New(replica.PeerVersion, 2, 1)), "runs a newer version of Coop",
		"install the latest version of Coop here")
	wantText(t, a.server.SyncPageAfter(*reason.New(replica.PeerOlder, 0, 1)), "runs an older version of Coop",
		"Ask its owner to install")
}

// TestLostDeviceSelected checks that the page for a lost device opens the form of the device that the link names,
// and never offers to remove this computer.
func TestLostDeviceSelected(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	var key string
	for _, name := range []string{"phone", "tablet"} {
		device := nodetest.Join(t, street, ana.DeviceCode(0), name)
		street.Meet(ana, device)
		device.Await("joined", nodetest.Joined)
		key = device.See().Device.String()
	}
	page := openAsMember(t, ana).get("/computer/lost?device=" + key)
	wantText(t, page, "Remove phone permanently", "Remove tablet permanently")
	refuseText(t, page, "Remove laptop")
	if open := strings.Split(page, "<details open>"); len(open) != 2 || hiddenValue(open[1], "device") != key {
		t.Errorf("%d forms are open, want only the tablet's", len(open)-1)
	}
}
