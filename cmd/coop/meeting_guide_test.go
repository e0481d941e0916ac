package main_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestSweepMeetingGuide runs the commands of docs/meetings.md on two computers.
func TestSweepMeetingGuide(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	s.run("Ana", `bin/coop found --name "Willow Street" --as Ana --device laptop --unit euro`)
	s.play("Ana", block{lines: []string{"$ bin/coop up"}})
	s.play("Ana", block{lines: []string{"$ bin/coop invite"}})
	s.play("Bo", block{lines: []string{"$ bin/coop join - --as Bo --device desk --wait 1m", "$ bin/coop up"}})
	s.run("Ana", "bin/coop vote $(bin/coop member propose Bo) yes")
	s.run("Bo", "until bin/coop status | grep -q 'Bo, member'; do sleep 0.1; done")

	yesterday := time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	prelude, out := []string{`PATH="$PWD/bin:$PATH"`}, ""
	for _, b := range blocks(strings.ReplaceAll(read(t, "docs/meetings.md"), "2026-03-04 18:00", yesterday+" 10:00")) {
		who := onComputer.FindStringSubmatch(strings.ReplaceAll(b.before, "\n", " "))[1]
		for _, l := range b.lines[1:] {
			l = strings.TrimPrefix(l, "$ ")
			if name, _, assigns := strings.Cut(l, "=$("); assigns {
				prelude = append(prelude, name+"="+strings.TrimSpace(s.run(who, append(prelude, l, "echo $"+name)...)))
			} else {
				out += s.run(who, append(prelude, l)...)
			}
		}
		s.run("Ana", "bin/coop sync --wait")
		s.run("Bo", "bin/coop sync --wait")
	}
	evidence, err := os.ReadFile(filepath.Join(s.dir, "minutes.evidence"))
	if err != nil {
		t.Fatal(err)
	}
	out += s.run("Ana", "cat minutes.md coop.ics")
	for _, want := range []string{
		"Signed by the chair and the secretary", "> The roof leaks.", "**Present:** Ana, Bo", "Yes, it comes first.",
		fmt.Sprintf("%x", sha256.Sum256(evidence)), "SUMMARY:General meeting\r\n", "\tBo\tstarted\t40%\t2099-05-01",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("want %q in:\n%s", want, out)
		}
	}
}
