package compat

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/cmd/internal/release"
)

var pin = flag.String("pin", "", "add the fixture of this `commit`")

// TestPin adds the fixture of the release named by -pin, and freezes the story that wrote it.
func TestPin(t *testing.T) {
	if *pin == "" {
		t.Skip("run by make pin")
	}
	path := filepath.Join(fixtureDir, *pin, fixtureFile)
	if _, err := os.Stat(path); err == nil {
		t.Fatalf("%s exists, and fixtures are never replaced", path)
	}
	program := releasedProgram(t, *pin)
	backdated, err := release.BackdatedProgram(*pin, backdatedDays)
	check(t, err)
	later, err := release.BackdatedProgram(*pin, laterDays)
	check(t, err)
	fast, err := release.BackdatedProgram(*pin, -backdatedDays)
	check(t, err)
	fastProgram = func(testing.TB) string { return fast }
	s, second, third, fourth, fifth, sixth, tax := tellAll(t, program, backdated, later)
	for _, home := range slices.Concat(finalHomes, secondHomes, []string{"files"}) {
		check(t, os.CopyFS(s.path("fixture/"+home), os.DirFS(s.path(home))))
	}
	for _, home := range secondHomes {
		check(t, os.CopyFS(s.path("fixture/"+thirdFolder+home), os.DirFS(third.path(home))))
	}
	check(t, os.WriteFile(s.path("fixture/"+thirdFolder+"ledger.audit"), readFile(t, third.path("ledger.audit")), 0o600))
	check(t, os.CopyFS(s.path("fixture/"+fourthFolder+"eva"), os.DirFS(fourth.path("eva"))))
	check(t, os.CopyFS(s.path("fixture/"+fifthFolder+"eva"), os.DirFS(fifth.path("eva"))))
	for _, home := range sixthHomes {
		check(t, os.CopyFS(s.path("fixture/"+sixthFolder+home), os.DirFS(sixth.path(home))))
	}
	check(t, os.CopyFS(s.path("fixture/"+taxFolder+"eva"), os.DirFS(tax.path("eva"))))

	// Record from an unpacked copy, which is what later programs will see.
	l := unpack(t, archive(t, s.path("fixture")), program)
	m := manifest{Commands: listCommands(l), Codes: listCodes(t, *pin), Photo: s.photo}
	for _, q := range s.queries(second, third, fourth, fifth, sixth, tax) {
		m.Calls = append(m.Calls, l.try(q[0], q[1:]...), l.try(q[0], append(q[1:], "--json")...))
	}
	m.Pages = visitPages(l, "ana", s.pages())
	m.Visits = map[string]visit{}
	source := releasedSource(t, *pin)
	for _, home := range secondHomes {
		m.Visits[home] = recordVisit(l, home, source, second.pages)
	}
	m.Visits[thirdFolder+"eva"] = recordVisit(l, thirdFolder+"eva", source, third.pages)
	b, err := json.MarshalIndent(m, "", " ")
	check(t, err)
	s.save("fixture/manifest.json", string(b))

	fixture := archive(t, s.path("fixture"))
	check(t, os.MkdirAll(storyDir(*pin), 0o755))
	for _, file := range storyFiles(t, ".") {
		check(t, os.WriteFile(filepath.Join(storyDir(*pin), file), readFile(t, file), 0o644))
	}
	check(t, os.WriteFile(path, fixture, 0o644))
	index, _ := os.ReadFile(indexFile) // missing for the first release
	check(t, os.WriteFile(indexFile, append(index, indexLine(t, *pin)+"\n"...), 0o644))
}

