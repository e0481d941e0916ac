package edit

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/view"
)

// maxAttempts is how often a device makes an edit again before it asks. Two devices could otherwise go on for ever.
const maxAttempts = 3

// Settle returns the records with which the user applies an open edit to the present values, or discards it.
func (all Types) Settle(a *command.Author, o Open, apply bool) (records []command.Unsigned, err error) {
	s, outcomes := all.evaluate(a.View, &o)
	if apply {
		records, err = save(a, s, outcomes, 0, func(o outcome) []string { return slices.Concat(o.merges, o.clashes) })
		if err != nil {
			return nil, err
		}
	}
	return append(records, all.finish(a.View, s, records)...), nil
}

// Discard implements [command.Edits].
func (all Types) Discard(v *view.View, kind string, item record.ID) (records []command.Unsigned) {
	for _, o := range all.Open(v) {
		if o.In != item || v.Coop.History().At(o.ref).Kind != kind {
			continue
		}
		if s := all.read(v, o.ref); s.changes[0].of.Erasable {
			records = append(records, all.finish(v, s, nil)...)
		}
	}
	return records
}

// save returns the records that apply some parts of each outcome.
func save(
	a *command.Author, s signed, outcomes []outcome, attempt int, parts func(outcome) []string,
) (records []command.Unsigned, err error) {
	var types []*Any
	merged := map[*Any][]Merged[any]{}
	for _, o := range outcomes {
		if o.err != nil && attempt == 0 {
			return nil, o.err
		}
		if names := parts(o); len(names) > 0 {
			if merged[o.Any] == nil {
				types = append(types, o.Any)
			}
			merged[o.Any] = append(merged[o.Any], o.with(names))
		}
	}
	for _, t := range types {
		more, err := t.of.Save(a, merged[t])
		if err != nil {
			return nil, err
		}
		records = append(records, more...)
	}
	for i := range records {
		records[i].Redoes = s.id
		records[i].Attempt = attempt
	}
	return records, nil
}

// finish returns the records that settle all of s, and erase its texts if they are the user's. Someone else's are
// erased by their own device once it learns of the settlement. earlier has the command's other records.
func (all Types) finish(v *view.View, s signed, earlier []command.Unsigned) (records []command.Unsigned) {
	for _, c := range s.changes {
		isKept := v.State.Documents.Has(c.Doc) || v.State.Sealed.Has(c.Doc)
		if !isKept || v.State.Erasures.Has(c.Doc) || s.by != v.Own().Me.ID {
			continue
		}
		erase := command.SingleRecord(coop.KindErase, coop.EraseBody{Doc: c.Doc})[0]
		isErased := func(u command.Unsigned) bool { return slices.Equal(u.Body, erase.Body) }
		if !slices.ContainsFunc(earlier, isErased) && v.Coop.Try(v.Device, erase.Kind, erase.Body) == nil {
			records = append(records, erase)
		}
	}
	return append(records, command.FieldRecord(coop.KindAck, coop.Settlement{Edit: s.id})...)
}

// Redos returns a command for each rejected edit of this device that is not settled. Each must run on the state that
// the one before has left. It signs the parts that nobody else has changed, and settles what needs no answer.
func (all Types) Redos(v *view.View) (commands []command.Command) {
	// A thing whose addition clashed is not the one that the device's later edits are about.
	contested := map[thing]bool{}
	for _, ref := range all.rejectedRefs(v) {
		if v.Coop.History().At(ref).Device == v.Device {
			commands = append(commands, command.Upkeep(func(a *command.Author) ([]command.Unsigned, error) {
				return all.redo(a, ref, contested)
			}))
		}
	}
	return commands
}

func (all Types) redo(a *command.Author, ref history.Ref, contested map[thing]bool) ([]command.Unsigned, error) {
	s, isEdit := all.readRejected(a.View, ref)
	if !isEdit {
		return nil, nil
	}
	unsettled := s.unsettled(a.View)
	outcomes := all.outcomesOf(a.View, s, unsettled)
	// Whoever settled it may have lost their role since, and it must still not be made again.
	isDecided := slices.ContainsFunc(settlements(a.View)[s.id], func(x settlement) bool { return len(x.open) == 0 })
	var open []uint32
	for i := range outcomes {
		o := &outcomes[i]
		if s.attempt >= maxAttempts || isDecided || contested[o.thing()] {
			o.clashes = append(o.clashes, o.merges...)
			o.merges = nil
		}
		contested[o.thing()] = contested[o.thing()] || slices.Contains(o.clashes, whole)
		if len(o.clashes) > 0 || o.err != nil {
			open = append(open, o.number)
		}
	}
	records, err := save(a, s, outcomes, s.attempt+1, func(o outcome) []string { return o.merges })
	switch {
	case err != nil:
		return nil, err
	case len(open) == 0:
		return append(records, all.finish(a.View, s, records)...), nil
	case len(open) < len(unsettled):
		// The rest must not come back when someone changes those things later.
		return append(records, command.FieldRecord(coop.KindAck, coop.Settlement{Edit: s.id, Open: open})...), nil
	}
	return records, nil
}
