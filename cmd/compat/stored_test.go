package compat

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/crdt/member"
	"coop/internal/tier"
)

// TestAnswersRemain asks every recorded question again.
func TestAnswersRemain(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, func(t *testing.T, l *lab, m manifest) {
		for _, was := range m.Calls {
			compareCall(t, was, l.try(was.Home, was.Args...))
		}
	})
}

// TestAnswersRemainWithoutCaches makes the program rebuild its state from the
// signed records. A cache would hide a change in how they are read.
func TestAnswersRemainWithoutCaches(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, func(t *testing.T, l *lab, m manifest) {
		check(t, os.RemoveAll(l.path("ana/store/cache")))
		for _, was := range m.Calls {
			if was.Home == "ana" && wantsJSON(was) {
				compareCall(t, was, l.try(was.Home, was.Args...))
			}
		}
	})
}

// TestReplayReachesRecordedDigest has the current program and the latest release each rebuild every recorded co-op from
// its signed records. Both must reach the state digest that the fixture's own release had.
func TestReplayReachesRecordedDigest(t *testing.T) {
	tier.Long(t)
	forEachFixture(t, func(t *testing.T, l *lab, m manifest) {
		replayed := 0
		for _, was := range m.Calls {
			if !slices.Equal(was.Args, []string{"status", "--full", "--json"}) {
				continue
			}
			for _, program := range []string{latestRelease(t), currentProgram(t)} {
				l.program = only(program)
				check(t, os.RemoveAll(l.path(was.Home+"/store/cache")))
				got, want := l.field("full.digest", was.Home, "status", "--full"), lookup(was.Stdout, "full.digest")
				if replayed++; got != want || want == "" {
					t.Errorf("%s replays %s to the digest %q, want %q", program, was.Home, got, want)
				}
			}
		}
		if replayed == 0 {
			t.Error("the fixture has no digest")
		}
	})
}

func wantsJSON(c call) bool { return slices.Contains(c.Args, "--json") }

func compareCall(t *testing.T, was, is call) {
	t.Helper()
	var changes []string
	switch {
	case is.Status != was.Status:
		t.Errorf("%s: exit status was %d and is now %d\n%s", was, was.Status, is.Status, is.Stderr)
	case was.Args[0] == "vote": // signs a new record, with a new id, every time
	case wantsJSON(was) && was.Status != 0:
		changes = lost("", decodeAll(t, was.Stderr), decodeAll(t, is.Stderr), mayDiffer)
	case wantsJSON(was):
		before, now := decodeAll(t, was.Stdout), withoutNewUpgrade(was, decodeAll(t, is.Stdout))
		if was.Args[0] == "status" {
			expectLatestRules(upgradeTask(before), upgradeTask(now))
		}
		changes = lost("", before, now, mayDiffer)
	default:
		changes = lostCells(was, is)
	}
	for _, change := range changes {
		t.Errorf("%s: %s", was, change)
	}
}

// withoutNewUpgrade removes from a status the task to adopt later rules, which a release with the latest ones lacked.
func withoutNewUpgrade(was call, answers []any) []any {
	if was.Args[0] != "status" || len(answers) != 1 || strings.Contains(was.Stdout, `"kind":"upgrade"`) {
		return answers
	}
	status := answers[0].(map[string]any)
	if tasks, ok := status["tasks"].([]any); ok {
		status["tasks"] = slices.DeleteFunc(tasks, func(task any) bool { return task.(map[string]any)["kind"] == "upgrade" })
	}
	return answers
}

// upgradeTask returns a status's task to adopt later rules, or nil.
func upgradeTask(answers []any) map[string]any {
	for _, status := range answers {
		tasks, _ := status.(map[string]any)["tasks"].([]any)
		for _, task := range tasks {
			if task := task.(map[string]any); task["kind"] == "upgrade" {
				return task
			}
		}
	}
	return nil
}

// expectLatestRules lets a recorded task offer this program's latest rules. Its key depends on their number.
func expectLatestRules(was, is map[string]any) {
	if was == nil || is == nil || is["dismiss"] == nil {
		return
	}
	if args := is["what"].(map[string]any)["args"]; fmt.Sprint(args) == fmt.Sprint([]int{member.Rules}) {
		was["what"].(map[string]any)["args"], was["dismiss"] = args, is["dismiss"]
	}
}

// mayDiffer reports whether a field is a sentence for people, or depends on the day on which it is read.
func mayDiffer(object map[string]any, path, name string) bool {
	_, isMessage := object["code"]
	switch name {
	case "text", "hint":
		return isMessage
	case "time":
		return path == "[0]" && object["people"] != nil // the time of a status
	}
	return slices.Contains([]string{"heard", "out_of_reach", "news", "events", "over"}, name)
}

// looseColumns lists, by command, the piped columns that hold a message or the
// time at which a member was last heard from.
var looseColumns = map[string][]int{"log": {6}, "trouble": {4}, "member list": {5}}

