package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/host"
	"coop/internal/lab/tier"
)

// creatingCommands each create something in a co-op of one member. A # stands for a number that differs in each round.
var creatingCommands = []string{
	"listing add --offer --title Bread#",
	"proposal open --title Roof#",
	"proposal draft --title Rules#",
	"discussion open --title Parking#",
	"supplier add Mill#",
	"entry add 1# --from equipment --to depreciation",
	"expense claim # --note Soap",
	"hours add #",
	"journal propose Ana treasury # --note Stall",
	"invoice add Hall# # --new --number # --category rent",
	"shift open --title Sweep --from 2099-01-0#T16:00 --until 18:00",
	"order open PRICES --supplier Farm# --unit euro",
}

// TestListsAndIDsSuitScripts runs every list that needs no argument, and passes each ID to the "show" beside the
// command that printed it.
func TestListsAndIDsSuitScripts(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	home, root := filepath.Join(t.TempDir(), "a"), translatedRoot("en")
	prices := filepath.Join(t.TempDir(), "prices.csv")
	if err := os.WriteFile(prices, []byte("name,price\nOats,2.00\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) string {
		out, errs, status := Execute(home, args...)
		if status != 0 {
			t.Errorf("coop %s: %s", strings.Join(args, " "), errs)
		}
		return out
	}
	show := func(c *cobra.Command, id string) {
		if sibling, _, _ := c.Parent().Find([]string{"show"}); sibling.Name() == "show" {
			run(argsOf(sibling, strings.TrimSpace(id))...)
		}
	}
	run("create", "--name", "Willow", "--as", "Ana", "--unit", "euro")
	network := host.Network{Listen: []string{"127.0.0.1:0"}, NoMDNS: true}
	running, err := cli.NewTerminal(nil, io.Discard, io.Discard, noEnv).Host().Start(t.Context(), home, network, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer running.Close()
	for _, round := range []string{"1", "2"} {
		for _, line := range creatingCommands {
			args := strings.Fields(strings.NewReplacer("#", round, "PRICES", prices).Replace(line) + " --quiet")
			c, _, _ := root.Find(args)
			show(c, run(args...))
		}
	}

	shortened := 0
	for _, c := range commandsBelow(root) {
		if _, isList := c.Annotations["list"]; !isList || c.ValidateArgs(nil) != nil {
			continue
		}
		ids := slices.Collect(strings.Lines(run(argsOf(c, "--quiet")...)))
		first := run(argsOf(c, "--quiet", "--limit", "1")...)
		if want := strings.Join(ids[:min(1, len(ids))], ""); first != want {
			t.Errorf("%s --limit 1 prints %q, want %q", c.CommandPath(), first, want)
		}
		if first != "" && c.Name() == "list" {
			show(c, first)
		}
		whole, limited := run(argsOf(c, "--json")...), run(argsOf(c, "--json", "--limit", "1")...)
		if len(ids) > 1 {
			if shortened++; len(limited) >= len(whole) || !strings.Contains(limited, strings.TrimSpace(first)) {
				t.Errorf("%s --json --limit 1 is not the first row: %s", c.CommandPath(), limited)
			}
		}
		for cell := range strings.FieldsFuncSeq(run(argsOf(c)...), func(r rune) bool { return r == '\t' || r == '\n' }) {
			if regexp.MustCompile(`"` + regexp.QuoteMeta(cell) + `[a-z2-7]{44}"`).MatchString(whole) {
				t.Errorf("%s pipes the short ID %s", c.CommandPath(), cell)
			}
		}
	}
	if shortened < len(creatingCommands) {
		t.Errorf("only %d lists had several rows", shortened)
	}
}

// TestNoTableShortensIDsItself covers the tables that are empty in [TestListsAndIDsSuitScripts].
func TestNoTableShortensIDsItself(t *testing.T) {
	paths, _ := filepath.Glob("internal/*/*.go")
	if len(paths) == 0 {
		t.Fatal("found no source files")
	}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			if row, ok := n.(*ast.CompositeLit); ok {
				for _, cell := range row.Elts {
					if source := types.ExprString(cell); strings.HasSuffix(source, ".Short()") {
						t.Errorf("%s: %s is short in a pipe too: use Terminal.ID", path, source)
					}
				}
			}
		}
	}
}
