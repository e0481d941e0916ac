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

	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web"
)

// TestComputer: somebody takes another name, and takes a lost computer out.
func TestComputer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	b := sit(t, others[0])
	code := value(t, b.post("/invites", "device", "1"), "code")
	phone := nodetest.Join(t, street, code, "phone")
	street.Meet(others[0], phone, ana)
	phone.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, others[0], phone)
	page := b.get("/computer")
	says(t, page, "laptop", "phone", "Take it out for ever")
	says(t, b.posted("/computer", http.StatusConflict, "do", "rename", "name", "Аnа"), "looks like the name of Ana",
		"I want that name all the same")
	says(t, b.post("/computer", "do", "rename", "name", "Bo Lindqvist"), "Bo Lindqvist")
	b.post("/computer", "do", "out", "device", phone.See().Device.String())
	b.posted("/computer", http.StatusBadRequest, "do", "out", "device", others[0].See().Device.String())
	nodetest.AwaitSame(ana, others[0])
	says(t, sit(t, ana).get("/people/"+id(others[0])), "Bo Lindqvist", "Names before Bo", "phonetaken out")
}

// TestSeat: who keeps the minutes lets another computer of theirs take over, and takes the first out.
func TestSeat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone, others[0])
	phone.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, phone, others[0])
	a := sit(t, ana)
	key := phone.See().Device.String()
	says(t, a.get("/computer"), "laptopkeeps the minutes", "Let it keep the minutes")
	says(t, a.post("/computer", "do", "seat", "device", key), "phonekeeps the minutes")
	nodetest.AwaitSame(ana, phone, others[0])
	says(t, a.posted("/computer", http.StatusConflict, "do", "out", "device", key), "must take over in the same step",
		"Who keeps the minutes in its place")
	a.post("/computer", "do", "out", "device", key, "seat", ana.See().Device.String())
	ana.Await("that it is final", func(d *desk.Desk) bool { return len(d.State.Pending) == 0 })
	says(t, a.get("/computer"), "phonetaken out", "laptopkeeps the minutes")
}

// TestLostSeat: who comes back while the computer that alone keeps the minutes is lost is told so on the first page, and
// is offered nothing that waits for that computer.
func TestLostSeat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	backup, laptop := ana.Backup(), ana.See().Device.String()
	ana.Close()
	desktop := nodetest.Restore(t, street, backup, ana.Phrase(), "desk")
	street.Meet(others[0], desktop)
	desktop.Await("Bo", func(d *desk.Desk) bool { return len(d.Peers) == 1 && d.Peers[0].Live })
	desktop.Sleep(time.Minute) // so long it looked for the laptop
	a := sit(t, desktop)
	page := a.get("/")
	says(t, page, "nothing becomes final", "2 of 2 members can sign", "Put others in their place")
	hush(t, page, "Your 24 words are only on this computer", "Write your 24 words on paper")
	page = a.get("/computer")
	says(t, page, "Nothing becomes final without it, and taking it out does not change that.")
	hush(t, page, "Let it keep the minutes", "Who keeps the minutes in its place")
	page = a.post("/computer", "do", "out", "device", laptop, "seat", value(t, page, "seat"))
	says(t, page, "taken out", "Put others in their place")
	hush(t, page, "Let it keep the minutes")
}

// TestAnew: who was alone with a computer that is lost is told how the co-op goes on, word by word.
func TestAnew(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	backup := ana.Backup()
	ana.Close()
	desktop := nodetest.Restore(t, street, backup, ana.Phrase(), "desk")
	a := sit(t, desktop)
	says(t, a.get("/computer"), "taking it out does not change that") // from the first moment on
	desktop.Sleep(time.Minute)
	a.window.On(&shelf{})
	says(t, a.get("/"), "the co-op can only go on anew", "Go on anew")
	says(t, a.get("/sync/others"), "coop --home '/a' down", "coop found --from '/a' It shows", "First get the news")
}

