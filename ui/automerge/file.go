package automerge

import (
	"context"
	"slices"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/automerge/engine"
)

// Export returns a listing or a draft as an Automerge file. To the changes of its records it adds one with their
// authors and times, and with the proposal that typed names or that uses the draft.
func (b *Bridge) Export(ctx context.Context, typed string) ([]byte, error) {
	var steps document.Steps
	notes := engine.Fields{}
	err := b.read(func(pr *api.Presenter) error {
		id, err := view.FindDocument(pr.State, typed)
		if err != nil {
			return err
		}
		if steps, err = pr.Coop.Library().Steps(id); err != nil {
			return err
		}
		notes["edits"] = describeEdits(pr, pr.Coop.Library().History(id))
		if p, none := view.FindProposal(pr.State, typed); none == nil {
			notes["proposal"], err = proposalFields(pr, p.ID)
		} else if d, _ := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: id.String()}); d.Proposal != nil {
			notes["proposal"], err = proposalFields(pr, d.Proposal.ID)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	file, err := b.cfg.Node.Checker.Export(ctx, steps)
	if err != nil {
		return nil, err
	}
	own := child{start: b.engine.start}
	defer own.stop()
	r, err := own.call(engine.Request{Op: engine.Annotate, Data: file, Fields: notes})
	return append(file, r.Data...), err
}

// Imported is the result of [Bridge.Import].
type Imported struct {
	IDs       []record.ID     `json:"ids"`                 // the new records
	Conflicts bool            `json:"conflicts"`           // whether the document now has wordings to choose between
	Dropped   []engine.Format `json:"dropped,omitempty"`   // the formatting that Coop cannot keep
	File      []byte          `json:"automerge,omitempty"` // a fresh export
}

// Import signs the changes that an exported file has gained, except those that it has imported before. It stops at
// an edit that is not allowed.
func (b *Bridge) Import(ctx context.Context, typed string, file []byte) (out Imported, err error) {
	if len(file) > MaxInputBytes {
		return out, reason.New("automerge/too-large", MaxInputBytes>>20)
	}
	var k key
	err = b.read(func(pr *api.Presenter) error {
		id, err := view.FindDocument(pr.State, typed)
		k = keyOf(drafts, id.String())
		if pr.State.Listings.Has(id) {
			k = keyOf(listings, id.String())
		}
		return err
	})
	if err == nil {
		err = b.locked(func() error { return b.signFile(k, file, &out) })
	}
	if err == nil {
		err = b.read(func(pr *api.Presenter) error {
			l, _ := marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: k.id().String()}) // it is one of the two
			d, _ := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: k.id().String()})
			out.Conflicts = out.Conflicts || len(l.Apart)+len(d.Apart) > 0
			return nil
		})
	}
	if err == nil {
		out.File, err = b.Export(ctx, typed)
	}
	return out, err
}

func (b *Bridge) signFile(k key, file []byte, out *Imported) error {
	own := child{start: b.engine.start}
	defer own.stop()
	r, err := own.call(engine.Request{Op: engine.OpenFile, Data: file})
	if err != nil {
		return err
	}
	if r.Root != k.id() {
		return reason.New("automerge/other-file", k.id())
	}
	if err := b.openStore(); err != nil {
		return reason.New("automerge/failed", err)
	}
	j, err := b.store.readJournal(k, importsSuffix)
	if err != nil {
		return reason.New("automerge/failed", err)
	}
	ids, err := b.sign(j, own.call, func(p *plan) error {
		for _, problem := range p.Problems {
			if problem.Code != codeFormatting {
				return problem.cause
			}
			if f, ok := problem.Value.(engine.Format); ok && !slices.Contains(out.Dropped, f) {
				out.Dropped = append(out.Dropped, f)
			}
		}
		p.Problems = nil // this journal outlives an erasure, so it must hold no text
		if len(p.Untyped) == 0 {
			return nil
		}
		text := &engine.Text{Value: p.baseText}
		r, err := own.call(engine.Request{Op: engine.Type, Settled: j.Settled, Spans: p.Untyped, Text: text})
		if err != nil {
			return err
		}
		p.Untyped = nil
		out.Conflicts = out.Conflicts || len(r.Typing.Overlaps) > 0
		return b.addSplices(p, r.Typing.Splices)
	})
	out.IDs = orEmpty(ids)
	return err
}

// addSplices makes a plan edit the text too, if the rules allow that.
func (b *Bridge) addSplices(p *plan, splices []engine.Splice) error {
	if len(splices) == 0 {
		return nil
	}
	for _, s := range splices {
		p.text.Ops = append(p.text.Ops, document.Splice(textField, s.At, s.Del, s.Text))
	}
	return b.read(func(pr *api.Presenter) error { return pr.Coop.Library().CheckEdit(pr.Device, pr.Owner(), p.text) })
}