// queries returns the commands whose answers are recorded, each preceded by its data folder.
func (s *story) queries(second *secondStory, third *thirdStory, fourth *fourthStory, fifth *fifthStory, sixth, tax *lab) (all [][]string) {
	add := func(home string, commands ...string) {
		for _, c := range commands {
			all = append(all, append([]string{home}, strings.Fields(c)...))
		}
	}
	for _, home := range finalHomes {
		add(home, "status --full", "device list", "ledger", "listing list --all --hidden", "member list", "proposal list")
	}
	add("ana", "bylaws", "tellers", "trouble", "log", "member register", "member waiting", "invite list --all", "keys show",
		"ledger payments", "ledger statement treasury --unit euro", "listing list --search äpfel", "comment list "+s.photo,
		"history "+s.photo, "verify files/decision", "verify files/ledger", "verify files/record", "verify files/all/evidence",
		"backup verify files/backup --words files/words", "past list")
	add("bo", "ledger statement --unit hour", "ledger payments --status pending", "bundle read files/sync --preview")
	add("cleo", "accept --rules")
	for _, name := range []string{"Ana", "Bo", "Cleo", "Dee", "Eli", "Fay", "Shop"} {
		add("bo", "member show "+name, "ledger show "+name)
	}
	for _, id := range s.listings {
		add("bo", "listing show "+id)
	}
	for _, id := range s.drafts {
		add("bo", "proposal show "+id, "history "+id, "history "+id+" --words")
	}
	for _, id := range s.proposals {
		add("bo", "proposal show "+id)
	}
	add("max", second.queries...)
	add(thirdFolder+"max", append(third.queries, "verify "+thirdFolder+"ledger.audit")...)
	add(fourthFolder+"eva", fourth.queries...)
	add(fifthFolder+"eva", fifth.queries...)
	homes := []string{"ana", "eva", thirdFolder + "eva", fourthFolder + "eva", fifthFolder + "eva"}
	logs := []map[string]string{firstOfEachKind(s.lab, "ana"), firstOfEachKind(s.lab, "eva"),
		firstOfEachKind(third.lab, "eva"), firstOfEachKind(fourth.lab, "eva"), firstOfEachKind(fifth.lab, "eva")}
	for _, home := range sixthHomes {
		add(sixthFolder+home, "network show", "ledger")
		homes, logs = append(homes, sixthFolder+home), append(logs, firstOfEachKind(sixth, home))
	}
	add(taxFolder+"eva", "tax report --from 2025-01-01 --until 2025-03-31")
	homes, logs = append(homes, taxFolder+"eva"), append(logs, firstOfEachKind(tax, "eva"))
	for _, kind := range honestKinds() {
		i := slices.IndexFunc(logs, func(first map[string]string) bool { return first[kind] != "" })
		if i < 0 {
			s.t.Fatalf("no story writes a record of the kind %s: extend one", kind)
		}
		add(homes[i], "log show "+logs[i][kind])
	}
	// One failure for each exit status that needs no network.
	add("ana", "device trust --yes", "pay Bo 1 --dry-run", "pay Bo", "pay Bo much", "member show Nobody", "down", "vote "+s.proposals[0]+" yes",
		"verify files/photo.jpg", "export ledger files/ledger")
	add("nowhere", "status")
	return all
}

// pages returns the address of each page of the web UI.
func (s *story) pages() []string {
	offer, draft, proposal, payment := s.photo, s.drafts[0], s.proposals[1], s.payments[0]
	return append(strings.Fields(`/ /news /offers /offers/new /decisions /decisions/new /drafts/new /bylaws /money /money/euro
		/money/pay /money/ask /money/statement /money/unpaid /treasury /words /words/check /words/spare /wait /people
		/people/register /invites /computer /computer/guard /computer/lost /remove /sync /sync/others /trouble /find /homes
		/welcome /found /join /restore /computer/past /sync/stick /sync/pictures`),
		"/offers/"+offer, "/offers/"+offer+"/edit", "/offers/"+offer+"/history", "/erase/"+offer, "/drafts/"+draft,
		"/drafts/"+draft+"/history", "/decisions/"+proposal, "/decisions/"+proposal+"/proof", "/payments/"+payment,
		"/records/"+payment, "/records/"+payment+"/proof", "/people/"+s.field("me.id", "bo", "status"))
}

// listCodes returns the status of every reason code of a release.
func listCodes(t *testing.T, commit string) (codes map[string]string) {
	dir := t.TempDir()
	check(t, release.Extract(commit, dir))
	check(t, os.WriteFile(filepath.Join(dir, "codes.go"), []byte(`package main
import ("encoding/json"; "os"; "coop/ui/words")
func main() {
	codes := map[string]words.Status{}
	for code, entry := range words.English.Says { codes[code] = entry.Status }
	json.NewEncoder(os.Stdout).Encode(codes)
}`), 0o644))
	c := exec.Command("go", "run", "codes.go")
	c.Dir, c.Stderr = dir, os.Stderr
	out, err := c.Output()
	check(t, err)
	check(t, json.Unmarshal(out, &codes))
	return codes
}

func archive(t *testing.T, dir string) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	check(t, w.AddFS(os.DirFS(dir)))
	check(t, w.Close())
	return b.Bytes()
}
