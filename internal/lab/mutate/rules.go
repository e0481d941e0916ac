package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// ruleFiles matches the tables of rules, relative to the repository's root.
const ruleFiles = "internal/lab/mutate/rules/*/*.txt"

// A mutation is one way to break a rule, and the test that must notice.
type mutation struct {
	section string   // section of the specification that states the rule
	rule    string   // what goes wrong once the rule is broken; unique
	file    string   // source file to edit
	old     []string // text to replace; it must occur exactly once, ignoring differences in white space
	new     []string // replacement
	pkg     string   // package whose tests must fail
	tests   string   // regular expression for "go test -run"
}

// readRules reads all tables. Rows are separated by blank lines, and have this form:
//
//	description
//	file
//	- old line
//	+ new line
//	package tests
//
// A row may have any number of old and new lines. A line that starts with "# "
// names the section for the rows below it.
func readRules() ([]mutation, error) {
	files, err := filepath.Glob(ruleFiles)
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("no file matches %s; run this from the repository's root", ruleFiles)
	}
	var all []mutation
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		section := ""
		for row := range strings.SplitSeq(strings.TrimSpace(string(b)), "\n\n") {
			if name, ok := strings.CutPrefix(row, "# "); ok {
				section = name
				continue
			}
			m, err := parseRow(row)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", file, err)
			}
			m.section = section
			all = append(all, m)
		}
	}
	return all, nil
}

// newSince returns the mutations whose description was in no table at the commit.
func newSince(commit string, all []mutation) ([]mutation, error) {
	out, err := exec.Command("git", "grep", "-h", "--no-line-number", "--no-column", "--no-color", "-e", ".",
		commit, "--", "*/mutate/rules/*").CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("cannot read the rules of commit %s: %w\n%s", commit, err, out)
	}
	lines := strings.Split(string(out), "\n")
	return slices.DeleteFunc(all, func(m mutation) bool { return slices.Contains(lines, m.rule) }), nil
}

func parseRow(row string) (mutation, error) {
	lines := strings.Split(row, "\n")
	if len(lines) < 4 {
		return mutation{}, fmt.Errorf("this row is too short:\n%s", row)
	}
	m := mutation{rule: lines[0], file: lines[1]}
	for _, l := range lines[2 : len(lines)-1] {
		switch {
		case strings.HasPrefix(l, "-"):
			m.old = append(m.old, strings.TrimPrefix(l[1:], " "))
		case strings.HasPrefix(l, "+"):
			m.new = append(m.new, strings.TrimPrefix(l[1:], " "))
		default:
			return m, fmt.Errorf("%q must start with - or +", l)
		}
	}
	m.pkg, m.tests, _ = strings.Cut(lines[len(lines)-1], " ")
	return m, nil
}

// apply returns the contents of m's file before and after the mutation.
func (m mutation) apply() (original, mutated []byte, err error) {
	if original, err = os.ReadFile(m.file); err != nil {
		return nil, nil, err
	}
	var lines []string
	for _, l := range m.old {
		lines = append(lines, strings.ReplaceAll(regexp.QuoteMeta(strings.TrimSpace(l)), " ", `\s+`))
	}
	at := regexp.MustCompile(strings.Join(lines, `\n\s*`)).FindAllIndex(original, -1)
	if len(at) != 1 {
		return nil, nil, fmt.Errorf("%s: the old lines occur %d times in %s, want once", m.rule, len(at), m.file)
	}
	return original, slices.Concat(original[:at[0][0]], []byte(strings.Join(m.new, "\n")), original[at[0][1]:]), nil
}
