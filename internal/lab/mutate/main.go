// Command mutate checks that the tests notice when a rule is broken.
//
// The files in internal/lab/mutate/rules list the rules, in a folder for each of the six
// areas and in core for what they share.
//
// A row names a rule, gives a small edit that breaks it, and names the test that
// must then fail. Mutate applies each edit through a compiler overlay, so the
// source tree is never changed, and reports the mutants that survive.
//
// Run it from the repository's root, usually with "make mutate". Results are
// cached by source hash in bin/mutations, so an interrupted run resumes.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
)

func main() {
	match := flag.String("rules", ".", "only break rules whose test package and description match this `regexp`")
	since := flag.String("since", "", "only break rules whose description is new since this `commit`")
	tests := flag.String("tests", "", "run the tests that match this `regexp` instead, and list those that fail")
	report := flag.String("report", "bin/mutations.md", "write the report to this `file`")
	flag.Parse()
	if err := mutate(*match, *since, *tests, *report); err != nil {
		fmt.Fprintln(os.Stderr, "mutate:", err)
		os.Exit(1)
	}
}

func mutate(match, since, tests, report string) error {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return err
	}
	all, err := readRules()
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(m mutation) bool { return !wanted.MatchString(m.pkg + " " + m.rule) })
	if len(all) == 0 {
		return fmt.Errorf("no rule matches %q", match)
	}
	if since != "" {
		if all, err = newSince(since, all); err != nil {
			return err
		}
	}
	dir, err := os.MkdirTemp("", "mutate")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	failures, err := runner{dir: dir, tests: tests}.run(all)
	if err != nil {
		return err
	}
	if err := writeFile(report, renderReport(all, failures)); err != nil {
		return err
	}
	fmt.Printf("%d of %d mutants were caught; see %s\n", len(all)-len(failures), len(all), report)
	if len(failures) > 0 {
		return errors.New("some mutants were not caught")
	}
	return nil
}

// renderReport returns a Markdown table with the result of each mutation.
// failures is keyed by rule.
func renderReport(all []mutation, failures map[string]error) []byte {
	b := []byte("# Mutation results\n\n| Section | Broken rule | File | Test | Result |\n|---|---|---|---|---|\n")
	for _, m := range all {
		result := "caught"
		if errors.Is(failures[m.rule], errBroken) {
			result = "**broken row**"
		} else if failures[m.rule] != nil {
			result = "**not caught**"
		}
		tests := regexp.MustCompile(`[|^$]+`).ReplaceAllString(m.tests, " ")
		b = fmt.Appendf(b, "| %s | %s | `%s` | `%s %s` | %s |\n", m.section, m.rule, m.file, m.pkg, tests, result)
	}
	return b
}
