package view

import (
	"bytes"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
)

// FindRecord returns the ID of the record that has an ID prefix. It scans all records unless the whole ID is given.
func (v *View) FindRecord(typed string) (record.ID, error) {
	typed = parse.Prefix(typed)
	h := v.Coop.History()
	if id, err := record.ParseID(typed); err == nil {
		if _, held := h.Find(id); held {
			return id, nil
		}
	}
	if len(typed) < parse.MinPrefix {
		return record.ID{}, reason.New("record/short-id", typed, parse.MinPrefix)
	}
	var found []record.ID
	if first, last, ok := idsStartingWith(typed); ok {
		found = h.Between(first, last)
	}
	switch len(found) {
	case 0:
		return record.ID{}, reason.New("record/none", typed)
	case 1:
		return found[0], nil
	}
	return record.ID{}, reason.New("record/several", typed, len(found))
}

// FindAct returns the record that has an ID prefix. For a proposal that has ended, it returns the record that ended
// it.
func (v *View) FindAct(typed string) (record.ID, error) {
	id, err := v.FindRecord(typed)
	if p, ok := v.State.Proposals.Proposals.Get(id); ok && p.Status != proposal.StatusOpen {
		return p.Decided, nil
	}
	return id, err
}

// idsStartingWith returns the lowest and the highest ID whose text has a prefix, and whether there is any.
func idsStartingWith(prefix string) (first, last record.ID, ok bool) {
	lowest, highest := first.String(), record.ID(bytes.Repeat([]byte{0xff}, len(last))).String()
	rest := min(len(prefix), len(lowest))
	first, _ = record.ParseID(prefix + lowest[rest:])
	last, err := record.ParseID(prefix + highest[rest:])
	return first, last, err == nil
}

// PartyAddedBy returns the client or supplier that the record with a typed ID has added, or zero. A command answers
// with the ID of its record, but these two are identified by their names.
func (v *View) PartyAddedBy(typed string) record.ID {
	id, err := v.FindRecord(typed)
	if err != nil || v.Load == nil {
		return record.ID{}
	}
	ref, _ := v.Coop.History().Find(id)
	switch r := v.Load(ref); r.Kind {
	case client.KindAdd:
		b, _ := DecodeFields[client.AddBody](r)
		return order.SupplierID(v.State.People.Coop, b.Name)
	case order.KindSupplier:
		b, _ := DecodeFields[order.SupplierBody](r)
		return order.SupplierID(v.State.People.Coop, b.Name)
	}
	return record.ID{}
}
