package compat

import (
	"flag"
	"go/types"
	"math/big"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"

	"coop/cmd/internal/release"
	"coop/internal/tier"
)

func releasedSource(t *testing.T, commit string) string {
	dir := t.TempDir()
	needHistory(t, release.Extract(commit, dir))
	return dir
}

// TestGoAPIRemains compares the exported Go names with those of each release.
func TestGoAPIRemains(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newTypeChecker()
	current := importable(c.check(t, "../..", "./..."))
	var added []string // since the last release
	for _, commit := range pinnedReleases(t) {
		added = nil
		released := importable(c.check(t, releasedSource(t, commit), "./..."))
		for _, change := range apidiff.ModuleChanges(released, current).Changes {
			if !change.Compatible && !constantMayChange(change.Message) {
				t.Errorf("since %s: %s", commit, change.Message)
			}
			if name, ok := strings.CutSuffix(change.Message, ": added"); ok {
				added = append(added, strings.TrimPrefix(name, "./"))
			}
		}
	}
	checkAddedNames(t, added)
}

var listNames = flag.Bool("list-names", false, "have TestGoAPIRemains rewrite "+addedNames)

// addedNames lists the exported names that the next release will promise.
const addedNames = "testdata/added-names.txt"

// checkAddedNames makes each new exported name a deliberate change to that list.
func checkAddedNames(t *testing.T, added []string) {
	slices.Sort(added)
	if *listNames {
		if err := os.WriteFile(addedNames, []byte(strings.Join(added, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	content, err := os.ReadFile(addedNames)
	if err != nil {
		t.Fatal(err)
	}
	listed := strings.FieldsFunc(string(content), func(r rune) bool { return r == '\n' || r == '\r' })
	for _, name := range slices.Concat(added, listed) {
		if !slices.Contains(listed, name) {
			t.Errorf("%s is exported, and a release keeps it for ever: unexport it, or add it to %s", name, addedNames)
		} else if !slices.Contains(added, name) {
			t.Errorf("%s is not new: remove it from %s", name, addedNames)
		}
	}
}

func importable(all []*types.Package) *apidiff.Module {
	m := &apidiff.Module{Path: "coop"}
	for _, p := range all {
		if p.Name() != "main" && !strings.Contains(p.Path()+"/", "/internal/") {
			m.Packages = append(m.Packages, p)
		}
	}
	return m
}

var (
	valueChanged   = regexp.MustCompile(`^(\S+): value changed from (.*) to (.*)$`)
	limitOrVersion = regexp.MustCompile(`\.(Max\w*|\w*(Max|Most|Version)|Rules)$`)
)

// constantMayChange reports whether a message of apidiff is about a limit or
// version that rose, or about a text for people.
func constantMayChange(message string) bool {
	m := valueChanged.FindStringSubmatch(message)
	if m == nil {
		return false
	}
	if m[1] == "./ui/words.Effects" {
		return true
	}
	was, wasNumber := new(big.Float).SetString(m[2])
	is, isNumber := new(big.Float).SetString(m[3])
	return limitOrVersion.MatchString(m[1]) && wasNumber && isNumber && is.Cmp(was) > 0
}

func TestOnlyLimitsAndVersionsMayRise(t *testing.T) {
	for message, want := range map[string]bool{
		"./crdt/member.Rules: value changed from 1 to 2":           true,
		"./crdt/record.MaxBodyLen: value changed from 900 to 1000": true,
		"./crdt/record.MaxBodyLen: value changed from 1000 to 900": false,
		"./crdt/member.Resting: value changed from 2 to 3":         false,
		`./crdt/coop.KindAck: value changed from "ack" to "seen"`:  false,
		"./crdt/member.Rules: removed":                             false,
	} {
		if got := constantMayChange(message); got != want {
			t.Errorf("constantMayChange(%q) = %v", message, got)
		}
	}
}
