package consensus_test

import (
	"compress/gzip"
	"crypto/sha256"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/history"
	"coop/crdt/record"
)

// "make prove" writes provedFile: graphs with the verdicts of the definitions that Coq has proved safe. Its first line
// is the checksum of the folder proof. A graph has a line "tellers" with their devices, one line for each record in
// order of arrival, and a last line:
//
//	ID device prev parents=tellers it elects|round|leaders it ratifies|its chain|final leaders|committed leaders
//	end|number of equivocating tellers in each epoch|batches
//
// Verdicts are those of the latest epoch. An ID is given as its rank within the graph, and a missing prev as -1.
const provedFile = "testdata/proved.txt.gz"

// The graphs are numbered by their seeds, in three groups.
const (
	firstChanging       = 400 // from here on the tellers change
	firstChangingBeyond = 500 // from here on they change, and more than f may equivocate
	provedGraphs        = 600
)

var graphsTo = flag.String("graphs", "", "write graphs without verdicts to this `file`")

func TestProvedVerdictsAreOfThisProof(t *testing.T) {
	if checksum, _ := readProved(t); checksum != proofChecksum(t) {
		t.Error("the folder proof has changed since it was checked: run make prove")
	}
}

func TestAgreesWithTheProvedDefinitions(t *testing.T) {
	_, graphs := readProved(t)
	if len(graphs) != provedGraphs {
		t.Fatalf("got %d graphs, want %d", len(graphs), provedGraphs)
	}
	changedBeyond := 0
	for no, graph := range graphs {
		lines := strings.Split(strings.TrimSpace(graph), "\n")
		want := lines[1:]
		r := newReplay(t, parseNumbers(t, lines[0]), want[:len(want)-1])
		got := r.verdicts(no >= firstChangingBeyond)
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("graph %d, record %d:\n got %s\nwant %s", no, i, got[i], want[i])
			}
		}
		if len(r.machine.l.Epochs()) > 1 && r.exceedsBound() {
			changedBeyond++
		}
	}
	if changedBeyond < 30 {
		t.Errorf("%d graphs both change tellers and exceed f, want at least 30", changedBeyond)
	}
	t.Logf("%d graphs both change tellers and exceed f", changedBeyond)
}

