package document_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
	"coop/crdt/record"
)

// This file holds document test vectors for other implementations, and a slow, independent model of
// docs/protocol/documents.md 10.4 that builds documents from the vectors alone.

const vectorsPath = "../../testdata/vectors/documents.json"

var update = flag.Bool("update", false, "write "+vectorsPath+" anew")

type (
	vectors struct {
		About     string      `json:"about"`
		Texts     []string    `json:"texts"`
		Lists     []string    `json:"lists"`
		Documents []vectorDoc `json:"documents"`
	}
	vectorDoc struct {
		Edits []vectorEdit `json:"edits"`
		Says  says         `json:"says"`
	}
	vectorEdit struct {
		ID   string  `json:"id"`
		On   []int   `json:"on"`
		Ops  [][]any `json:"ops"`
		Says says    `json:"says"`
	}
	says map[string]any
)

const about = "Documents as section 10.4 builds them, with the schema page: text and notes are Texts, tags is a StringList, the rest " +
	"are scalars. edits: id as text, on: the edits of the version that it was made on, by number; ops: verb, field, at, del, int, " +
	"text; says: what the document says in that version with the edit; a scalar that is not set is left out. says of the document: " +
	"with all edits, in whatever order they arrive."

func sayOf(v document.Value) says {
	out := says{"text": v.Text("text"), "notes": v.Text("notes"), "tags": []any{}}
	for _, tag := range v.List("tags") {
		out["tags"] = append(out["tags"].([]any), tag)
	}
	for _, field := range []string{"title", "place"} {
		if v.Has(field) {
			out[field] = v.Text(field)
		}
	}
	if v.Has("price") {
		out["price"] = float64(v.Int("price"))
	}
	if v.Has("open") {
		out["open"] = v.Bool("open")
	}
	return out
}

// vectorOf converts a replica's document to a test vector.
func vectorOf(t *testing.T, r *replica, doc record.ID) (out vectorDoc) {
	refs := r.lib.History(doc)
	for _, ref := range refs {
		rec := r.records[ref]
		e := vectorEdit{ID: rec.ID.String(), On: []int{}}
		var ops []document.Op
		if rec.Kind == document.KindCreate {
			c, _ := document.DecodeCreate(rec.Body)
			ops = c.Ops
		} else {
			edit, _ := document.DecodeEdit(rec.Body)
			ops = edit.Ops
		}
		for i, other := range refs {
			if r.lib.Knew(doc, ref, other) {
				e.On = append(e.On, i)
			}
		}
		for _, op := range ops {
			e.Ops = append(e.Ops, []any{float64(op.Verb), op.Field, float64(op.At), float64(op.Del), float64(op.Int), op.Text})
		}
		v, err := r.lib.ValueAt(doc, []record.ID{rec.ID})
		if err != nil {
			t.Fatal(err)
		}
		e.Says = sayOf(v)
		out.Edits = append(out.Edits, e)
	}
	v, _ := r.lib.Value(doc)
	out.Says = sayOf(v)
	return out
}

