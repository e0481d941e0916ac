package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"strings"
	"testing"

	"coop/internal/lab/sources"
	"coop/internal/lab/tier"
)

// runFailing runs tests in testdata that must fail, and returns the report and the error.
func runFailing(t *testing.T, folder, marks string, flags ...string) string {
	t.Helper()
	if err := sources.Note(nil, "-test", "./testdata/"+folder); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	err := run(&out, append([]string{"go", "test", "-vet=off"}, flags...), []string{"./testdata/" + folder}, marks)
	if err == nil {
		t.Fatalf("%s passed:\n%s", folder, &out)
	}
	return out.String() + err.Error()
}

func TestEachTierRunsOnlyItsTests(t *testing.T) {
	tier.Long(t)
	for _, c := range []struct{ marks, named, skip, want string }{
		{want: "ran:ordinary"},
		{marks: "Long", skip: "Repetition", want: "ran:long ran:pages"},
		{marks: "all", skip: "Repetition,Pages", want: "ran:ordinary ran:long"},
		{marks: "all", skip: "Repetition,Phone", want: "ran:ordinary ran:long ran:pages"},
		{marks: "Pages", skip: "Repetition", want: "ran:pages"},
		{marks: "Repetition", want: "ran:long ran:subtest ran:repetition"},
		{named: "TestLong$", want: "ran:long ran:subtest"},
	} {
		t.Setenv(tier.Skip, c.skip)
		out := runFailing(t, "tiers", c.marks, "-run="+c.named)
		want := c.want + " " + c.want // as each fails, and in the list at the end
		if got := strings.Join(regexp.MustCompile(`ran:\w+`).FindAllString(out, -1), " "); got != want {
			t.Errorf("%+v: got %q in\n%s", c, got, out)
		}
	}
}

func TestFailuresOutsideTestsAreExplained(t *testing.T) {
	tier.Long(t)
	for _, c := range []struct{ folder, marks, want string }{
		{"crash", "", "panic: out of order"},
		{"script", "", "TestScript\tFAIL: a.txtar:3: no match\n"},
		{"broken", "", "undefined: missing"},
		{"crash", "Long", "no test in [./testdata/crash] is marked Long"},
	} {
		if out := runFailing(t, c.folder, c.marks); !strings.Contains(out, c.want) {
			t.Errorf("%+v: got\n%s", c, out)
		}
	}
}

func TestOnlyPackagesThatSkipEverythingAreLeftOut(t *testing.T) {
	for source, want := range map[string]bool{
		"func TestA() { tier.Long(t) }":                            false,
		"func TestA() { tier.Repetition(t) }":                      false,
		"func TestMain() { m.Run() }":                              false,
		"func TestA() { tier.Race(t) }":                            true,
		"func TestA() { t.Run(a, func() { tier.Repetition(t) }) }": true,
		"func FuzzA() { a := 1 }":                                  true,
		"func Example() {}":                                        true,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p;"+source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := findOrdinary([]testedPackage{{"p", []*ast.FuncDecl{file.Decls[0].(*ast.FuncDecl)}}}); (got != nil) != want {
			t.Errorf("%s selects %q", source, got)
		}
	}
}