func TestWriteGraphsForTheProof(t *testing.T) {
	if *graphsTo == "" {
		t.Skip("run by make prove")
	}
	lines := []string{proofChecksum(t)}
	for seed := range uint64(provedGraphs) {
		made := newWorld(provedPlan(seed), seed)
		order := made.shuffled(made.full(), rand.New(rand.NewPCG(seed, 8)))
		if seed == provedGraphs-1 {
			made = rivalAnchors()
			order = made.full().members()
		}
		arrived := &world{}
		index := map[int]int{-1: -1}
		for _, i := range order {
			index[i] = arrived.link(made.recs[i], index)
		}
		lines = append(lines, "tellers "+formatNumbers(made.tellers))
		rank := ranksOf(arrived.sign(t))
		for i := range arrived.recs {
			lines = append(lines, arrived.line(i, rank))
		}
		lines = append(lines, "end")
	}
	if err := os.WriteFile(*graphsTo, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
}

// rivalAnchors returns a graph in which two rival leader blocks are final, and either would elect devices 3 and 4. Each
// of those has seen both, but the proof of only one. Only the one that has seen the winner's proof writes a block.
func rivalAnchors() *world {
	elected := []int{3, 4}
	return &world{tellers: []int{0, 1, 2}, recs: []rec{
		0: {device: 0, prev: -1},
		1: {device: 0, prev: 0, seats: elected},
		2: {device: 0, prev: 0, seats: elected},
		3: {device: 1, prev: -1, parents: []int{1}},
		4: {device: 2, prev: -1, parents: []int{2}},
		5: {device: 3, prev: -1, parents: []int{2, 3}},
		6: {device: 4, prev: -1, parents: []int{1, 4}},
	}}
}

func provedPlan(seed uint64) plan {
	m := []int{1, 2, 3, 3, 4, 4, 4, 4, 4, 5, 6, 7, 8, 9, 10}[seed%15]
	if seed >= firstChanging {
		p := plan{tellers: min(m, 4), devices: 3 + int(seed%4), lying: int(seed % 2), records: 80, changing: true}
		if seed >= firstChangingBeyond {
			p.lying = p.devices - int(seed%3)
			p.records = 70
			p.tooMany = true
		}
		return p
	}
	p := plan{tellers: m, devices: m + int(seed%3%2), lying: faults(m), records: 20 + 8*m + int(seed%23)}
	if seed%4 == 3 {
		p.lying += 2
		p.tooMany = true
	}
	return p
}

// proofChecksum covers the names and contents of the proof's files, whatever their line endings.
func proofChecksum(t *testing.T) string {
	files, err := os.ReadDir("proof")
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.New()
	for _, file := range files {
		if !strings.HasSuffix(file.Name(), ".v") && !strings.HasSuffix(file.Name(), ".ml") {
			continue // such as what an editor for Coq leaves there
		}
		text, err := os.ReadFile("proof/" + file.Name())
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(sum, "%s %q\n", file.Name(), strings.ReplaceAll(string(text), "\r\n", "\n"))
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

func readProved(t *testing.T) (checksum string, graphs []string) {
	file, err := os.Open(provedFile)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(unzipped)
	if err != nil {
		t.Fatal(err)
	}
	parts := strings.Split(string(text), "tellers ")
	return strings.TrimSpace(parts[0]), parts[1:]
}

// A replay gives the records of one graph to the real code.
type replay struct {
	t       *testing.T
	world   *world
	signed  []*record.Record
	rank    ranks
	machine *tellerMachine
}

func newReplay(t *testing.T, tellers []int, lines []string) *replay {
	w := &world{tellers: tellers}
	index := map[int]int{-1: -1}
	for _, line := range lines {
		line, _, _ = strings.Cut(line, "|")
		links, elected, _ := strings.Cut(line, "=")
		n := parseNumbers(t, links)
		index[n[0]] = w.link(rec{device: n[1], prev: n[2], parents: n[3:], seats: parseNumbers(t, elected)}, index)
	}
	signed := w.sign(t)
	return &replay{t: t, world: w, signed: signed, rank: ranksOf(signed), machine: newTellerMachine(t, tellers)}
}

// verdicts returns the graph's lines as the real code writes them. The proof has no stored anchors, which matter only
// if the tellers change and more than f equivocate. With afresh, a new node that has stored none judges each view.
func (r *replay) verdicts(afresh bool) (lines []string) {
	for i, signed := range r.signed {
		if afresh {
			r.startWith(r.signed[:i+1])
		} else {
			r.machine.add(signed, i)
		}
		lines = append(lines, r.recordLine(i))
	}
	var batches []string
	for _, b := range r.machine.batches {
		batches = append(batches, r.rank.list(b.records))
	}
	return append(lines, fmt.Sprintf("end|%s|%s", formatNumbers(r.equivocators()), strings.Join(batches, ",")))
}

// startWith replaces the node by one that gets all of a view before it applies a batch.
func (r *replay) startWith(view []*record.Record) {
	r.machine = newTellerMachine(r.t, r.world.tellers)
	r.machine.late = true
	for i, signed := range view {
		r.machine.add(signed, i)
	}
	r.machine.settle()
}

func (r *replay) recordLine(i int) string {
	byEpoch := r.machine.l.Verdicts()
	verdicts := byEpoch[len(byEpoch)-1]
	var final []history.Ref
	for ref, v := range verdicts {
		if v.Final {
			final = append(final, ref)
		}
	}
	var leaders []int
	for _, b := range r.machine.batches {
		leaders = append(leaders, b.leader)
	}
	v := verdicts[history.Ref(i)]
	return fmt.Sprintf("%s|%d|%s|%s|%s|%s", r.world.line(i, r.rank), v.Round,
		r.rank.set(v.Ratifies), r.rank.set(v.LeadsBackTo), r.rank.set(final), r.rank.list(leaders))
}

// equivocators returns the number of equivocating tellers in each epoch.
func (r *replay) equivocators() (counts []int) {
	honest := func(k record.Key) bool { return !slices.Contains(r.machine.h.Forked(), k) }
	for _, e := range r.machine.l.Epochs() {
		counts = append(counts, len(slices.DeleteFunc(e.Tellers, honest)))
	}
	return counts
}

func (r *replay) exceedsBound() bool {
	counts := r.equivocators()
	for i, e := range r.machine.l.Epochs() {
		if counts[i] > faults(len(e.Tellers)) {
			return true
		}
	}
	return false
}

// link adds a record whose prev and parents are keys of index.
func (w *world) link(from rec, index map[int]int) int {
	r := rec{device: from.device, prev: index[from.prev], seats: from.seats, depth: 1}
	for _, p := range from.parents {
		r.parents = append(r.parents, index[p])
	}
	for _, p := range append([]int{r.prev}, r.parents...) {
		if p >= 0 {
			r.depth = max(r.depth, w.recs[p].depth+1)
		}
	}
	w.recs = append(w.recs, r)
	return len(w.recs) - 1
}

// line returns the line of record i without its verdicts.
func (w *world) line(i int, rank ranks) string {
	r := w.recs[i]
	links := append([]int{r.prev}, r.parents...)
	return fmt.Sprintf("%d %d %s=%s", rank[i], r.device, rank.list(links), formatNumbers(r.seats))
}

// ranks gives the place of each record's ID among all IDs of a graph.
type ranks map[int]int

func ranksOf(signed []*record.Record) ranks {
	rank := ranks{-1: -1}
	for i, r := range signed {
		for _, other := range signed {
			if other.ID.Compare(r.ID) < 0 {
				rank[i]++
			}
		}
	}
	return rank
}

func (r ranks) list(records []int) string {
	var out []int
	for _, i := range records {
		out = append(out, r[i])
	}
	return formatNumbers(out)
}

func (r ranks) set(refs []history.Ref) string {
	var out []int
	for _, ref := range refs {
		out = append(out, r[int(ref)])
	}
	slices.Sort(out)
	return formatNumbers(out)
}

func formatNumbers(n []int) string { return strings.Trim(fmt.Sprint(n), "[]") }

func parseNumbers(t *testing.T, line string) (out []int) {
	for word := range strings.FieldsSeq(line) {
		n, err := strconv.Atoi(word)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, n)
	}
	return out
}
