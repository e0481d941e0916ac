package allapi_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// TestAnythingCanBeRead checks that every query returns portable JSON, whatever records members have written.
func TestAnythingCanBeRead(t *testing.T) {
	tier.Long(t)
	reads, acted, done := readOnlyQueries(t), map[string]bool{}, map[string]bool{}
	for i, seed := range []uint64{2, 4, 2} {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			ana := nodetest.FoundSeededWith(t, 1, start.FoundAs{
				Name: "Willow Street", As: "Ana", Device: "laptop", Units: []string{"hour", "euro"}, Rules: int64(1 + i/2),
			})
			ids := ana.Anything(seed, 300)
			handler := allapi.New(ana.Node, words.English, api.Process{})
			asked := 0
			for _, read := range reads {
				for _, path := range queryEveryRecord(read, ids) {
					asked++
					checkQuery(t, handler, path)
				}
			}
			if asked < len(ids) {
				t.Errorf("only %d questions were asked", asked)
			}
			wantEverySubjectApplied(t, ana)
			wantAllRetrievable(t, handler, ana.See().State)
			problems := ana.See().State.Problems()
			for _, p := range ana.See().State.Proposals.Proposals.All() {
				for i, e := range p.Effects {
					done[e.Kind] = done[e.Kind] || p.Status == proposal.StatusPassed && p.Failed[i].Code == ""
				}
			}
			for i := range ana.Store.Count() {
				if r, err := ana.Store.Record(i); err == nil && !problems.Has(r.ID) {
					acted[r.Kind] = true
				}
			}
		})
	}
	for _, kind := range nodetest.FirstKinds() {
		if !acted[kind] {
			t.Errorf("no %s had an effect, so nothing reads what one says", kind)
		}
	}
	const kinds, rest = 14, proposal.EffectRest // who rests was silent for a month, and no dice throw that
	if _, opened := done[rest]; len(done) < kinds || !opened {
		t.Errorf("proposals had the effects %v alone", done)
	}
	for kind, done := range done {
		if !done && kind != rest && kind != proposal.EffectRules { // behind other rules nothing has an effect
			t.Errorf("no effect %s took place", kind)
		}
	}
}

// TestFloodsCanBeRead checks the same after a member with every role has written many records of each kind.
func TestFloodsCanBeRead(t *testing.T) {
	tier.Long(t)
	const many = 60
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")
	var some []record.ID
	for i, id := range ana.Floods(1, many) {
		if i%many == 0 {
			some = append(some, id)
		}
	}
	handler := allapi.New(ana.Node, words.English, api.Process{})
	for _, read := range readOnlyQueries(t) {
		for _, path := range queryEveryRecord(read, some) {
			checkQuery(t, handler, path)
		}
	}
	wantEverySubjectApplied(t, ana)
}

// TestAddedKindsCanBeRead does the same for the records of rules version 2.
func TestAddedKindsCanBeRead(t *testing.T) {
	tier.Long(t)
	added, acted := len(coop.Kinds())-len(nodetest.FirstKinds()), map[string]int{}
	// Each seed reaches other kinds. Every co-op is read for the kinds that those before it lacked.
	for tries := 0; len(acted) < added; tries++ {
		if tries == 8 {
			t.Fatalf("these kinds had no effect: %v", slices.DeleteFunc(coop.Kinds(), func(k string) bool { return acted[k] > 0 }))
		}
		ana := nodetest.FoundSeeded(t, uint64(tries), "Ana", "hour", "euro")
		ana.Busy(uint64(1+tries), 900)
		var some []record.ID
		problems := ana.See().State.Problems()
		for i := range ana.Store.Count() {
			if r, err := ana.Store.Record(i); err == nil && !problems.Has(r.ID) {
				if acted[r.Kind]++; acted[r.Kind] <= 2 {
					some = append(some, r.ID)
				}
			}
		}
		t.Logf("%d kinds have had an effect, and %d must", len(acted), added)
		handler := allapi.New(ana.Node, words.English, api.Process{})
		for _, read := range readOnlyQueries(t) {
			for _, path := range queryEveryRecord(read, some) {
				checkQuery(t, handler, path)
			}
		}
		wantAllRetrievable(t, handler, ana.See().State)
	}
}

