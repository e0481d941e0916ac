package crosscheck

import (
	"context"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// A check is one run of [Checker.Look].
type check struct {
	*Checker
	builder
	state progress
	seen  map[record.ID]bool // the documents compared so far
}

// run rechecks earlier findings and then scans the new records.
func (l *check) run(ctx context.Context) error {
	before := l.state.Found
	l.state.Found = nil
	for _, d := range before {
		if err := l.compare(ctx, d.Doc); err != nil {
			return err
		}
	}
	for more := true; more && l.countFindings(true) < maxFindings; {
		var docs []record.ID
		var upto int
		err := l.cfg.Read(ctx, func(v *view.View) {
			docs, upto, more = changedDocuments(v, l.state.Upto)
			l.setProgress(min(l.state.Upto, upto), v.Coop.History().Len())
		})
		for _, doc := range docs {
			if err == nil && !l.seen[doc] {
				err = l.compare(ctx, doc)
			}
		}
		if err != nil {
			return err
		}
		l.state.Upto = upto
		if err := l.saveProgress(ctx); err != nil {
			return err
		}
	}
	l.state.Time = l.cfg.Now().UnixMilli()
	return l.saveProgress(ctx)
}

// changedDocuments scans the next records, starting at position from. It returns
// the documents that they create or edit, the position reached, and whether more
// records follow.
func changedDocuments(v *view.View, from int) (docs []record.ID, upto int, more bool) {
	h := v.Coop.History()
	if from > h.Len() { // the store was refilled in another order
		from = 0
	}
	upto = min(from+recordsPerRead, h.Len())
	for ref := history.Ref(from); int(ref) < upto; ref++ {
		at := h.At(ref)
		switch at.Kind {
		case document.KindCreate, document.KindCreateText:
			docs = append(docs, at.ID)
		case document.KindEdit, document.KindEditText:
			if e, err := document.DecodeEdit(v.Load(ref).Body); err == nil {
				docs = append(docs, e.Doc)
			}
		}
	}
	return docs, upto, upto < h.Len()
}

// compare checks one document. A document that cannot be built is a finding, not
// an error.
func (l *check) compare(ctx context.Context, doc record.ID) error {
	var steps document.Steps
	var none error
	if err := l.cfg.Read(ctx, func(v *view.View) { steps, none = v.Coop.Library().Steps(doc) }); err != nil {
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
	found := view.Differing{Doc: doc, Time: l.cfg.Now().UnixMilli()}
	if err == nil {
		found.Fields = steps.Mismatches(built)
	}
	if found.Fields != nil || (err != nil && l.countFindings(false) < maxFindings) {
		l.state.Found = append(l.state.Found, found)
	}
	return nil
}

// countFindings returns the number of mismatches if differ is set, and otherwise
// the number of unbuildable documents.
func (l *check) countFindings(differ bool) (n int) {
	for _, d := range l.state.Found {
		if (d.Fields != nil) == differ {
			n++
		}
	}
	return n
}

// saveProgress stores and publishes the check's results so far.
func (l *check) saveProgress(ctx context.Context) (err error) {
	k := l.state
	k.Found = slices.Clone(k.Found)
	asked := l.cfg.Read(ctx, func(*view.View) {
		if err = l.cfg.Store.SetSmall(progressName, record.Marshal(k)); err != nil {
			return
		}
		l.mu.Lock()
		changed := len(l.Checker.saved.Found) != len(k.Found)
		l.Checker.saved = k
		l.mu.Unlock()
		if changed {
			l.cfg.Changed()
		}
	})
	if asked != nil {
		return asked
	}
	return err
}