// lostCells compares piped tables. Rows may gain columns at the end.
func lostCells(was, is call) []string {
	command := strings.Join(was.Args, " ")
	loose := looseColumns[command]
	is.Stdout = withIDsAsIn(was.Stdout, is.Stdout, command)
	return lost("row", rows(was.Stdout, loose), rows(is.Stdout, loose), compareAll)
}

// pipedShortIDs matches the commands that wrongly piped only the start of each ID, up to release 0.4.
var pipedShortIDs = regexp.MustCompile(`^(bank$|bank show|bank due|entry list|member waiting)`)

// withIDsAsIn shortens the IDs in the first column of such a command's table, if they are short in the other table.
func withIDsAsIn(other, table, command string) string {
	if !pipedShortIDs.MatchString(command) || strings.Index(other, "\t") != 8 {
		return table
	}
	return regexp.MustCompile(`(?m)^([a-z2-7]{8})[a-z2-7]{44}\t`).ReplaceAllString(table, "$1\t")
}

func compareAll(map[string]any, string, string) bool { return false }

// rows returns each row of a table as an object with the keys "A", "B" and so
// on. Of a loose column it keeps only whether the cell is filled.
func rows(table string, loose []int) (all []any) {
	for line := range strings.Lines(table) {
		if !strings.Contains(line, "\t") {
			continue // prose
		}
		row := map[string]any{}
		for i, cell := range strings.Split(strings.TrimSuffix(line, "\n"), "\t") {
			if row[string(rune('A'+i))] = cell; slices.Contains(loose, i) {
				row[string(rune('A'+i))] = cell != ""
			}
		}
		all = append(all, row)
	}
	return all
}

// TestReleasedFilesStillOpen uses the photo, the backup, the sync file and the exports of each release.
func TestReleasedFilesStillOpen(t *testing.T) {
	tier.Long(t)
	forEachFixture(t, func(t *testing.T, l *lab, m manifest) {
		l.do("restored", "backup", "restore", "files/backup", "--words", "files/words", "--device", "another")
		if was, is := l.do("ana", "ledger", "payments"), l.do("restored", "ledger", "payments"); is != was {
			t.Errorf("the restored backup has other payments:\n%s\n\nwant:\n%s", is, was)
		}
		for _, home := range []string{"ana", "restored"} {
			l.do(home, "export", "photo", m.Photo, home+".jpg")
			if !bytes.Equal(readFile(t, l.path(home+".jpg")), readFile(t, l.path("files/photo.jpg"))) {
				t.Errorf("%s has another photo", home)
			}
		}
		l.do("bo", "bundle", "read", "files/sync")
		if !strings.Contains(l.do("bo", "listing", "list"), carriedTitle) {
			t.Error("the sync file did not bring its listing")
		}
		l.do("other", "found", "--name", "Garden", "--as", "Gil")
		l.do("other", "past", "import", "files/all")
		if !strings.Contains(l.do("other", "past", "show", "Willow Street"), "wheel fixed") {
			t.Error("the imported history lacks a payment")
		}
		l.do("ana", "export", "listings", "listings.csv")
		if was, is := readFile(t, l.path("files/listings.csv")), readFile(t, l.path("listings.csv")); !bytes.HasSuffix(is, was) {
			t.Errorf("the listings export is now:\n%s\nwant:\n%s", is, was)
		}
		if _, err := os.Stat(l.path(secondFiles)); err == nil { // since release 0.3
			useSecondFiles(l)
		}
	})
}

// useSecondFiles restores the backup of the second story, reads its sync file and imports its history.
func useSecondFiles(l *lab) {
	l.do("eva2", "backup", "restore", secondFiles+"backup", "--words", secondFiles+"words", "--device", "another")
	if was, is := l.do("eva", "ledger", "payments"), l.do("eva2", "ledger", "payments"); is != was {
		l.t.Errorf("the restored backup has other payments:\n%s\n\nwant:\n%s", is, was)
	}
	l.do("max", "bundle", "read", secondFiles+"sync")
	l.do("other", "past", "import", secondFiles+"all")
	if !strings.Contains(l.do("other", "past", "show", "Elm Street"), "Repair the roof") {
		l.t.Error("the imported history lacks a decision")
	}
}

// TestReleasedCoopsKeepWorking starts the nodes of each fixture, and posts, pays and decides.
func TestReleasedCoopsKeepWorking(t *testing.T) {
	tier.Long(t)
	forEachFixture(t, func(t *testing.T, l *lab, _ manifest) {
		s := &story{lab: l}
		for _, home := range []string{"ana", "bo", "cleo", "dee3"} {
			s.do(home, "device", "trust", "--yes")
			s.up(home)
			s.do(home, "clock", "ok")
		}
		s.list("bo", "--offer", "--title", "Plums")
		s.pass("More credit", "credit-limit:Bo,60 hour")
		payment := s.do("bo", "pay", "Cleo", "4", "--unit", "hour", "--note", "after the update")
		s.settle()
		if got := s.do("dee3", "ledger", "payments", "--status", "accepted"); !strings.Contains(got, payment) {
			t.Errorf("the payment was not accepted automatically:\n%s", got)
		}
	})
}