// readOnlyQueries returns every read-only query, and some with several parameters.
func readOnlyQueries(t *testing.T) []string {
	reads := []string{
		"history?id={id}", "listings?search=a", "payments?who=Ana", "accounts?who=treasury", "log?after=7", "status?full=1",
		"evidence?decision={id}", "payments?who={id}", "statement?who={id}", "statement?unit=euro", "statement?latest=1&with={id}", "preview?amount=1&who={id}", "register?as_of={id}",
	}
	for _, r := range allapi.Reference() {
		if r.Acts || r.File {
			continue
		}
		path := r.Path
		if len(r.Fields) == 1 {
			path += "?" + r.Fields[0] + "={id}"
		}
		reads = append(reads, path)
	}
	return reads
}

// queryEveryRecord runs a query for every record, and for IDs that do not exist.
func queryEveryRecord(path string, ids []record.ID) (paths []string) {
	begin, _, about := strings.Cut(path, "{id}")
	if !about {
		return []string{api.Base + path}
	}
	if strings.HasSuffix(begin, "?full=") { // every ID switches it on alike, and each answer hashes the whole state
		ids = ids[:min(len(ids), 1)]
	}
	for _, id := range ids {
		paths = append(paths, api.Base+begin+id.String())
	}
	return append(paths, api.Base+begin+url.QueryEscape("=Bo+a"), api.Base+begin+url.QueryEscape("\u202eevil\u202c"))
}

// checkQuery runs one query, checks that the response or error is valid JSON, and returns its status.
func checkQuery(t *testing.T, handler http.Handler, path string) int {
	t.Helper()
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
	switch w.Code {
	case http.StatusOK, http.StatusNotFound, http.StatusBadRequest, http.StatusConflict:
	default:
		t.Errorf("%s: answered %d %s", path, w.Code, w.Body)
		return w.Code
	}
	d := json.NewDecoder(w.Body)
	d.UseNumber()
	var answer any
	if err := d.Decode(&answer); err != nil || d.More() {
		t.Errorf("%s: answered %d with what is no JSON: %v", path, w.Code, err)
	}
	wantExactNumbers(t, path, answer)
	return w.Code
}

// wantAllRetrievable checks that every item in the co-op can be requested on its own.
func wantAllRetrievable(t *testing.T, handler http.Handler, s *coop.State) {
	t.Helper()
	var paths []string
	for id := range s.Proposals.Proposals.All() {
		paths = append(paths, api.Base+"proposal?id="+id.String())
	}
	for id := range s.Listings.All() {
		paths = append(paths, api.Base+"listing?id="+id.String(), api.Base+"history?id="+id.String())
	}
	for id := range s.Comments.All() {
		paths = append(paths, api.Base+"comment?id="+id.String())
	}
	for id := range s.People.Members.All() {
		paths = append(paths, api.Base+"member?who="+id.String())
	}
	for _, path := range paths {
		if code := checkQuery(t, handler, path); code != http.StatusOK {
			t.Errorf("%s, which there is, is answered with %d", path, code)
		}
	}
}

// wantExactNumbers checks that every number survives a parser without 64-bit integers.
func wantExactNumbers(t *testing.T, path string, v any) {
	t.Helper()
	switch v := v.(type) {
	case map[string]any:
		for _, e := range v {
			wantExactNumbers(t, path, e)
		}
	case []any:
		for _, e := range v {
			wantExactNumbers(t, path, e)
		}
	case json.Number:
		if n, err := v.Int64(); err != nil || n > 1<<53 || n < -1<<53 {
			t.Errorf("%s: the number %s is read as another by some programs", path, v)
		}
	}
}

// wantEverySubjectApplied checks that some records of each subject had an effect.
func wantEverySubjectApplied(t *testing.T, h *nodetest.House) {
	t.Helper()
	s := h.See().State
	problems := s.Problems()
	for what, n := range map[string]int{
		"people": s.People.Members.Len() - 2, "proposals": s.Proposals.Proposals.Len() - 1, "payments": s.Ledger.Payments.Len(),
		"listings": s.Listings.Len(), "problems": problems.Len(),
	} {
		if n < 1 {
			t.Errorf("%d %s: the records tell too little", n, what)
		}
	}
}
