package main_test

import (
	"cmp"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	coop "coop/cmd/coop"
	"coop/internal/lab/tier"
	"coop/ui/api/decideapi"
)

// tableRows returns the headings and the rows of the Markdown tables whose first heading is given.
func tableRows(page, firstHeading string) (headings, rows [][]string) {
	for paragraph := range strings.SplitSeq(page, "\n\n") {
		if !strings.HasPrefix(paragraph, "| "+firstHeading+" |") {
			continue
		}
		for i, l := range strings.Split(strings.TrimSpace(paragraph), "\n") {
			cells := strings.Split(l[1:len(l)-1], "|")
			for at := range cells {
				cells[at] = strings.Trim(cells[at], " `")
			}
			if i == 0 {
				headings = append(headings, cells)
			} else if i > 1 {
				rows = append(rows, cells)
			}
		}
	}
	return headings, rows
}

// sourcesOf returns the Go files of a package, without its tests.
func sourcesOf(t *testing.T, dir string) (sources []string) {
	t.Helper()
	files, err := fs.Glob(os.DirFS("../.."), dir+"/*.go")
	if err != nil || len(files) == 0 {
		t.Fatalf("%s has no Go files: %v", dir, err)
	}
	for _, file := range files {
		if !strings.HasSuffix(file, "_test.go") {
			sources = append(sources, readTextFile(t, file))
		}
	}
	return sources
}

// wantDocumented compares a list in the docs with the program's.
func wantDocumented(t *testing.T, path string, documented, actual map[string]string) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(actual)) {
		if value, ok := documented[name]; !ok {
			t.Errorf("%s lacks %s (%q)", path, name, actual[name])
		} else if value != actual[name] {
			t.Errorf("%s gives %q for %s, want %q", path, value, name, actual[name])
		}
	}
	for name := range documented {
		if _, ok := actual[name]; !ok {
			t.Errorf("%s lists %s, which the program does not have", path, name)
		}
	}
}

// TestTasksTableMatchesProgram compares the kinds of task in the CLI reference with the constants of the services. A
// kind can be dismissed if a key is derived from it.
func TestTasksTableMatchesProgram(t *testing.T) {
	tier.Long(t)
	const path = "docs/reference/cli.md"
	documented, actual := map[string]string{}, map[string]string{}
	_, rows := tableRows(section(t, readTextFile(t, path), "Status and tasks"), "Kind")
	for _, row := range rows {
		documented[row[0]], _, _ = strings.Cut(row[2], ",")
	}
	services := strings.Join(append(sourcesOf(t, "node/service/*"), sourcesOf(t, "node/edit")...), "\n")
	for _, m := range regexp.MustCompile(`(\w+) +view.TaskKind = "(.+?)"`).FindAllStringSubmatch(services, -1) {
		actual[m[2]] = "no"
		if regexp.MustCompile(`(DismissKey|meetingTasks|lostPaymentTasks)\(` + m[1] + `\b`).MatchString(services) {
			actual[m[2]] = "yes"
		}
	}
	wantDocumented(t, path, documented, actual)
}

// bylawsOfNewCoop creates a co-op and returns its bylaws.
func bylawsOfNewCoop(t *testing.T, flags ...string) (bylaws decideapi.BylawsResponse) {
	t.Helper()
	home := shortDir(t)
	found := append([]string{"create", "--name", "Willow Street", "--as", "Ana"}, flags...)
	if _, errs, status := coop.Execute(home, found...); status != 0 {
		t.Fatal(errs)
	}
	out, errs, _ := coop.Execute(home, "bylaws", "--json")
	if err := json.Unmarshal([]byte(out), &bylaws); err != nil {
		t.Fatal(err, errs)
	}
	return bylaws
}

