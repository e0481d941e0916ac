package ledger_test

import (
	"fmt"
	"io"
	"testing"

	"coop/crdt/rules/ledger"
)

// TestSpansFindAnEntryInFewSteps checks that spans add up to the account, that few are needed to reach one entry,
// and that a clone has its own.
func TestSpansFindAnEntryInFewSteps(t *testing.T) {
	const entries, wanted = 4500, 1234
	w := newWorld()
	empty := w.Clone()
	for i := range entries {
		posting := ledger.Posting{Payment: anaPaysBo(fmt.Sprint(i), 3), Time: int64(i), Overdraw: true}
		if err := w.Post(w.people, posting); err != nil {
			t.Fatal(err)
		}
	}
	holds := func(s ledger.Span) bool { return s.Earliest <= wanted && wanted <= s.Latest }
	for _, backward := range []bool{false, true} {
		var spans, out, found int64
		for s := range w.Spans(euros(ana), backward, holds) {
			if spans, out = spans+1, out+s.Out; holds(s) {
				found += int64(s.First)
			}
		}
		if spans > 4*16 || out != 3*entries || found != wanted {
			t.Errorf("backward %v: %d spans with debits of %d, and entry %d", backward, spans, out, found)
		}
	}
	if n, _ := empty.Index().WriteTo(io.Discard); n != 1 {
		t.Errorf("the index of an earlier clone has %d bytes", n)
	}
}
