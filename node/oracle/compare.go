package oracle

import (
	"context"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// A check is one run of [Oracle.Look].
type look struct {
	*Oracle
	builder
	kept kept
	seen map[record.ID]bool // the documents compared so far
}

// run rechecks earlier findings and then scans the new records.
func (l *look) all(ctx context.Context) error {
	before := l.kept.Found
	l.kept.Found = nil
	for _, d := range before {
		if err := l.compare(ctx, d.Doc); err != nil {
			return err
		}
	}
	for more := true; more && l.found(true) < foundMost; {
		var docs []record.ID
		var upto int
		err := l.cfg.Read(ctx, func(d *desk.Desk) { docs, upto, more = changed(d, l.kept.Upto) })
		for _, doc := range docs {
			if err == nil && !l.seen[doc] {
				err = l.compare(ctx, doc)
			}
		}
		if err != nil {
			return err
		}
		l.kept.Upto = upto
		if err := l.keep(ctx); err != nil {
			return err
		}
	}
	l.kept.Time = l.cfg.Now().UnixMilli()
	return l.keep(ctx)
}

// changedDocuments scans the next records, starting at position from. It returns
// the documents that they create or edit, the position reached, and whether more
// records follow.
func changed(d *desk.Desk, from int) (docs []record.ID, upto int, more bool) {
	h := d.Coop.History()
	if from > h.Len() { // the store was refilled in another order
		from = 0
	}
	upto = min(from+portion, h.Len())
	for ref := history.Ref(from); int(ref) < upto; ref++ {
		at := h.At(ref)
		switch at.Kind {
		case document.KindCreate, document.KindCreateText:
			docs = append(docs, at.ID)
		case document.KindEdit, document.KindEditText:
			if e, err := document.DecodeEdit(d.Load(ref).Body); err == nil {
				docs = append(docs, e.Doc)
			}
		}
	}
	return docs, upto, upto < h.Len()
}

// compare checks one document. A document that cannot be built is a finding, not
// an error.
func (l *look) compare(ctx context.Context, doc record.ID) error {
	var steps document.Steps
	var none error
	if err := l.cfg.Read(ctx, func(d *desk.Desk) { steps, none = d.Coop.Library().Steps(doc) }); err != nil {
		return err
	}
	if none != nil { // the record created no valid document
		return nil
	}
	l.seen[doc] = true
	built, err := l.build(ctx, task{Steps: &steps})
	switch {
	case reason.Is(err, "document/not-built"):
		l.cfg.Log.Warn("Automerge did not build a document", "document", doc)
	case err != nil:
		return err
	}
	found := desk.Differing{Doc: doc, Time: l.cfg.Now().UnixMilli()}
	if err == nil {
		found.Fields = steps.Mismatches(built)
	}
	if found.Fields != nil || err != nil && l.found(false) < foundMost {
		l.kept.Found = append(l.kept.Found, found)
	}
	return nil
}

// countFindings returns the number of mismatches if differ is set, and otherwise
// the number of unbuildable documents.
func (l *look) found(differ bool) (n int) {
	for _, d := range l.kept.Found {
		if (d.Fields != nil) == differ {
			n++
		}
	}
	return n
}

// saveProgress stores and publishes the check's results so far.
func (l *look) keep(ctx context.Context) (err error) {
	k := l.kept
	k.Found = slices.Clone(k.Found)
	asked := l.cfg.Read(ctx, func(*desk.Desk) {
		if err = l.cfg.Store.SetSmall(keptName, record.Marshal(k)); err != nil {
			return
		}
		l.mu.Lock()
		news := len(l.Oracle.kept.Found) != len(k.Found)
		l.Oracle.kept = k
		l.mu.Unlock()
		if news {
			l.cfg.News()
		}
	})
	if asked != nil {
		return asked
	}
	return err
}
