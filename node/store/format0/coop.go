package format0

import (
	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/store/format0/internal/fold"
	proposal0 "coop/node/store/format0/internal/proposal"
)

// Coop is a format-0 co-op after all its records. It must only be read.
type Coop struct {
	// State holds the results of the format-0 rules. Tables that format 0 did
	// not have are empty, and the current rules must not be applied to it.
	State      *coop.State
	History    *history.History
	Records    []*record.Record // indexed by [history.Ref]
	Unreadable []record.ID      // committed records whose kind or body is unknown to format 0

	library *document.Library
}

// apply computes the state of records, which must not be empty.
func apply(records []*record.Record, anchors []record.ID) (*Coop, error) {
	result, bad := fold.Run(records, anchors)
	if bad != nil {
		return nil, reason.New("evidence/bad-record", bad.Number, bad.Err)
	}
	c := &Coop{State: convertState(result), History: result.History, Records: records}
	for ref, r := range records {
		if result.IsFinal(history.Ref(ref)) && !r.HeaderOnly && !decodesInFormat0(r) {
			c.Unreadable = append(c.Unreadable, r.ID)
		}
	}
	c.mergeDocuments()
	return c, nil
}

// mergeDocuments fills in the listings, comments and drafts.
func (c *Coop) mergeDocuments() {
	texts := proposal.TextSchema()
	texts.Lasts = false // format 0 wrote these with the same kinds as listings
	schemas := []document.Schema{listing.Schema(), listing.CommentSchema(), texts}
	c.library = document.NewLibrary(c.History, c.documentBody, schemas)
	changed := map[record.ID]bool{}
	for ref, r := range c.Records {
		if !fold.IsContent(r.Kind) {
			continue
		}
		if id, err := c.library.Add(history.Ref(ref)); err == nil { // an invalid edit has no effect
			changed[id] = true
		}
	}
	s := c.State
	for id := range changed {
		switch v, _ := c.library.Value(id); v.Schema {
		case listing.SchemaName:
			s.Listings.Put(id, listing.FromValue(id, v))
		case listing.CommentSchemaName:
			s.Comments.Put(id, listing.CommentFromValue(id, v))
		case proposal.TextSchemaName:
			s.Texts.Put(id, proposal.TextFromValue(id, v))
		}
	}
}

// documentBody returns the body of a document record in the current encoding.
// An edit without a base version means what a format-0 edit meant.
func (c *Coop) documentBody(ref history.Ref) ([]byte, bool) {
	r := c.Records[ref]
	if r.Kind != fold.KindEdit || r.HeaderOnly {
		return r.Body, !r.HeaderOnly
	}
	var e editBody
	if record.Unmarshal(r.Body, &e) != nil {
		return nil, false
	}
	return document.Edit{Doc: e.Doc, Ops: e.Ops}.Encode(), true
}

// Text returns the version of a proposal's text that was put to the vote.
func (c *Coop) Text(p proposal.Proposal) (string, error) {
	if p.Doc == (record.ID{}) {
		return "", nil
	}
	v, err := c.library.ValueAt(p.Doc, p.Version)
	if err != nil || v.Schema != proposal.TextSchemaName {
		return "", err
	}
	return v.Text("text"), nil
}

// Thresholds returns how many yes votes a proposal needed, and how many votes a poll needed.
func Thresholds(p proposal.Proposal) (yes, turnout int) {
	return proposal0.Needed(proposal0.Rule(p.Rule), len(p.Voters)), proposal0.Turnout(p.Quorum, len(p.Voters))
}
