//go:build cgo

package crosscheck_test

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"os"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/confine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/crosscheck"
	"coop/node/service/computer"
	"coop/node/service/market"
	"coop/node/store"
	"coop/node/view"
)

// TestMain lets the test binary act as the child process: "honest" behaves like
// the real one, and "planted" misbehaves when a title says so.
func TestMain(m *testing.M) {
	switch os.Getenv("ORACLE_CHILD") {
	case "honest":
		if crosscheck.Main() != nil {
			os.Exit(1)
		}
	case "planted":
		planted()
	default:
		remove := nodetest.RunDir()
		remove(m.Run())
	}
}

func planted() {
	if confine.Self() != nil {
		return
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var task struct{ Steps document.Steps }
		if in.Decode(&task) != nil {
			return
		}
		built, err := task.Steps.Build()
		if err != nil {
			return
		}
		at := slices.IndexFunc(built.Shown, func(s document.Shown) bool { return s.Field == "title" })
		switch built.Shown[at].Text {
		case "Otherwise":
			built.Shown[at].Text = "Likewise"
		case "Abort":
			_ = syscall.Kill(os.Getpid(), syscall.SIGABRT)
			select {}
		case "Greedy":
			greedy = make([]byte, 3<<30) // the system refuses this, so the Go runtime exits
		}
		if out.Encode(built) != nil {
			return
		}
	}
}

var greedy []byte

// child returns a Program that runs the test binary.
func child(t *testing.T, kind string) crosscheck.Program {
	t.Setenv("ORACLE_CHILD", kind)
	return crosscheck.Run(os.Args[0])
}

func runCheck(t *testing.T, h *nodetest.House, want int) {
	t.Helper()
	if n, err := h.Checker.Look(t.Context()); n != want || err != nil {
		t.Errorf("compared %d documents, not %d: %v", n, want, err)
	}
}

// mismatchReports returns a node's reports of documents that differ in Automerge.
func mismatchReports(t *testing.T, h *nodetest.House) (found []computer.Trouble) {
	t.Helper()
	if err := h.Read(t.Context(), func(v *view.View) { found, _ = computer.Troubles(v) }); err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(found, func(t computer.Trouble) bool { return t.Kind != computer.TroubleAutomerge })
}

func rename(h *nodetest.House, id record.ID, title string) {
	h.Does(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Title: &title}})
}

// TestCheckReportsMismatchAndSurvivesCrash checks that a mismatch is reported with the document and both values,
// that a crash of the child is harmless, and that a check compares only what
// changed.
func TestCheckReportsMismatchAndSurvivesCrash(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Automerge = child(t, "planted")
	ana.Reopen()
	otherwise, _ := ana.Offers("Otherwise")
	ana.Offers("Abort")
	ana.Offers("Greedy")
	apples, _ := ana.Offers("Apples")
	runCheck(t, ana, 4)
	check := func() {
		t.Helper()
		found := mismatchReports(t, ana)
		if len(found) != 1 || found[0].ID != otherwise {
			t.Fatalf("found %+v", found)
		}
		want := document.Mismatch{Field: "title", Here: "Otherwise", There: "Likewise"}
		if f := found[0].Fields; len(f) != 1 || f[0] != want {
			t.Errorf("it says %+v", f)
		}
		if n := len(ana.Checker.Found()); n != 3 {
			t.Errorf("%d documents differ or were not built", n)
		}
	}
	check()
	runCheck(t, ana, 3) // earlier findings are checked again
	rename(ana, apples, "Pears")
	runCheck(t, ana, 4)
	ana.Reopen()
	check()
	rename(ana, otherwise, "The same")
	runCheck(t, ana, 3)
	if found := mismatchReports(t, ana); len(found) != 0 {
		t.Errorf("it is still said that %+v", found)
	}

	ana.Automerge = child(t, "honest")
	ana.Reopen()
	runCheck(t, ana, 2)
	runCheck(t, ana, 0)
}

// TestCrashingDocumentsDoNotStopOthers checks that documents that crash the child do not stop the
// comparison of others.
func TestCrashingDocumentsDoNotStopOthers(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Automerge = child(t, "planted")
	ana.Reopen()
	for range 17 {
		ana.Offers("Abort")
	}
	runCheck(t, ana, 17)
	otherwise, _ := ana.Offers("Otherwise")
	runCheck(t, ana, 17) // 16 of them are rechecks
	if found := mismatchReports(t, ana); len(found) != 1 || found[0].ID != otherwise {
		t.Errorf("found %+v", found)
	}
}

