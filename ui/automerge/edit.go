package automerge

import (
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// This file turns new values into records. Each value passes through the command that the pages use for it.

// checkWritable returns why the user's pages offer no way to change a field, or nil.
func (p *planner) checkWritable(field string) error {
	if p.pr.Me.ID == (record.ID{}) {
		return reason.New("automerge/read-only", shorten(field))
	}
	named := func(f document.Field) bool { return f.Name == field }
	switch {
	case p.section == listings && slices.ContainsFunc(listing.Schema().Fields, named):
		if l, _ := p.pr.State.Listings.Get(p.doc); authorOf(p.pr, l.Owner).ID != p.pr.Me.ID {
			return reason.New("field/of-another", field)
		}
		return nil
	case p.section == drafts && field == textField:
		return nil
	case p.section == drafts && field == "title":
		d, err := decideapi.DraftRoute.Answer(p.pr, api.IDRequest{ID: p.doc.String()})
		if d.Proposal == nil && !p.pr.State.Meetings.Drafts.Has(p.doc) {
			return err
		}
	case p.section == proposals && field == textField:
		return reason.New("automerge/voted-text")
	}
	return reason.New("automerge/read-only", shorten(field))
}

// shorten limits a name that an app chose.
func shorten(field string) string { return fmt.Sprintf("%.60s", field) }

// makeEdits fills the plan's edits with the values that are allowed, and notes a problem for each other one.
func (p *planner) makeEdits() {
	p.scalars = p.editOn(p.base)
	p.text = p.editOn(p.base)
	p.lists = p.editOn(p.latest)
	for _, field := range slices.Sorted(maps.Keys(p.values)) {
		into := &p.scalars
		if field == "tags" || field == "photos" {
			into = &p.lists
		}
		ops, err := p.fieldOps(field, p.values[field])
		if err == nil && len(ops) > 0 {
			e := document.Edit{Doc: p.doc, Base: into.Base, Ops: ops}
			err = p.library.CheckEdit(p.pr.Device, p.pr.Owner(), e)
		}
		if err == nil {
			into.Ops = append(into.Ops, ops...)
		} else {
			p.note(field, p.values[field], p.heads[field], err)
		}
	}
}

// records returns the plan's records.
func (p plan) records() (all []command.Unsigned) {
	kind := document.KindEdit
	if p.section == drafts {
		kind = document.KindEditText
	}
	// The lists come last, because their base becomes part of that of every later edit.
	for _, e := range combine(slices.Concat([]document.Edit{p.scalars}, p.text.Parts(), []document.Edit{p.lists})) {
		all = append(all, command.Unsigned{Kind: kind, Body: e.Encode()})
	}
	return all
}

// editOn returns an empty edit of a version, which it names only where docs/protocol/documents.md requires that.
func (p *planner) editOn(base []record.ID) document.Edit {
	lacks := func(head record.ID) bool { return !slices.Contains(base, head) }
	if slices.ContainsFunc(p.latest, lacks) || p.pr.Coop.HasHeaderOnly(p.pr.Owner()) {
		return document.Edit{Doc: p.doc, Base: base}
	}
	return document.Edit{Doc: p.doc}
}

// combine drops empty edits, and joins neighbours that have the same base and fit in one record.
func combine(edits []document.Edit) (out []document.Edit) {
	for _, e := range edits {
		if last := len(out) - 1; last >= 0 && slices.Equal(out[last].Base, e.Base) {
			both := document.Edit{Doc: e.Doc, Base: e.Base, Ops: slices.Concat(out[last].Ops, e.Ops)}
			if len(both.Ops) <= document.MaxOps && len(both.Encode()) <= record.MaxBodyLen {
				out[last] = both
				continue
			}
		}
		if len(e.Ops) > 0 {
			out = append(out, e)
		}
	}
	return out
}

// checkText returns why the user may not change the text from before to after, or nil.
func (p *planner) checkText(before, after string) error {
	if p.section == listings {
		if _, err := p.fieldOps(textField, after); err != nil {
			return err
		}
	}
	if err := p.pr.Me.MayWrite(document.KindEditText); err != nil {
		return err
	}
	length := utf8.RuneCountInString(after)
	if length > proposal.MaxTextLen && length > utf8.RuneCountInString(before) {
		return reason.New("field/too-long", textField, length, proposal.MaxTextLen)
	}
	return nil
}

// unchanged lists the codes with which commands say that a field already has a value.
var unchanged = []string{"document/nothing-changed", "title/same", "listing/closed-already", "listing/open-already"}

// fieldOps returns the operations that give a field of the latest version its new value.
func (p *planner) fieldOps(field string, value any) ([]document.Op, error) {
	cmd, err := p.command(field, value)
	if err != nil {
		return nil, err
	}
	records, err := p.author.Permitted(cmd)
	if err != nil && slices.Contains(unchanged, reason.Of(err).Code) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	e, err := document.DecodeEdit(records[0].Body)
	return slices.DeleteFunc(e.Ops, func(op document.Op) bool { return op.Field != field }), err
}

// command returns the command that sets one field. Deleting a field empties it.
func (p *planner) command(field string, value any) (command.Command, error) {
	if value == nil && field == "expires" {
		value = 0
	} else if value == nil {
		value = ""
	}
	id := p.doc.String()
	var to struct {
		market.ListingFields
		Status listing.Status `json:"status"`
	}
	switch {
	case convert(map[string]any{field: value}, &to) != nil:
		return nil, reason.New("field/other-type", field)
	case p.section == drafts:
		return decide.CorrectTitle{Proposal: id, Title: *to.Title}, nil
	case field != "status":
		return market.EditListing{ID: id, ListingFields: to.ListingFields}, nil
	case to.Status == listing.Open:
		return market.ReopenListing{ID: id}, nil
	case to.Status == listing.Closed:
		return market.CloseListing{ID: id}, nil
	}
	return nil, reason.New("field/neither", shorten(string(to.Status)), string(listing.Open), string(listing.Closed))
}
