package bridge

import (
	"encoding/json"
	"maps"
	"slices"
	"time"
	"unicode/utf8"

	"coop/cmd/internal/bridge/engine"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

const (
	// maxProblemBytes limits the value that a problem repeats. A longer one remains in the copy's history.
	maxProblemBytes = 64 << 10

	maxMergedChars = 600_000 // see [isHuge]
	maxMergedItems = 200
)

// A problem tells an app that its edit was refused, or needs a look.
type problem struct {
	Field  string    `json:"field"`
	Value  any       `json:"value"`  // what the app wrote
	Change string    `json:"change"` // the hash of the change that wrote it
	Time   time.Time `json:"time"`
	Code   string    `json:"code"`
	Text   string    `json:"text"`
	Hint   string    `json:"hint"`

	cause error
}

// A plan has the records that settle some runs.
type plan struct {
	outcome
	doc        record.ID
	latest     []record.ID // the document's version when the plan was made
	earlier    int         // see [intent]
	statements []wish.Statement
}

// A planner combines runs into one edit. It lives within one pass of the node's loop.
type planner struct {
	plan
	view    *api.View
	author  *wish.Author
	library *document.Library
	section string
	own     []record.ID // this device's last edit, which the protocol makes part of every base

	base   []record.ID       // the version on which the edit is made
	shown  string            // the text of base
	raw    bool              // whether shown has conflicts run together, as an exported file has
	values engine.Fields     // the new values of the changed fields
	heads  map[string]string // the last change to each of them
}

// makePlan settles as many of the runs as can share a base version, and at least one.
func makePlan(v *api.View, k key, runs []engine.Run) plan {
	p := planner{
		view: v, author: &wish.Author{Desk: v.Desk}, library: v.Coop.Library(),
		values: engine.Fields{}, heads: map[string]string{},
	}
	p.section, _ = k.split()
	own := ownEdits(v, k.id())
	p.doc, p.latest, p.earlier = k.id(), p.library.Version(k.id()), len(own)
	if len(own) > 0 {
		p.own = []record.ID{v.Coop.History().ID(own[len(own)-1])}
	}
	for _, r := range runs {
		if !p.addRun(r) {
			break
		}
		p.Settled = append(p.Settled, r.Head)
	}
	p.writeStatements()
	return p.plan
}

// addRun adds a run to the edit, or reports that it needs an edit of its own.
func (p *planner) addRun(r engine.Run) bool {
	var noBase error
	fields := slices.Sorted(maps.Keys(r.After))
	if slices.ContainsFunc(fields, func(f string) bool { return p.checkWritable(f) == nil }) {
		var moved bool
		if moved, noBase = p.rebase(r); !moved && noBase == nil {
			return false
		}
	}
	for _, field := range fields {
		err := p.checkWritable(field)
		if err == nil {
			err = noBase
		}
		if err == nil {
			err = p.change(field, r)
		}
		if err != nil {
			p.note(field, r.After[field], r.Head, err)
		}
	}
	return true
}

// rebase moves the edit onto a version that includes the run's. It reports false if that could hide a conflict.
func (p *planner) rebase(r engine.Run) (moved bool, err error) {
	if len(r.Version) == 0 {
		return false, reason.New("automerge/no-base")
	}
	base := slices.Compact(record.SortIDs(slices.Concat(p.base, r.Version, p.own)))
	if p.raw || (p.base != nil && len(base) > record.MaxParents) {
		return false, nil
	}
	if slices.Equal(base, p.base) {
		return true, nil
	}
	value, err := p.library.ValueAt(p.doc, base)
	if err != nil {
		return false, err
	}
	passages, _ := p.library.Passages(p.doc, base, "text") // the version exists
	shown := document.Flat(passages)
	if merged := value.Text("text"); p.base == nil && merged != shown && r.Before["text"] == merged {
		p.raw, shown = true, merged
	}
	if p.base != nil {
		was, _ := p.library.ValueAt(p.doc, p.base)
		if slices.ContainsFunc(value.Since(was), func(d document.Difference) bool { return p.heads[d.Field] != "" }) {
			return false, nil
		}
	}
	if typed, ok := p.values["text"].(string); ok {
		merged, overlaps := mergeText(p.shown, typed, shown)
		if overlaps {
			return false, nil
		}
		p.values["text"] = merged
	}
	p.base, p.shown = base, shown
	return true, nil
}

// change applies what a run did to one field.
func (p *planner) change(field string, r engine.Run) error {
	value := r.After[field]
	if isHuge(value) || isHuge(r.Before[field]) {
		return reason.New("automerge/huge", field)
	}
	switch field {
	case "text":
		after, ok := value.(string)
		if !ok {
			return reason.New("field/other-type", field)
		}
		before, _ := r.Before[field].(string)
		current, changed := p.values[field].(string)
		if !changed {
			current = p.shown
		}
		var overlaps bool
		if value, overlaps = mergeText(before, after, current); overlaps {
			p.note(field, after, r.Head, reason.New(codeOverlap))
		}
	case "tags", "photos":
		var before, after []string
		if convert(value, &after) != nil {
			return reason.New("field/other-type", field)
		}
		_ = convert(r.Before[field], &before) // another type was refused, and counts as empty
		value = mergeList(before, after, p.currentList(field))
	}
	p.values[field], p.heads[field] = value, r.Head
	return nil
}

// isHuge reports whether a value is so far above any field's limit that the node's loop must not spend time on it.
func isHuge(value any) bool {
	items, _ := value.([]any)
	text, _ := value.(string)
	return len(items) > maxMergedItems || utf8.RuneCountInString(text) > maxMergedChars
}

func (p *planner) currentList(field string) []string {
	if items, changed := p.values[field].([]string); changed {
		return items
	}
	l, _ := p.view.State.Listings.Get(p.doc)
	if field == "tags" {
		return l.Tags
	}
	return photoNames(l)
}

func (p *planner) note(field string, value any, head string, why error) {
	if b, _ := json.Marshal(value); len(b) > maxProblemBytes {
		value = nil
	}
	said := p.view.Error(why)
	p.Problems = append(p.Problems[max(0, len(p.Problems)-maxProblems):],
		problem{shorten(field), value, head, p.view.Now.UTC(), said.Code, said.Text, said.Hint, why})
}

// convert gives a decoded JSON value a Go type.
func convert(value, into any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}