// TestBylawsTablesMatchProgram compares the names and defaults in docs/reference/bylaws.md with those of a new co-op.
func TestBylawsTablesMatchProgram(t *testing.T) {
	t.Parallel()
	const path = "docs/reference/bylaws.md"
	documented, actual := map[string]string{}, map[string]string{}
	_, rows := tableRows(readTextFile(t, path), "Bylaw")
	for _, row := range rows {
		documented[row[0]] = row[1]
	}
	headings, rows := tableRows(readTextFile(t, path), "Type")
	for _, row := range rows {
		for i := 1; i < len(row); i++ {
			if row[i] != "" {
				documented[row[0]+"-"+headings[0][i]] = row[i]
			}
		}
	}
	for _, c := range bylawsOfNewCoop(t, "--unit", "euro").Clauses {
		actual[strings.Replace(c.Name, "/euro", "/UNIT", 1)] = c.Default
	}
	wantDocumented(t, path, documented, actual)
}

// TestTemplatesTableMatchesProgram founds a co-op from each template in docs/reference/membership.md, and compares its
// bylaws.
func TestTemplatesTableMatchesProgram(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const path = "docs/reference/membership.md"
	_, rows := tableRows(readTextFile(t, path), "Template")
	if len(rows) == 0 {
		t.Fatal("found no templates")
	}
	for _, row := range rows {
		documented, actual := map[string]string{}, map[string]string{}
		for setting := range strings.SplitSeq(row[2], "`, `") {
			name, value, _ := strings.Cut(setting, "=")
			documented[name] = value
		}
		quorum, ok := documented["quorum"]
		if !ok {
			quorum = "30"
		}
		for poll := range strings.FieldsSeq("consent consensus gradients approve score dot rank elect draw") {
			documented[poll+"-quorum"] = quorum // as the text below the table says
		}
		for _, c := range bylawsOfNewCoop(t, "--template", row[0]).Clauses {
			if c.Value != c.Default || strings.HasSuffix(c.Name, "-quorum") && documented[c.Name] != "" {
				actual[c.Name] = c.Value
			}
		}
		wantDocumented(t, path+", template "+row[0]+",", documented, actual)
	}
}

// unnamedColumn stands for a column without a fixed heading.
const unnamedColumn = "*"

// headingsIn returns the headings of a table, joined by commas, if n is a list of strings in capitals.
func headingsIn(n ast.Node) (headings string, ok bool) {
	list, ok := n.(*ast.CompositeLit)
	if !ok {
		return "", false
	}
	var all []string
	named := 0
	for _, e := range list.Elts {
		heading := ""
		switch e := e.(type) {
		case *ast.Ident, *ast.SelectorExpr:
		case *ast.BasicLit:
			heading, _ = strconv.Unquote(e.Value)
		default:
			return "", false
		}
		if strings.Trim(heading, "ABCDEFGHIJKLMNOPQRSTUVWXYZ -") != "" {
			return "", false
		} else if heading != "" {
			named++
		}
		all = append(all, cmp.Or(heading, unnamedColumn))
	}
	return strings.Join(all, ", "), named >= 2
}

// TestColumnsTablesMatchProgram compares docs/reference/columns.md with the headings of the tables in all areas. It
// cannot check the tables that have no headings at all.
func TestColumnsTablesMatchProgram(t *testing.T) {
	const path = "docs/reference/columns.md"
	documented, actual := map[string]string{}, map[string]string{}
	_, rows := tableRows(readTextFile(t, path), "Command")
	for _, row := range rows {
		headings := regexp.MustCompile(`\*[^*]+\*`).ReplaceAllString(strings.ToUpper(row[1]), unnamedColumn)
		if strings.Trim(headings, ", "+unnamedColumn) != "" {
			documented[headings] = ""
		}
	}
	for _, source := range sourcesOf(t, "cmd/coop/internal/*") {
		file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			if headings, ok := headingsIn(n); ok {
				actual[headings] = ""
			}
		}
	}
	wantDocumented(t, path, documented, actual)
}