// TestComeBack: with the code that any member can make, a page asks for the 24 words, and only who has none for a name.
func TestComeBack(t *testing.T) {
	_, _, others := nodetest.Willow(t, true, "Bo")
	b := sit(t, others[0])
	says(t, b.get("/invites"), "With this code they come back by their 24 words.")
	page := b.post("/invites", "who", others[0].Whom("Ana"))
	says(t, page, "For Ana to come back", "choose Come back, and type their 24 words")
	for _, path := range []string{"/join", "/join?back=1"} {
		asked := stand(t).post(path, "do", "look", "code", value(t, page, "code"))
		says(t, asked, "What you call this computer", "Your 24 words", "I do not have the 24 words any more")
	}
}

// TestCopy: a home that was copied signs nothing until its person says that it is the only one.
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
	a := sit(t, ana)
	says(t, a.get("/computer"), "This is the only copy")
	a.posted("/offers/new", http.StatusInternalServerError, "kind", "offer", "title", "Bread")
	hush(t, a.post("/computer", "do", "trust"), "This is the only copy")
	a.post("/offers/new", "kind", "offer", "title", "Bread")
}

// TestLeave: who leaves sees what they leave, and says the co-op's name.
func TestLeave(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	b, who := sit(t, others[0]), others[0].See().Me.ID
	b.post("/offers/new", "kind", "offer", "title", "Bread")
	says(t, b.get("/computer"), "Offers and needs of yours1", "Bread")
	says(t, b.posted("/computer", http.StatusBadRequest, "do", "leave", "coop", "Willow"), "type the name of the co-op")
	b.post("/computer", "do", "leave", "coop", "Willow Street")
	awaitGone(ana, who)
	says(t, sit(t, ana).get("/people/"+who.String()), "Has left")
	says(t, b.get("/"), "left the co-op")
	for _, path := range []string{"/people", "/people/" + who.String(), "/people/register", "/invites", "/computer", "/sync",
		"/sync/others", "/trouble", "/find?q=a"} {
		b.get(path)
	}
}

// TestStop: the window says that it closes before it does.
func TestStop(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	p := sit(t, ana)
	down := false
	p.window.Attach(ana.Node, api.Process{Down: func() { down = true }})
	says(t, p.post("/computer", "do", "stop"), "Coop has stopped on this computer")
	if !down {
		t.Error("it has not")
	}
}

// TestSync: the window says how this computer stands with others, the most urgent first.
func TestSync(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	b := sit(t, others[0])
	says(t, b.get("/sync"), "Up to date", "Ana", "the same as here", "Somebody else has all that you did.")
	b.post("/sync")
	others[0].Does(wish.AddListing{Listing: listingCalled("Bread")})
	others[0].Await("that Ana has the bread", func(d *desk.Desk) bool { return d.Peers[0].Equal })
	street.Part(ana)
	others[0].Await("alone", func(d *desk.Desk) bool { return len(d.Peers) == 0 })
	others[0].Reopen()
	b = sit(t, others[0])
	others[0].Does(wish.Pay{Who: "Ana", Amount: "1", Unit: "hour"})
	page := b.get("/sync")
	says(t, page, "Alone", "since", "1 not shared yet", "pays 1.00 hour to Ana", "Who keeps the minutes",
		"One thing stands in pencil")
	hush(t, page, "coop ", "teller")
	hush(t, page, "Bread")
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	hush(t, b.get("/sync"), "pays")
}

