package table_test

import (
	"bytes"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/table"
)

func throughCache(t *testing.T, from table.Table[record.ID, record.Bytes]) table.Table[record.ID, record.Bytes] {
	var b bytes.Buffer
	from.WriteTo(table.Cache{Writer: &b})
	out := table.New[record.ID, record.Bytes]()
	if _, err := out.Read(b.Bytes(), nil); err != nil {
		t.Fatal(err)
	}
	return out
}

// TestScansAgreeWithAll changes and deletes cached rows, with values of each length that CBOR encodes differently.
func TestScansAgreeWithAll(t *testing.T) {
	r, rows := rand.New(rand.NewSource(1)), table.New[record.ID, record.Bytes]()
	lengths := []int{0, 1, 23, 24, 255, 256, 65535, 65536}
	for round := range 6 {
		rows = throughCache(t, rows)
		for i := range 40 {
			if id := (record.ID{byte(r.Intn(60))}); i%4 == 0 {
				rows.Delete(id)
			} else {
				rows.Put(id, record.Bytes(strings.Repeat(fmt.Sprint(round), lengths[r.Intn(len(lengths))])))
			}
		}
		var inPlace, once, want []string
		table.ScanBytes(rows, func(id record.ID, v []byte) { inPlace = append(inPlace, id.String()+string(v)) })
		for id, v := range table.Scan(rows) {
			once = append(once, id.String()+string(v))
		}
		for id, v := range rows.All() {
			want = append(want, id.String()+string(v))
		}
		if !slices.Equal(inPlace, want) || !slices.Equal(once, want) {
			t.Fatalf("round %d: the %d and %d rows differ from the %d of All", round, len(inPlace), len(once), len(want))
		}
	}
}

// TestScansRetainNothing counts allocations: a row that was not retained must be decoded again.
func TestScansRetainNothing(t *testing.T) {
	const n = 200
	rows := table.New[record.ID, record.Bytes]()
	for i := range n {
		rows.Put(record.ID{byte(i)}, "row")
	}
	rows = throughCache(t, rows)
	if got := testing.AllocsPerRun(2, func() { table.ScanBytes(rows, func(record.ID, []byte) {}) }); got > 10 {
		t.Errorf("ScanBytes allocates %v times", got)
	}
	scan := func() { table.Scan(rows)(func(record.ID, record.Bytes) bool { return true }) }
	if got := testing.AllocsPerRun(2, scan); got < n {
		t.Errorf("a repeated Scan decodes only %v rows", got)
	}
}
