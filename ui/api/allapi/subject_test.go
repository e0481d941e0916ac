package allapi

import (
	"context"
	"encoding/json"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/successor"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// schemaNames returns the names of all document schemas, which only the state machine's library lists.
func schemaNames() (names []string) {
	schemas := reflect.ValueOf(coop.New(nil).Library()).Elem().FieldByName("schemas")
	for i := range schemas.Len() {
		names = append(names, schemas.Index(i).FieldByName("Name").String())
	}
	return names
}

// TestSubjectsClaimEverything fails if something new is left out of exports, imported history and succession.
func TestSubjectsClaimEverything(t *testing.T) {
	var claimed api.Subject
	for _, s := range allSubjects() {
		claimed.Kinds, claimed.Schemas = append(claimed.Kinds, s.Kinds...), append(claimed.Schemas, s.Schemas...)
		if claimed.Effects = append(claimed.Effects, s.Effects...); len(s.Tables) == 0 {
			t.Errorf("the subject of %v has no table", s.Kinds)
		}
	}
	checkClaims(t, "kind of record", claimed.Kinds, coop.Kinds())
	checkClaims(t, "document schema", claimed.Schemas, schemaNames())
	checkClaims(t, "effect", claimed.Effects, proposal.EffectKinds())
}

func checkClaims(t *testing.T, what string, claims, existing []string) {
	t.Helper()
	covers := func(claim, name string) bool {
		return claim == name || strings.HasSuffix(claim, "/") && strings.HasPrefix(name, claim)
	}
	for _, name := range existing {
		if !slices.ContainsFunc(claims, func(claim string) bool { return covers(claim, name) }) {
			t.Errorf("no subject claims the %s %q: add it to one, with a table that shows its data", what, name)
		}
	}
	for _, claim := range claims {
		if !slices.ContainsFunc(existing, func(name string) bool { return covers(claim, name) }) {
			t.Errorf("a subject claims the %s %q, which does not exist", what, claim)
		}
	}
}

// TestTablesAreDeclaredAndDocumented checks each declaration, and that the manual lists its file.
func TestTablesAreDeclaredAndDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/reference/import-export.md")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, table := range allTables() {
		if seen[table.Name] || table.Title == "" || table.Read == nil || table.Successor == nil {
			t.Errorf("the table %q is declared twice, or lacks a field", table.Name)
		}
		if seen[table.Name] = true; !strings.Contains(string(manual), "`"+table.Name+"`") {
			t.Errorf("the manual does not list the table %s", table.Name)
		}
		for _, c := range table.Describe().Columns {
			if seen[table.Name+" "+c.Name] {
				t.Errorf("%s has the column %s twice", table.Name, c.Name)
			}
			seen[table.Name+" "+c.Name] = true
		}
	}
}

func readTable(t *testing.T, c *api.Client, name string, limit int) (rows []api.TableRow) {
	t.Helper()
	for q := (api.TableRequest{Name: name, Page: api.Page{Limit: limit}}); ; {
		page, err := api.Call(context.Background(), c, TableRoute, q)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if rows, q.After = append(rows, page.Rows...), page.Next; q.After == "" {
			return rows
		}
	}
}

// sameItem compares rows without their values, which may hold the current time.
func sameItem(a, b api.TableRow) bool {
	return slices.Equal(a.Cells, b.Cells) && reflect.DeepEqual(a.Attachments, b.Attachments)
}

