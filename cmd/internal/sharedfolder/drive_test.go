package sharedfolder

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/ui/api"
)

// neverMet returns the teller Ana and other members, who have joined through the folder and were never connected.
func neverMet(t *testing.T, names ...string) (dir string, all []*member) {
	dir = filepath.Join(t.TempDir(), "drive")
	check(t, os.Mkdir(dir, 0o755))
	add := func(h *nodetest.House) { all = append(all, &member{h, t, newFolder(h.Node, dir)}) }
	add(nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	ana := all[0]
	for _, name := range names {
		add(nodetest.Join(t, nodetest.NewStreet(), ana.Code(day), name))
	}
	settle(all...)
	admit := ana.Does(decide.OpenProposal{Title: "Members", Effects: []string{"members:" + strings.Join(names, ",")}})
	ana.Votes(admit, proposal.Yes)
	settle(all...)
	return dir, all
}

func (m *member) pay(whom string) record.ID { return m.Does(payments.Pay{Who: whom, Amount: "1 hour"}) }

// problemWith returns the code of the problem that m reports with another's file, or "".
func (m *member) problemWith(other *member) string {
	m.t.Helper()
	status := m.status()
	file := status.FileOf(other.See().Device)
	switch {
	case file == nil:
		m.t.Fatalf("%s's file is not listed: %+v", other.Name, status)
	case file.Problem != nil:
		return file.Problem.Code
	}
	return ""
}

func TestNeighboursVisitsKeepWhatTheFarVillageLacks(t *testing.T) {
	tier.Long(t)
	for name, prepare := range map[string]func(*testing.T, []*member){
		"its file is five weeks old": func(_ *testing.T, all []*member) { sleep(35*day, all...) },
		"its file is 170 days old":   func(_ *testing.T, all []*member) { sleep(170*day, all...) },
		"its file is damaged":        func(t *testing.T, all []*member) { check(t, os.Truncate(all[2].own(), 100)) },
		"it has no file on this drive": func(t *testing.T, all []*member) {
			for _, m := range all {
				check(t, os.Remove(m.own()))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, all := neverMet(t, "Bo", "Di")
			ana, bo, di := all[0], all[1], all[2]
			prepare(t, all)
			ana.restart()
			bo.restart()
			payment := ana.pay("Di")
			settle(ana, bo)
			wool := bo.offer("Wool")
			settle(bo, ana)
			if di.look(); !di.has(payment) || !di.has(wool) {
				t.Errorf("Di's first look did not bring the news: %+v", di.status())
			}
		})
	}
}

func TestUnusableFilesAreNamed(t *testing.T) {
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	ana.offer("Jam")
	ana.look()
	whole := ana.contents()
	flipped := slices.Clone(whole)
	flipped[len(flipped)-20] ^= 1
	name := filepath.Base(ana.own())
	for _, c := range []struct {
		name     string
		contents []byte
		want     string
	}{
		{name, nil, placeholder},
		{name + ".nextcloud", []byte(" "), placeholder},
		{"." + name + ".icloud", []byte("bplist00"), placeholder},
		{name, whole[:len(whole)-1], "letterbox/damaged"},
		{name, flipped, "letterbox/damaged"},
		{name, make([]byte, len(whole)), "letterbox/damaged"},
	} {
		_ = os.Remove(ana.own())
		check(t, os.WriteFile(filepath.Join(dir, c.name), c.contents, 0o644))
		bo.restart()
		bo.visit()
		if got, status := bo.problemWith(ana), bo.status(); got != c.want || status.Others != 0 || status.Warning == nil {
			t.Errorf("%d bytes as %s: the problem is %q, want %q with a warning: %+v",
				len(c.contents), c.name, got, c.want, status)
		}
		check(t, os.Remove(filepath.Join(dir, c.name)))
	}
	check(t, os.WriteFile(ana.own(), whole, 0o644))
	check(t, os.WriteFile(filepath.Join(dir, "old copy.bundle"), whole[:300], 0o644))
	if bo.visit(); bo.problemWith(ana) != "" || bo.status().Warning != nil {
		t.Errorf("with Ana's file whole again: %+v", bo.status())
	}
}

func TestFileWithAGapIsNamedUntilTheAnswerComes(t *testing.T) {
	_, all := neverMet(t, "Bo", "Di")
	ana, bo, di := all[0], all[1], all[2]
	sleep(staleAfter+day, all...)
	for _, title := range []string{"Jam", "Eggs"} {
		bo.offer(title)
		settle(bo, ana)
	}
	di.Sleep(time.Hour)
	if di.look(); di.problemWith(ana) != "letterbox/gap" || di.problemWith(bo) != "letterbox/gap" {
		t.Errorf("Di is not told that the files are of no use: %+v", di.status())
	}
	ana.visit()
	if di.visit(); di.problemWith(ana) != "" || di.status().Warning != nil {
		t.Errorf("after Ana's next visit: %+v", di.status())
	}
}

func TestEmptyFolderInPlaceOfTheDriveIsNotWrittenTo(t *testing.T) {
	dir, all := neverMet(t, "Bo")
	bo := all[1]
	pocket := filepath.Join(t.TempDir(), "pocket")
	check(t, os.Rename(dir, pocket))
	check(t, os.Mkdir(dir, 0o755))
	bo.restart()
	bo.offer("Jam")
	nodetest.Refuse(t, bo.pass(), emptyMount)
	if entries, _ := os.ReadDir(dir); len(entries) > 0 || bo.status().State != api.FolderAbsent {
		t.Errorf("the empty folder has %d files, and is %q", len(entries), bo.status().State)
	}
	check(t, os.Remove(dir))
	check(t, os.Rename(pocket, dir))
	if !bo.look() {
		t.Error("the drive was not written when it came back")
	}
	for _, m := range all {
		check(t, os.Remove(m.own()))
	}
	if !bo.visit() {
		t.Error("a folder from which the files were deleted is no longer used")
	}
}

func TestDriveIsFoundUnderANumberedName(t *testing.T) {
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	jam := ana.offer("Jam")
	ana.look()
	check(t, os.Rename(dir, dir+" backup"))
	check(t, os.Mkdir(dir+"2", 0o755)) // another drive of the same name
	nodetest.Refuse(t, bo.pass(), absent)
	check(t, os.Rename(dir+" backup", dir+" 1"))
	check(t, bo.pass())
	if status := bo.status(); !bo.has(jam) || status.Path != dir || status.FoundAt != dir+" 1" {
		t.Errorf("the drive was not found: %+v", status)
	}
}

func TestCopyOfAMissingFolderIsNotUsed(t *testing.T) {
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	ana.look()
	bo.look()
	check(t, os.CopyFS(dir+"10", os.DirFS(dir)))
	check(t, os.Rename(dir, dir+" pulled"))
	nodetest.Refuse(t, bo.pass(), absent)
}

// attach proposes something with an attachment of the given size, and returns a test for whether a member has that.
func (m *member) attach(size int) (isWith func(*member) bool) {
	file, attached := m.Uploads("quote.pdf", nodetest.PDF(size))
	m.Does(payments.Attach{To: m.Does(decide.OpenProposal{Title: "Roof"}).String(), Attached: attached})
	return func(other *member) bool {
		return nodetest.Ask(other.House, func(v *view.View) bool { return v.HasAttachment(file) })
	}
}

func TestRecordsAreWrittenBeforeManyPhotos(t *testing.T) {
	_, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	ana.Sleep(minWriteInterval)
	isWith := ana.attach(maxQuickPhotoBytes + 2<<20)
	payment := ana.pay("Bo")
	ana.look()
	if size := len(ana.contents()); size > maxQuickPhotoBytes+1<<20 || ana.status().State != api.FolderWriting {
		t.Errorf("the first file has %d bytes, and the folder is %q", size, ana.status().State)
	}
	quick, err := ana.FileSyncer().Read(t.Context(), bytes.NewReader(ana.contents()), "", true)
	check(t, err)
	if !slices.ContainsFunc(quick.Holds, func(id record.ID) bool { return ana.isInPast(payment, id) }) {
		t.Error("the first file lacks the payment")
	}
	if !ana.look() || ana.status().State != api.FolderWritten || ana.look() {
		t.Errorf("the rest did not follow in one write: %+v", ana.status())
	}
	if bo.look(); !isWith(bo) {
		t.Error("the attachment did not arrive")
	}
}

func (m *member) isInPast(earlier, later record.ID) bool {
	return nodetest.Ask(m.House, func(v *view.View) bool {
		refs := find(v.Coop.History(), []record.ID{earlier, later})
		return v.Coop.History().InPast(refs[0], refs[1])
	})
}

func TestAdviceAssumesADriveUntilAProgramIsSeenToCopyTheFolder(t *testing.T) {
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	suggested := func() int {
		return nodetest.Ask(ana.House, func(v *view.View) int { return peers.SuggestedDays(v, 7) })
	}
	for _, want := range []int{15, 0} { // both run at once on two occasions
		sleep(2*time.Hour, all...)
		ana.look()
		bo.offer("Jam")
		bo.look()
		if ana.look(); suggested() != want {
			t.Errorf("Ana is advised %d days, want %d", suggested(), want)
		}
	}
	check(t, os.Rename(dir, dir+" in a pocket"))
	nodetest.Refuse(t, ana.pass(), absent)
	if suggested() != 15 {
		t.Errorf("after the folder has gone, Ana is advised %d days", suggested())
	}
}

func TestDailyDriveNeedsNoLongerVotes(t *testing.T) {
	_, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	for range 5 {
		sleep(day, all...)
		for _, m := range all {
			m.restart()
			m.look()
			m.offer("Jam")
			m.look()
		}
	}
	if days := nodetest.Ask(ana.House, func(v *view.View) int { return peers.SuggestedDays(v, 7) }); days != 0 {
		t.Errorf("Ana is advised %d days", days)
	}
	bo.pay("Ana")
	for wait, want := range map[time.Duration]bool{3 * day: false, 5 * day: true} {
		alarmed := nodetest.Ask(bo.House, func(v *view.View) bool {
			v.Now = v.Now.Add(wait)
			return tellers.Advice(v) != nil
		})
		if alarmed != want {
			t.Errorf("after %v, Bo is alarmed: %v", wait, alarmed)
		}
	}
}

func folderSize(t *testing.T, dir string) (files int, size int64) {
	entries, err := os.ReadDir(dir)
	check(t, err)
	for _, e := range entries {
		info, err := e.Info()
		check(t, err)
		size += info.Size()
	}
	return len(entries), size
}

// TestFolderDoesNotGrowWithoutBound has two members write every other day for 60 days, and every ten days after that. A
// third one keeps up, or never looks again.
func TestFolderDoesNotGrowWithoutBound(t *testing.T) {
	tier.Long(t)
	for name, active := range map[string]int{"everyone syncs": 3, "one has gone": 2} {
		t.Run(name, func(t *testing.T) {
			dir, all := neverMet(t, "Bo", "Cy")
			all = all[:active]
			sizes := map[int]int64{}
			for today, step := 0, 2; today <= 200; today += step {
				all[1].offer("Wool")
				settle(all[1], all[0])
				all[0].offer("Jam")
				settle(all...)
				files, size := folderSize(t, dir)
				sizes[today] = size
				if files != 3 {
					t.Fatalf("the folder has %d files on day %d", files, today)
				}
				if today == 60 {
					step = 10
				}
				sleep(time.Duration(step)*day, all...)
			}
			t.Logf("bytes on days 0, 60, 170 and 200: %d, %d, %d, %d", sizes[0], sizes[60], sizes[170], sizes[200])
			if sizes[200] > 2*sizes[0] || (active == 3 && sizes[60] > 2*sizes[0]) {
				t.Error("the folder has kept growing")
			}
		})
	}
}

func TestIdleFolderSeesNoWritesInSixtyDays(t *testing.T) {
	_, all := neverMet(t, "Bo", "Cy")
	all[1].pay("Ana")
	settle(all...)
	check(t, os.Remove(all[2].own())) // Cy does not use it
	all = all[:2]
	settle(all...)
	for today := range 60 {
		sleep(day, all...)
		for _, m := range all {
			if today%20 == 0 {
				m.restart()
			}
			if m.look() {
				t.Errorf("%s wrote on day %d", m.Name, today)
			}
		}
	}
}