// TestDocumentsAreComparedOnceADay checks that documents are compared once a day, however the clock
// jumps.
func TestDocumentsAreComparedOnceADay(t *testing.T) {
	steps := []struct {
		sleep time.Duration
		looks int
	}{{0, 1}, {time.Hour, 1}, {22 * time.Hour, 1}, {time.Hour, 2}, {-48 * time.Hour, 3}}
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	var records []*record.Record
	var upTo []int // for each step, the number of records that include its new document
	for range steps {
		ana.Offers("Apples")
		upTo = append(upTo, nodetest.Ask(ana, func(v *view.View) int {
			for len(records) < v.Coop.History().Len() {
				records = append(records, v.Load(history.Ref(len(records))))
			}
			return len(records)
		}))
	}
	synctest.Test(t, func(t *testing.T) {
		s, err := store.OpenMemory()
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		load := func(ref history.Ref) *record.Record { return records[ref] }
		v, now, starts := &view.View{Coop: coop.New(load), Load: load}, time.Now(), 0
		c, err := crosscheck.Open(crosscheck.Config{
			Program: func() (io.ReadWriteCloser, error) { starts++; return ana.Automerge() },
			Read:    func(_ context.Context, query func(*view.View)) error { query(v); return nil },
			Now:     func() time.Time { return now },
			Store:   s, Log: slog.Default(),
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		c.Start()
		for i, after := range steps {
			synctest.Wait()
			now = now.Add(after.sleep)
			for _, r := range records[v.Coop.History().Len():upTo[i]] {
				if _, _, err := v.Coop.Add(r); err != nil {
					t.Fatal(err)
				}
			}
			v.State = v.Coop.State()
			time.Sleep(15 * time.Minute) // the timer fires meanwhile
			if synctest.Wait(); starts != after.looks {
				t.Errorf("after %v there were %d looks, not %d", after.sleep, starts, after.looks)
			}
		}
	})
}

// TestFailedChildStartSkipsNoDocument checks that a failure to start the child is reported, and that
// no document is skipped afterwards.
func TestFailedChildStartSkipsNoDocument(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	honest := ana.Automerge
	apples, _ := ana.Offers("Apples")
	steps := func() (s document.Steps) {
		if err := ana.Read(context.Background(), func(v *view.View) { s, _ = v.Coop.Library().Steps(apples) }); err != nil {
			t.Fatal(err)
		}
		return s
	}
	for program, codes := range map[string][2]string{
		"":             {"oracle/none", "document/no-automerge"},
		"/none/at/all": {"oracle/no-start", "oracle/no-start"},
	} {
		ana.Automerge = nil
		if program != "" {
			ana.Automerge = crosscheck.Run(program)
		}
		ana.Reopen()
		if _, err := ana.Checker.Look(t.Context()); !reason.Is(err, codes[0]) {
			t.Errorf("with the program %q: %v", program, err)
		}
		if _, err := ana.Checker.Export(t.Context(), steps()); !reason.Is(err, codes[1]) {
			t.Errorf("with the program %q a document is exported: %v", program, err)
		}
	}
	ana.Automerge = honest
	ana.Reopen()
	runCheck(t, ana, 1)
}

// TestExportIsCompleteAndMatchesDisplay checks that no file is exported that is incomplete or differs from
// what users see.
func TestExportIsCompleteAndMatchesDisplay(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Automerge = child(t, "planted")
	ana.Reopen()
	for title, code := range map[string]string{
		"Apples": "", "Otherwise": "document/other-in-automerge", "Abort": "document/not-built",
	} {
		id, _ := ana.Offers(title)
		var steps document.Steps
		if err := ana.Read(t.Context(), func(v *view.View) { steps, _ = v.Coop.Library().Steps(id) }); err != nil {
			t.Fatal(err)
		}
		file, err := ana.Checker.Export(t.Context(), steps)
		if code == "" && (err != nil || len(file) == 0) || code != "" && (!reason.Is(err, code) || file != nil) {
			t.Errorf("%s: a file of %d bytes, %v", title, len(file), err)
		}
	}
}
