package compat

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestAnswersRemain asks every recorded question again.
func TestAnswersRemain(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, tier.Repetition, func(t *testing.T, l *lab, m manifest) {
		for _, was := range m.Calls {
			l.repeatCall(was)
		}
	})
}

// TestAnswersRemainWithoutCaches makes the program rebuild its state from the
// signed records. A cache would hide a change in how they are read.
func TestAnswersRemainWithoutCaches(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, tier.Repetition, func(t *testing.T, l *lab, m manifest) {
		check(t, os.RemoveAll(l.path("ana/store/cache")))
		for _, was := range m.Calls {
			if was.Home == "ana" && wantsJSON(was) {
				l.repeatCall(was)
			}
		}
	})
}

// TestReplayReachesRecordedDigest has the current program and the last release each rebuild every recorded co-op from
// its signed records. Both must reach the state digest that the fixture's own release had.
func TestReplayReachesRecordedDigest(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	t.Run("current", func(t *testing.T) { replayFixtures(t, current) })
	t.Run("last-release", func(t *testing.T) {
		tier.Versions(t)
		replayFixtures(t, released(t, lastRelease(t)))
	})
}

func replayFixtures(t *testing.T, p program) {
	forEachFixture(t, func(t *testing.T, l *lab, m manifest) {
		l.program = only(p)
		replayed := 0
		for _, was := range m.Calls {
			if !slices.Equal(was.Args, []string{"status", "--full", "--json"}) {
				continue
			}
			check(t, os.RemoveAll(l.path(was.Home+"/store/cache")))
			got, want := l.field("full.digest", was.Home, "status", "--full"), lookup(was.Stdout, "full.digest")
			replayed++
			if got != want || want == "" {
				t.Errorf("%s replays to the digest %q, want %q", was.Home, got, want)
			}
		}
		if replayed == 0 {
			t.Error("the fixture has no digest")
		}
	})
}

func wantsJSON(c call) bool { return slices.Contains(c.Args, "--json") }

// repeatCall runs a recorded command, and compares the results.
func (l *lab) repeatCall(was call) {
	l.t.Helper()
	is := l.try(was.Home, l.allowedChanges().respell(was.Args)...)
	isOld := l.hadOldRules(was.Home)
	var differences []string
	switch {
	case isOld && was.Args[0] == "pay" && is.Status == 5: // new work; see TestStoredCoopsWorkAfterUpgrade
	case is.Status != was.Status:
		l.t.Errorf("%s: exit status was %d and is now %d\n%s", was, was.Status, is.Status, is.Stderr)
	case was.Args[0] == "vote": // signs a new record, with a new id, every time
	case wantsJSON(was) && was.Status != 0:
		differences = l.lostFromAnswer(was.Stderr, is.Stderr, isOld)
	case wantsJSON(was):
		differences = l.lostFromAnswer(was.Stdout, is.Stdout, isOld)
	default:
		differences = lostCells(was, is)
	}
	for _, difference := range differences {
		l.t.Errorf("%s: %s", was, difference)
	}
}

// hadOldRules is like [lab.mustUpgrade], but asks only once.
func (l *lab) hadOldRules(home string) bool {
	if _, ok := l.oldRules[home]; !ok {
		l.oldRules[home] = l.mustUpgrade(home)
	}
	return l.oldRules[home]
}

// lostFromAnswer compares a recorded JSON answer with the present one. isOld says that the co-op must upgrade.
func (l *lab) lostFromAnswer(was, is string, isOld bool) []string {
	if l.isBefore010 {
		was = unreadableAck.ReplaceAllString(was, `"code":"record/ack"`)
	}
	allowed := l.allowedChanges()
	before, now := decodeAll(l.t, was), decodeAll(l.t, is)
	if len(before) == 1 && len(now) == 1 {
		allowed.alignTasks(before[0], now[0], isOld)
	}
	return lost("", before, now, func(f field) bool {
		isOffer := isOld && slices.Contains(oldRulesChanges.offers, f.name)
		return isOffer || mayDiffer(f) || (f.isGone && allowed.isRemovedField(f.name))
	})
}

// alignTasks removes from two statuses the task to upgrade, which depends on the program's latest rules, and new kinds.
// Of a co-op that must upgrade, it also removes the tasks that ask for new work.
func (a answerChanges) alignTasks(was, is any, isOld bool) {
	for _, answer := range []any{was, is} {
		status, _ := answer.(map[string]any)
		if tasks, ok := status["tasks"].([]any); ok && status["standing"] != nil {
			status["tasks"] = slices.DeleteFunc(tasks, func(task any) bool {
				kind := task.(map[string]any)["kind"].(string)
				return kind == "upgrade" || slices.Contains(a.newTasks, kind) ||
					(isOld && slices.Contains(oldRulesChanges.tasks, kind))
			})
		}
	}
}

// mayDiffer reports whether a field is a sentence for people, or depends on the day on which it is read.
func mayDiffer(f field) bool {
	_, isMessage := f.object["code"]
	switch f.name {
	case "text", "hint":
		_, hasValue := f.object["value"] // a field of a record, which the text only labels
		return isMessage || (hasValue && strings.HasPrefix(f.path, "[0].fields["))
	case "time":
		return f.path == "[0]" && f.object["people"] != nil // the time of a status
	}
	return slices.Contains([]string{"heard", "out_of_reach", "news", "events", "over"}, f.name)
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

func compareAll(field) bool { return false }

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
		l.do("other", "create", "--name", "Garden", "--as", "Gil")
		l.do("other", "past", "import", "files/all")
		if !strings.Contains(l.do("other", "past", "show", "Willow Street"), "wheel fixed") {
			t.Error("the imported history lacks a payment")
		}
		l.do("ana", "export", "listings", "listings.csv")
		if was, is := readFile(t, l.path("files/listings.csv")), readFile(t,
			l.path("listings.csv")); !bytes.HasSuffix(is, was) {
			t.Errorf("the listings export is now:\n%s\nwant:\n%s", is, was)
		}
		for folder, files := range map[string]string{"": "files/rules2/", "trade/": "trade/files/"} {
			if _, err := os.Stat(l.path(files)); err == nil { // the first is in the fixtures of 0.3 to 0.8
				useTradeFiles(l, folder, files)
			}
		}
	})
}

// useTradeFiles restores the backup of Eva and Max's co-op, reads its sync file and imports its history.
func useTradeFiles(l *lab, folder, files string) {
	l.do("eva2", "backup", "restore", files+"backup", "--words", files+"words", "--device", "another")
	if was, is := l.do(folder+"eva", "ledger", "payments"), l.do("eva2", "ledger", "payments"); is != was {
		l.t.Errorf("the restored backup has other payments:\n%s\n\nwant:\n%s", is, was)
	}
	l.do(folder+"max", "bundle", "read", files+"sync")
	l.do("other", "past", "import", files+"all")
	if !strings.Contains(l.do("other", "past", "show", "Elm Street"), "Repair the roof") {
		l.t.Error("the imported history lacks a decision")
	}
}
