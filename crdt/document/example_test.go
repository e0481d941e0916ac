package document_test

import (
	"fmt"
	"log"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
)

// Ana and Bo edit a text while both are offline. Their edits merge to the same value in either order of arrival.
func Example() {
	ana := record.NewPrivate([32]byte{1})
	bo := record.NewPrivate([32]byte{2})

	// sign returns a record whose only parent is the given one.
	sign := func(device *record.Private, parent *record.Record, kind string, body []byte) *record.Record {
		header := record.Header{Coop: parent.CoopID(), Depth: parent.Depth + 1, Kind: kind}
		if parent.Device == device.Public() {
			header.Seq = parent.Seq + 1
			header.Prev = parent.ID
		} else { // in this example, it is then the device's first record
			header.Seq = 1
			header.Parents = []record.ID{parent.ID}
		}
		r, err := record.New(header, body, device)
		if err != nil {
			log.Fatal(err)
		}
		return r
	}

	founding, err := record.New(record.Header{Seq: 1, Depth: 1, Kind: "found"}, nil, ana)
	if err != nil {
		log.Fatal(err)
	}
	const draft = "We meet on Monday in the hall."
	create := document.Create{Schema: "notice", Ops: document.Diff("text", "", draft)}
	created := sign(ana, founding, document.KindCreate, create.Encode())

	// Both edits descend from the creation, and neither from the other.
	edit := func(device *record.Private, typed string) *record.Record {
		e := document.Edit{Doc: created.ID, Ops: document.Diff("text", draft, typed)}
		return sign(device, created, document.KindEdit, e.Encode())
	}
	byAna := edit(ana, "We meet on Friday in the hall.")
	byBo := edit(bo, "We meet on Monday in the garden.")

	// In a co-op, package coop supplies the rules and the schemas.
	rules := history.Rules{
		Content: document.Erasable,
		Introduces: func(r *record.Record) []history.Introduction {
			if !r.Founding() {
				return nil
			}
			return []history.Introduction{{Device: ana.Public()}, {Device: bo.Public()}}
		},
	}
	notice := document.Schema{Name: "notice", Fields: []document.Field{
		{Name: "text", Type: document.Text, MaxLen: 200, Write: document.ByAnyone},
	}}

	// merge returns the text on a node that receives the records in the given order.
	merge := func(records ...*record.Record) string {
		graph := history.New(rules)
		body := func(ref history.Ref) ([]byte, bool) { return records[ref].Body, true }
		library := document.NewLibrary(graph, body, []document.Schema{notice})
		for _, r := range records {
			ref, _, err := graph.Admit(r)
			if err == nil && !r.Founding() {
				_, err = library.Add(ref)
			}
			if err != nil {
				log.Fatal(err)
			}
		}
		value, _ := library.Value(created.ID)
		return value.Text("text")
	}
	fmt.Println(merge(founding, created, byAna, byBo))
	fmt.Println(merge(founding, created, byBo, byAna))

	// Output:
	// We meet on Friday in the garden.
	// We meet on Friday in the garden.
}