// TestSyncWords: a computer stands with others in one of five words, of which the most urgent is said.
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
		{"Needs attention nothing can be written now", 1, api.Status{Broken: wrong, ShutOut: wrong, Peers: busy.Peers}},
		{"Needs attention 2 new in trouble", 2, busy},
		{"Needs attention somebody closed the door", 0, api.Status{ShutOut: wrong, Alone: &since}},
		{"Alone kept here until somebody is near", 0, api.Status{}},
		{"Alone since", 0, api.Status{Alone: &since, Peers: []api.Peer{{Equal: true}}}},
		{"Alone since", 0, api.Status{Alone: &since, Kept: 2}},
		{"Syncing 3 left", 0, busy},
		{"Saved here, not shared yet 2", 0, api.Status{Kept: 2, Peers: []api.Peer{peer(true, 0)}}},
		{"Syncing ", 0, api.Status{Peers: []api.Peer{peer(false, 0)}}},
		{"Up to date with one computer", 0, api.Status{Peers: []api.Peer{peer(true, 0), peer(false, 0)}}},
	} {
		if got := web.SyncWord(c.status, c.trouble); !strings.HasPrefix(got, c.says) {
			t.Errorf("it says %q, not %q", got, c.says)
		}
	}
}

// TestStandstill: the first page says when nothing becomes final because others are away, and what to do; and nothing
// when all is well.
func TestStandstill(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	b := sit(t, bo)
	nodetest.Decide([]string{"tellers:Ana,Bo,Chiara"}, ana, bo, chiara)
	hush(t, b.get("/"), "becomes final", "minutes stand still")
	street.Part(ana)
	street.Part(chiara)
	bo.Does(wish.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	bo.Sleep(time.Hour)
	hush(t, b.get("/"), "becomes final")
	bo.Sleep(2 * 24 * time.Hour)
	says(t, b.get("/"), "Too few who keep the minutes can be reached from here, so nothing becomes final", "Try to reach them")
}

// TestTheme: pages are light or dark as the system says, until somebody chooses. What is chosen stands in a page from its
// beginning on.
func TestTheme(t *testing.T) {
	a := sit(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for _, c := range [][2]string{{"dark", "dark"}, {"light", "light"}, {"pink", ""}, {"", ""}} {
		a.post("/computer", "do", "theme", "theme", c[0])
		head, _, _ := strings.Cut(a.get("/offers"), "<link")
		if own := strings.Contains(head, "data-theme"); own != (c[1] != "") || own &&
			(!strings.Contains(head, `data-theme="`+c[1]+`"`) || !strings.Contains(head, `name="color-scheme" content="`+c[1]+`"`)) {
			t.Errorf("who chose %q gets %s", c[0], head)
		}
	}
}

// TestReseat: who keeps the minutes is lost, and the others sign somebody else into the place.
func TestReseat(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	street.Part(ana)
	b, c := sit(t, bo), sit(t, chiara)
	bo.Does(wish.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	for _, h := range []*nodetest.House{bo, chiara} { // a leap of the clock cuts who has not been let in yet
		h.Await("the other", func(d *desk.Desk) bool { return len(d.Peers) == 1 && d.Peers[0].Live })
	}
	bo.Sleep(time.Minute) // so long it looked for Ana
	says(t, b.get("/sync"), "Put others in their place")
	if n := strings.Count(b.get("/sync/others"), `" checked>`); n != 2 {
		t.Errorf("the form has %d of the 2 chosen who are advised", n)
	}
	page := b.post("/sync/others", "do", "replace", "who", id(bo))
	says(t, page, "You have signed", "1 of 2 have", "Not yet by")
	text := regexp.MustCompile(`(?s)<textarea class="vh"[^>]*>(.*?)</textarea>`).FindStringSubmatch(page)[1]
	text = strings.ReplaceAll(html.UnescapeString(text), "\n", "\r\n") // as browsers send it
	c.posted("/sync/others", http.StatusBadRequest, "do", "look", "text", "no such thing")
	says(t, c.post("/sync/others", "do", "look", "text", text), "What you would sign", "Signed by Bo")
	says(t, c.post("/sync/others", "do", "sign", "text", text), "It is done", "Bo")
	nodetest.AwaitSame(bo, chiara)
	says(t, b.get("/people"), "Keeps the minutesBo")
}
