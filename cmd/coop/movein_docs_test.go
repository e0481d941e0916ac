package main_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestMovingInGuideWorks runs the commands of docs/reference/moving-in.md twice, and checks that they have their
// effect once.
func TestMovingInGuideWorks(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	s, files := newDocRunner(t), []string{"members.csv", "articles.csv", "group.json"}
	var commands []string
	for _, b := range blocks(readTextFile(t, "docs/reference/moving-in.md")) {
		if b.lines[0] == "console" {
			for _, l := range b.lines[1:] {
				commands = append(commands, strings.TrimPrefix(l, "$ "))
			}
			continue
		}
		content := []byte(strings.Join(b.lines[1:], "\n"))
		if err := os.WriteFile(filepath.Join(s.dir, files[0]), content, 0o600); err != nil {
			t.Fatal(err)
		}
		files = files[1:]
	}
	expect := func(out string, wanted ...string) string {
		t.Helper()
		for _, want := range wanted {
			if !regexp.MustCompile(want).MatchString(out) {
				t.Fatalf("there is no %s in:\n%s", want, out)
			}
		}
		return out
	}
	run := func(commands ...string) string { return s.run("Ana", "{\n"+strings.Join(commands, "\n")+"\n} 2>&1") }
	run(`coop create --name "Willow Street" --as Ana --unit hour --unit euro > words`)
	out := expect(run(commands...), `2\t1\tAna\t2.50\tnew\tAna\n`, `3\t2\tBo\t-1.50\tunmatched`,
		`not carried over: Email`, `Apple juice`, `Loomio 2024: 1`, `coop vote \w+ yes`)
	id := regexp.MustCompile(`coop vote (\w+) yes`).FindStringSubmatch(out)[1]
	expect(run("coop proposal show "+id), `carry over 1 balance`, `balance +Ana 2.50`)
	run("coop vote " + id + " yes")
	expect(run(commands...), `Ana\t2.50\tknown`, `(?s)(nothing new to sign.*){3}`)
	expect(run("coop ledger", "coop move-in timeoverflow members.csv --json"),
		`Ana\t2.50\thour`, `"status": ?"known"`, `"ids": ?\[\]`)
}
