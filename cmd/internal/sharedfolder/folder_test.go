package sharedfolder

import (
	"bytes"
	"image/color"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m, goleak.Cleanup(nodetest.RunDir())) }

const day = 24 * time.Hour

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A member is a node that has no peers, and syncs through a folder when the test says so.
type member struct {
	*nodetest.House
	t      *testing.T
	folder *folder
}

// apart disconnects houses, and gives them one folder.
func apart(t *testing.T, street *nodetest.Street, houses ...*nodetest.House) (dir string, all []*member) {
	dir = t.TempDir()
	for _, h := range houses {
		street.Part(h)
		all = append(all, &member{h, t, newFolder(h.Node, dir)})
	}
	return dir, all
}

// threeApart returns Ana, the teller, with Bo and Cy, whose files are all up to date.
func threeApart(t *testing.T) (dir string, ana, bo, cy *member) {
	street, founder, others := nodetest.Willow(t, true, "Bo", "Cy")
	dir, all := apart(t, street, founder, others[0], others[1])
	settle(all...)
	return dir, all[0], all[1], all[2]
}

func (m *member) restart() {
	m.Reopen()
	place := m.folder.place
	m.folder = newFolder(m.Node, m.folder.chosen)
	m.folder.place = place
}

func (m *member) own() string { return m.folder.path(m.folder.local.ownName) }

func (m *member) contents() []byte {
	b, _ := os.ReadFile(m.own())
	return b
}

// look runs one pass, and reports whether it wrote. Each encryption gives other bytes.
func (m *member) look() (wrote bool) {
	m.t.Helper()
	check(m.t, m.folder.observe(m.t.Context()))
	before := m.contents()
	check(m.t, m.pass())
	return !bytes.Equal(before, m.contents())
}

// pass syncs once and tells the node the result, as a [Syncer] does.
func (m *member) pass() error {
	m.t.Helper()
	failure := m.folder.sync(m.t.Context())
	check(m.t, m.SetFolder(m.t.Context(), m.folder.describe(failure)))
	return failure
}

// status returns the folder as pages and programs see it.
func (m *member) status() api.FolderResponse {
	m.t.Helper()
	client := api.Direct(allapi.New(m.Node, words.English, api.Process{}))
	status, err := api.Call(m.t.Context(), client, allapi.StatusRoute, allapi.StatusRequest{})
	check(m.t, err)
	return *status.Folder
}

// visit is a pass a minute after the previous one.
func (m *member) visit() (wrote bool) {
	m.t.Helper()
	m.Sleep(minWriteInterval)
	return m.look()
}

// settle has the members take turns until a whole round writes nothing.
func settle(all ...*member) {
	all[0].t.Helper()
	for range 12 {
		wrote := false
		for _, m := range all {
			wrote = m.visit() || wrote
		}
		if !wrote {
			return
		}
	}
	all[0].t.Fatal("the files are rewritten for ever")
}

func sleep(d time.Duration, all ...*member) {
	for _, m := range all {
		m.Sleep(d)
	}
}

func (m *member) has(id record.ID) bool {
	return nodetest.Ask(m.House, func(v *view.View) bool {
		_, held := v.Coop.History().Find(id)
		return held
	})
}

func (m *member) offer(title string) record.ID {
	id, _ := m.Offers(title)
	return id
}

// recordsInFile returns the number of records in the member's file.
func (m *member) recordsInFile() int {
	came, err := m.FileSyncer().Read(m.t.Context(), bytes.NewReader(m.contents()), "", true)
	check(m.t, err)
	return came.Known + came.Records
}

func TestIdleComputersWriteNothing(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	jam := bo.offer("Jam")
	settle(ana, bo, cy)
	if !ana.has(jam) || !cy.has(jam) {
		t.Fatal("the listing did not arrive")
	}
	for _, pause := range []time.Duration{time.Minute, 2 * time.Hour, 8 * day} {
		sleep(pause, ana, bo, cy)
		cy.restart()
		for _, m := range []*member{ana, bo, cy} {
			if m.visit() {
				t.Errorf("%s wrote after an idle %v", m.Name, pause)
			}
		}
	}
}

func TestOnlyTypingWaitsForItsMinute(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	poll := ana.Does(decide.OpenProposal{Title: "Paint the shed"})
	settle(ana, bo, cy)
	draft := bo.Does(decide.DraftProposal{Title: "Rules", Text: "No dogs."})
	for what, change := range map[string]func(){
		"vote":    func() { bo.Votes(poll, proposal.Yes) },
		"payment": func() { bo.Does(payments.Pay{Who: "Ana", Amount: "1 hour"}) },
		"listing": func() { bo.offer("Jam") },
	} {
		change()
		if got := bo.status().State; got != api.FolderWriting {
			t.Errorf("before the %s is written, the folder is %q", what, got)
		}
		if !bo.look() || bo.status().State != api.FolderWritten {
			t.Errorf("the %s was not written at once: %+v", what, bo.status())
		}
	}
	bo.Does(decide.EditText{Draft: draft.String(), Text: "No dogs or cats."})
	if bo.look() || bo.status().State != api.FolderWriting {
		t.Errorf("typing was written within a minute, or is not said to wait: %+v", bo.status())
	}
	if !bo.visit() || bo.status().State != api.FolderWritten {
		t.Errorf("typing was not written after the minute: %+v", bo.status())
	}
	cy.offer("Bread")
	cy.look()
	if bo.look() || bo.status().State != api.FolderWritten {
		t.Errorf("what another file has was written at once, or is said to wait: %+v", bo.status())
	}
}