// TestVectorsMatchLibrary checks that documents.json matches what the library builds.
func TestVectorsMatchLibrary(t *testing.T) {
	made := vectors{About: about, Texts: []string{"text", "notes"}, Lists: []string{"tags"}}
	for seed := range uint64(4) {
		w, docs := randomWorld(t, rand.New(rand.NewPCG(seed, 6)))
		made.Documents = append(made.Documents, vectorOf(t, w.nodes[0], docs[0]))
	}
	var b bytes.Buffer
	to := json.NewEncoder(&b)
	to.SetEscapeHTML(false)
	to.SetIndent("", " ")
	if err := to.Encode(made); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(vectorsPath, b.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	held, err := os.ReadFile(vectorsPath)
	if err != nil || !bytes.Equal(held, b.Bytes()) {
		t.Errorf("documents.json is not what the library builds: go test -run Vectors -update. %v", err)
	}
}

// TestModelAgreesWithLibrary checks that the model reproduces documents.json in any arrival order, and agrees with
// the library on many random worlds.
func TestModelAgreesWithLibrary(t *testing.T) {
	b, err := os.ReadFile(vectorsPath)
	var all vectors
	if err == nil {
		err = json.Unmarshal(b, &all)
	}
	if err != nil {
		t.Fatal(err)
	}
	rng := rand.New(rand.NewPCG(1, 1))
	for _, d := range all.Documents {
		for range 5 {
			checkModel(t, rng, d)
		}
	}
	for seed := range uint64(20) {
		w, docs := randomWorld(t, rand.New(rand.NewPCG(seed, 7)))
		for _, doc := range docs {
			checkModel(t, rng, vectorOf(t, w.nodes[0], doc))
		}
	}
}

// checkModel builds a document from edits in a random topological order.
func checkModel(t *testing.T, rng *rand.Rand, d vectorDoc) {
	t.Helper()
	m := model{edits: d.Edits, ran: map[int]uint32{}, puts: map[string][]modelPut{}, items: map[string][]modelItem{}}
	for len(m.ran) < len(d.Edits) {
		e := rng.IntN(len(d.Edits))
		_, done := m.ran[e]
		ready := !slices.ContainsFunc(d.Edits[e].On, func(other int) bool { _, ran := m.ran[other]; return !ran })
		if done || !ready {
			continue
		}
		m.run(e)
		if got := m.says(append(slices.Clone(d.Edits[e].On), e)); !reflect.DeepEqual(got, d.Edits[e].Says) {
			t.Fatalf("edit %d leaves %v, and the model says %v", e, d.Edits[e].Says, got)
		}
	}
	every := make([]int, len(d.Edits))
	for i := range every {
		every[i] = i
	}
	if got := m.says(every); !reflect.DeepEqual(got, d.Says) {
		t.Fatalf("the document says %v, and the model %v", d.Says, got)
	}
}

// model is a literal, unoptimized implementation of "The same without Automerge" in docs/protocol/documents.md
// 10.4.
type model struct {
	edits []vectorEdit
	ran   map[int]uint32 // first operation number after those of an edit and its ancestors
	puts  map[string][]modelPut
	items map[string][]modelItem
}

type modelPut struct {
	no    uint32
	edit  int
	value any // nil: deleted
	over  []int
}

type modelItem struct {
	no   uint32
	edit int
	text string
	outs []int
}

// greater compares changes by counter, then by actor.
func (m *model) greater(no uint32, edit int, other uint32, otherEdit int) bool {
	if no != other {
		return no > other
	}
	actor := func(e int) []byte {
		id, _ := record.ParseID(m.edits[e].ID)
		hash := record.DomainActor.Hash(id[:])
		return hash[:16]
	}
	return bytes.Compare(actor(edit), actor(otherEdit)) > 0
}

func meets(a, b []int) bool {
	return slices.ContainsFunc(a, func(e int) bool { return slices.Contains(b, e) })
}

func (m *model) run(e int) {
	in, no := append(slices.Clone(m.edits[e].On), e), uint32(1)
	for _, known := range m.edits[e].On {
		no = max(no, m.ran[known])
	}
	if len(m.edits[e].On) == 0 {
		no += 4 // the schema's name, two Texts and a list
	}
	for _, op := range m.edits[e].Ops {
		verb, field, at, del, text := op[0].(float64), op[1].(string), int(op[2].(float64)), int(op[3].(float64)), op[5].(string)
		switch verb {
		case 1, 2, 3, 4:
			value := any(text)
			if verb == 2 {
				value = op[4]
			} else if verb == 3 {
				value = op[4].(float64) != 0
			} else if verb == 4 {
				value = nil
			}
			no += m.put(in, e, no, field, value)
		case 5:
			no += m.insert(in, e, no, field, at, []string{text})
		case 6:
			no += m.remove(in, e, field, at, 1)
		case 7:
			no += m.remove(in, e, field, at, del)
			no += m.insert(in, e, no, field, at, strings.Split(text, ""))
		}
	}
	m.ran[e] = no
}

func (m *model) values(in []int, field string) (there []int) {
	for i, p := range m.puts[field] {
		if p.value != nil && slices.Contains(in, p.edit) && !meets(p.over, in) {
			there = append(there, i)
		}
	}
	return there
}

func (m *model) put(in []int, e int, no uint32, field string, value any) uint32 {
	there := m.values(in, field)
	if value == nil && len(there) == 0 || value != nil && len(there) == 1 && m.puts[field][there[0]].value == value {
		return 0
	}
	kept := m.puts[field]
	for _, i := range there {
		kept[i].over = append(kept[i].over, e)
	}
	m.puts[field] = append(kept, modelPut{no: no, edit: e, value: value})
	return 1
}

func (m *model) isVisible(in []int, of modelItem) bool {
	return slices.Contains(in, of.edit) && !meets(of.outs, in)
}

func (m *model) remove(in []int, e int, field string, at, n int) uint32 {
	left := n
	for i := range m.items[field] {
		if of := &m.items[field][i]; left > 0 && m.isVisible(in, *of) {
			if at--; at < 0 {
				of.outs = append(of.outs, e)
				left--
			}
		}
	}
	return uint32(n)
}

func (m *model) insert(in []int, e int, no uint32, field string, at int, texts []string) uint32 {
	i, all := 0, m.items[field]
	for ; at > 0; i++ {
		if m.isVisible(in, all[i]) {
			at--
		}
	}
	for i < len(all) && m.greater(all[i].no, all[i].edit, no, e) {
		i++
	}
	var comes []modelItem
	for k, text := range texts {
		comes = append(comes, modelItem{no: no + uint32(k), edit: e, text: text})
	}
	m.items[field] = slices.Insert(all, i, comes...)
	return uint32(len(texts))
}

func (m *model) says(in []int) says {
	out := says{"tags": []any{}, "text": "", "notes": ""}
	for field, all := range m.items {
		for _, of := range all {
			switch {
			case !m.isVisible(in, of):
			case field == "tags":
				out[field] = append(out[field].([]any), of.text)
			default:
				out[field] = out[field].(string) + of.text
			}
		}
	}
	for field := range m.puts {
		best := -1
		for _, i := range m.values(in, field) {
			p := m.puts[field][i]
			if best < 0 || m.greater(p.no, p.edit, m.puts[field][best].no, m.puts[field][best].edit) {
				best = i
			}
		}
		if best >= 0 {
			out[field] = m.puts[field][best].value
		}
	}
	return out
}