// TestEverySubjectIsCovered follows each table of one co-op into an export, an imported history and a successor.
func TestEverySubjectIsCovered(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ana := coopWithEverything(t)
	client := api.Direct(New(ana.Node, words.English, api.Process{}))
	evidence := nodetest.Ask(ana, func(v *view.View) []byte { return v.Coop.Evidence(decideapi.AboutLedger) })
	past, err := readImportedHistory((&api.Server{PlainSpeaker: words.Speaker{Language: words.English}}), evidence)
	if err != nil {
		t.Fatal(err)
	}
	state := ana.See().State
	left := LeftBehind(api.Predecessor{State: state, Now: ana.Now(), Carries: successor.ScopeOf(state)})

	for _, table := range allTables() {
		rows := readTable(t, client, table.Name, api.MaxPageSize)
		if len(rows) == 0 {
			t.Errorf("%s has no rows: give coopWithEverything some", table.Name)
		}
		if !slices.EqualFunc(readTable(t, client, table.Name, 1), rows, sameItem) {
			t.Errorf("%s has other rows when it is read in small pages", table.Name)
		}
		checkCells(t, table.Describe(), rows)

		shown := slices.IndexFunc(past.Tables, func(p api.PastTable) bool { return p.Name == table.Name })
		if table.HasSection != (shown < 0) {
			t.Errorf("%s: has its own section of the history: %v, position among the tables: %d",
				table.Name, table.HasSection, shown)
		} else if shown >= 0 && table.Name != "comments" && len(past.Tables[shown].Rows) != len(rows) {
			t.Errorf("%s has %d rows, but %d in the history", table.Name, len(rows), len(past.Tables[shown].Rows))
		}

		count, want := 0, len(rows)
		if i := slices.IndexFunc(left, func(l api.LeftBehind) bool { return l.Name == table.Name }); i >= 0 {
			count = left[i].Count
		}
		if n, ok := continuing[table.Name]; ok && n < 0 {
			want = 0
		} else {
			want -= n
		}
		if count != want {
			t.Errorf("%s has %d rows, and a successor leaves %d behind, want %d", table.Name, len(rows), count, want)
		}
	}
}

// continuing has, for the tables of coopWithEverything that a successor does not list in full as left behind, how
// many rows it carries over. A negative number stands for a table that it never lists.
var continuing = map[string]int{
	"people": 4, "listings": 1, "proposals": 1, "payments": 1, "budgets": 1,
	"bylaws": -1, "drafts": -1, "roles": -1, "balances": -1, "auto-accept": -1,
	"baskets": -1, "votes": -1, "polls": -1, "outcomes": -1, "books/share-movements": -1,
	"order-adjustments": -1, "parts": -1, "books/client-invoices": -1,
}

func checkCells(t *testing.T, table api.Table, rows []api.TableRow) {
	t.Helper()
	for _, r := range rows {
		var object map[string]any
		if err := json.Unmarshal(r.Value, &object); err != nil || len(object) == 0 {
			t.Errorf("%s has the row %s: %v", table.Name, r.Value, err)
		}
		if r.Cells != nil && len(r.Cells) != len(table.Columns) {
			t.Fatalf("%s has %d columns, and a row with %d", table.Name, len(table.Columns), len(r.Cells))
		}
		for i, text := range r.Cells {
			c := table.Columns[i]
			unworded := c.Kind == api.ColumnKeyword && text != "" && api.KeywordTitle(text) == text
			if unworded || strings.HasPrefix(text, "{") || strings.HasPrefix(text, "0x") || text == "<nil>" {
				t.Errorf("%s shows %q in the column %s", table.Name, text, c.Name)
			}
		}
	}
}

func TestBadTableQueriesAreRefused(t *testing.T) {
	client := api.Direct(New(nodetest.Found(t, nodetest.NewStreet(), "Ana").Node, words.English, api.Process{}))
	for want, q := range map[string]api.TableRequest{
		"export/no-table": {Name: "order"},
		"export/cursor":   {Name: "orders", Page: api.Page{After: "7.x"}},
		"request/number":  {Name: "orders", Page: api.Page{Limit: -1}},
	} {
		if _, err := api.Call(context.Background(), client, TableRoute, q); err == nil || api.AsError(err).Code != want {
			t.Errorf("%+v: got %v, want %s", q, err, want)
		}
	}
}