func TestTellersWhoNeverMeetConfirmAPayment(t *testing.T) {
	for name, present := range map[string]int{"all three": 3, "one is away": 2} {
		t.Run(name, func(t *testing.T) {
			street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
			nodetest.Decide([]string{"tellers:Ana,Bo,Cy"}, ana, others[0])
			nodetest.AwaitSame(ana, others[0], others[1])
			_, all := apart(t, street, ana, others[0], others[1])
			all = all[:present]
			payment := ana.Does(payments.Pay{Who: "Bo", Amount: "1 hour"})
			for _, m := range all {
				m.Close()
			}
			confirmed := 0
			for round := 0; round < 6 && confirmed < present; round++ {
				confirmed = 0
				for _, m := range all {
					m.restart()
					m.visit()
					if m.has(payment) && nodetest.Ask(m.House, func(v *view.View) int { return v.Coop.Provisional() }) == 0 {
						confirmed++
					}
					m.Close()
				}
			}
			if confirmed < present {
				t.Errorf("%d of %d tellers see the payment confirmed", confirmed, present)
			}
		})
	}
}

func TestHalfCopiedFileIsNotAnsweredWithTheHistory(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	jam := ana.offer("Jam")
	ana.visit()
	whole := ana.contents()
	for _, cut := range []int{0, 200, len(whole) / 2, len(whole) - 1} {
		check(t, os.WriteFile(ana.own(), whole[:cut], 0o644))
		bo.restart()
		bo.offer("Bread")
		bo.visit()
		if n := bo.recordsInFile(); n > 8 {
			t.Errorf("with %d bytes of Ana's file, Bo wrote %d records", cut, n)
		}
	}
	check(t, os.WriteFile(ana.own(), whole, 0o644))
	settle(bo, cy, ana)
	nodetest.AwaitSame(ana.House, bo.House, cy.House)
	if !bo.has(jam) {
		t.Error("the listing was lost")
	}
}

func TestConflictingCopiesLoseNothing(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	old := ana.contents()
	jam := ana.offer("Jam")
	ana.visit()
	check(t, os.Rename(ana.own(), strings.TrimSuffix(ana.own(), ".bundle")+" (conflicted copy).bundle"))
	check(t, os.WriteFile(ana.own(), old, 0o644))
	if bo.visit(); !bo.has(jam) {
		t.Error("the conflicting copy was not read")
	}
	if !ana.visit() {
		t.Error("Ana left the old version of her file")
	}
	settle(ana, bo, cy)
}

func TestMemberReturnsAfterMonths(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	sleep(staleAfter+day, ana, bo, cy)
	var offers []record.ID
	for _, title := range []string{"Jam", "Bread", "Eggs"} {
		offers = append(offers, ana.offer(title))
		settle(ana, bo)
	}
	if n := ana.recordsInFile(); n > 2 {
		t.Errorf("Ana's file keeps %d records for Cy, whose file is stale", n)
	}
	settle(cy, ana, bo)
	for _, id := range offers {
		if !cy.has(id) {
			t.Error("Cy did not catch up")
		}
	}
}

func TestReaderWithoutAFileGetsWhatTheFilesOmit(t *testing.T) {
	street, founder, others := nodetest.Willow(t, true, "Bo", "Cy")
	_, all := apart(t, street, founder, others[0], others[1])
	ana, bo, cy := all[0], all[1], all[2]
	jam, photos := ana.Offers("Jam", nodetest.Picture(color.Black))
	settle(ana, bo)
	ana.offer("Bread")
	settle(ana, bo)
	ana.restart()
	bo.Close()
	settle(cy, ana)
	if !cy.has(jam) {
		t.Fatal("Cy did not get the older listing")
	}
	cy.AwaitPhotos(true, photos[0].Small)
}

func TestNewcomerJoinsThroughTheFolder(t *testing.T) {
	dir, ana, bo, cy := threeApart(t)
	house := nodetest.Join(t, nodetest.NewStreet(), ana.Code(day), "Dee")
	dee := &member{house, t, newFolder(house.Node, dir)}
	settle(dee, bo, ana, cy)
	if !dee.See().Joined {
		t.Error("Dee has not joined")
	}
}

