package automerge

import (
	"encoding/json"
	"maps"
	"slices"
	"time"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/automerge/engine"
)

const (
	// maxProblemBytes limits the value that a problem repeats. A longer one remains in the copy's history.
	maxProblemBytes = 64 << 10

	maxCheckedChars = 600_000 // see [isHuge]
	maxMergedItems  = 200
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

// The codes of the problems that leave the rest of an edit in place.
const (
	codeOverlap    = "automerge/overlap"
	codeFormatting = "automerge/formatting"
)

func newProblem(pr *api.Presenter, field string, value any, head string, why error) problem {
	if b, _ := json.Marshal(value); len(b) > maxProblemBytes {
		value = nil
	}
	said := pr.Error(why)
	return problem{shorten(field), value, head, pr.Now.UTC(), said.Code, said.Text, said.Hint, why}
}

// A plan has the edits that settle some runs.
type plan struct {
	outcome
	doc     record.ID
	latest  []record.ID // the document's version when the plan was made
	earlier int         // see [intent]
	section string

	scalars, lists document.Edit
	text           document.Edit // has ops only for a file, since an app's typing goes to the session
	baseText       string        // the merged text of its base
}

// A planner combines runs into one edit. It lives within one pass of the node's loop.
type planner struct {
	plan
	pr      *api.Presenter
	author  *command.Author
	library *document.Library
	own     []record.ID // this device's last edit, which the protocol makes part of every base

	base   []record.ID       // the version on which the edit is made
	values engine.Fields     // the new values of the changed fields, except the text
	heads  map[string]string // the last change to each field
}

// makePlan settles as many of the runs as can share a base version, and at least one.
func makePlan(pr *api.Presenter, k key, runs []engine.Run) plan {
	p := planner{
		pr: pr, author: service.NewAuthor(pr.View), library: pr.Coop.Library(),
		values: engine.Fields{}, heads: map[string]string{},
	}
	p.section, _ = k.split()
	own := ownEdits(pr, k.id())
	p.doc = k.id()
	p.latest = p.library.Version(k.id())
	p.earlier = len(own)
	if len(own) > 0 {
		p.own = []record.ID{pr.Coop.History().ID(own[len(own)-1])}
	}
	for _, r := range runs {
		if !p.addRun(r) {
			break
		}
		p.Settled = append(p.Settled, r.Head)
	}
	p.makeEdits()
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
	for _, f := range r.Formats {
		p.note(textField, f, r.Head, reason.New(codeFormatting, shorten(f.String())))
	}
	return true
}

// rebase moves the edit onto a version that includes the run's. It reports false if that could hide a conflict.
func (p *planner) rebase(r engine.Run) (moved bool, err error) {
	if len(r.Version) == 0 {
		return false, reason.New("automerge/no-base")
	}
	base := slices.Compact(record.SortIDs(slices.Concat(p.base, r.Version, p.own)))
	if p.base != nil && len(base) > record.MaxParents {
		return false, nil
	}
	if slices.Equal(base, p.base) {
		return true, nil
	}
	value, err := p.library.ValueAt(p.doc, base)
	if err != nil {
		return false, err
	}
	if p.base != nil {
		was, _ := p.library.ValueAt(p.doc, p.base)
		if slices.ContainsFunc(value.Since(was), func(d document.Difference) bool { return p.heads[d.Field] != "" }) {
			return false, nil
		}
	}
	p.base = base
	p.baseText = value.Text(textField)
	return true, nil
}

// change applies what a run did to one field.
func (p *planner) change(field string, r engine.Run) error {
	value := r.After[field]
	if isHuge(value) || isHuge(r.Before[field]) {
		return reason.New("automerge/huge", field)
	}
	switch field {
	case textField:
		return p.acceptText(r)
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

// acceptText lets a run's typing pass. The engine turns it into splices later, outside the node's loop.
func (p *planner) acceptText(r engine.Run) error {
	after, ok := r.After[textField].(string)
	if !ok {
		return reason.New("field/other-type", textField)
	}
	before, _ := r.Before[textField].(string)
	if err := p.checkText(before, after); err != nil {
		return err
	}
	p.Untyped = append(p.Untyped, r.Span)
	p.heads[textField] = r.Head
	return nil
}

// mergeList applies the additions and removals between before and after to the list current.
func mergeList(before, after, current []string) []string {
	merged := slices.DeleteFunc(orEmpty(after), func(item string) bool {
		return slices.Contains(before, item) && !slices.Contains(current, item)
	})
	for _, item := range current {
		if !slices.Contains(before, item) && !slices.Contains(after, item) {
			merged = append(merged, item)
		}
	}
	return merged
}

// isHuge reports whether a value is so far above any field's limit that the node's loop must not spend time on it.
func isHuge(value any) bool {
	items, _ := value.([]any)
	text, _ := value.(string)
	return len(items) > maxMergedItems || utf8.RuneCountInString(text) > maxCheckedChars
}

func (p *planner) currentList(field string) []string {
	if items, changed := p.values[field].([]string); changed {
		return items
	}
	l, _ := p.pr.State.Listings.Get(p.doc)
	if field == "tags" {
		return l.Tags
	}
	return photoNames(l)
}

func (p *planner) note(field string, value any, head string, why error) {
	p.Problems = append(p.Problems, newProblem(p.pr, field, value, head, why))
}

// convert gives a decoded JSON value a Go type.
func convert(value, into any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}