func TestRemovedDevicesFileIsDeletedOnce(t *testing.T) {
	street, founder, others := nodetest.Willow(t, true, "Bo")
	laptop := nodetest.Join(t, street, others[0].DeviceCode(day), "laptop")
	street.Meet(founder, others[0], laptop)
	laptop.Await("it has joined", nodetest.Joined)
	nodetest.AwaitSame(founder, others[0], laptop)
	_, all := apart(t, street, founder, others[0], laptop)
	ana, bo, lost := all[0], all[1], all[2]
	settle(all...)
	street.Meet(ana.House, bo.House)
	nodetest.AwaitSame(ana.House, bo.House)
	bo.Does(computer.RevokeDevice{Device: lost.DataDir.Device().Public().String()})
	nodetest.AwaitSame(ana.House, bo.House)
	lost.offer("Jam")
	settle(lost, ana, bo)
	if _, err := os.Stat(lost.own()); !os.IsNotExist(err) {
		t.Errorf("the laptop's file is still there: %v", err)
	}
	if status := lost.status(); status.Others != 0 || status.Unreadable != 2 || status.State != api.FolderFailed {
		t.Errorf("the laptop can read the others' files: %+v", status)
	}
}

func TestFolderDoesNotShortenTheCheckAfterAReboot(t *testing.T) {
	_, ana, bo, _ := threeApart(t)
	jam := ana.offer("Jam")
	ana.visit()
	bo.Close()
	check(t, os.RemoveAll(filepath.Join(os.Getenv("XDG_RUNTIME_DIR"), "coop")))
	bo.restart()
	if wrote := bo.look(); !wrote || !bo.has(jam) {
		t.Fatal("Bo did not sync through the folder")
	}
	bo.Refuses(payments.Pay{Who: "Ana", Amount: "1 hour"}, "home/unasked")
	bo.restart() // closing must not end the check either
	bo.Refuses(payments.Pay{Who: "Ana", Amount: "1 hour"}, "home/unasked")
}

func TestFolderDoesNotEndASoleTellersWait(t *testing.T) {
	_, ana, bo, cy := threeApart(t)
	id := ana.Does(decide.OpenProposal{Title: "Paint the shed"})
	settle(ana, bo, cy)
	bo.Votes(id, proposal.Yes)
	bo.visit()
	isOpen := func() bool {
		return nodetest.Ask(ana.House, func(v *view.View) bool { return v.State.Proposals.Unclosed(id) })
	}
	deadline := nodetest.Ask(ana.House, func(v *view.View) time.Time {
		p, _ := v.State.Proposals.Proposals.Get(id)
		return time.UnixMilli(p.ClosesAt)
	})
	sleep(deadline.Sub(ana.Now())+day, ana, bo, cy)
	for range 2 {
		ana.restart()
		settle(ana)
		ana.offer("Jam")
		if settle(ana); !isOpen() {
			t.Fatal("a file from before the deadline closed the vote")
		}
	}
	cy.offer("Bread")
	settle(cy, ana)
	ana.offer("Eggs")
	if settle(ana); isOpen() {
		t.Error("the vote is open although Bo has voted and Cy was heard after the deadline")
	}
}

func TestDriveIsUsedWhenItAppears(t *testing.T) {
	dir, ana, bo, _ := threeApart(t)
	box, err := Open(bo.Node, t.TempDir())
	check(t, err)
	check(t, box.Choose(` "`+dir+`/" `))
	jam := ana.offer("Jam")
	ana.visit()
	check(t, os.Rename(dir, dir+"-unplugged"))
	stop := box.Start()
	defer stop()
	for start := time.Now(); ; time.Sleep(10 * time.Millisecond) {
		if _, failure := box.Status(); reason.Is(failure, absent) {
			break
		}
		if time.Since(start) > time.Minute {
			t.Fatal("the missing folder was not reported")
		}
	}
	check(t, box.Choose(dir)) // as a start with the same flag does
	check(t, os.Rename(dir+"-unplugged", dir))
	bo.Await("the listing", func(v *view.View) bool { return v.State.Listings.Has(jam) })
	bread := bo.offer("Bread")
	stop()
	if ana.visit(); !ana.has(bread) {
		t.Error("the change of the last minute was not written before stopping")
	}
}

func TestChoiceIsCheckedAndRemembered(t *testing.T) {
	data, dir := t.TempDir(), t.TempDir()
	n := nodetest.Found(t, nodetest.NewStreet(), "Ana").Node
	box, err := Open(n, data)
	check(t, err)
	check(t, box.Choose(dir))
	file := filepath.Join(dir, "notes.txt")
	check(t, os.WriteFile(file, nil, 0o600))
	for typed, code := range map[string]string{
		"Coop": "letterbox/relative", filepath.Join(dir, "typo"): "letterbox/no-folder", file: "letterbox/no-folder",
	} {
		nodetest.Refuse(t, box.Choose(typed), code)
	}
	for _, want := range []string{dir, ""} {
		box, err = Open(n, data)
		check(t, err)
		if got := box.path(); got != want {
			t.Errorf("the folder is %q after a restart, want %q", got, want)
		}
		check(t, box.Choose(""))
	}
}
