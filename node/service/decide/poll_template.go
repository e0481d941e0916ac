package decide

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/internal/alphabet"
	"coop/internal/parse"
	"coop/node/view"
)

// MaxPollTemplates is how many of one person's templates are shown, newest first.
const MaxPollTemplates = 20

// PollOutline is the content of a template. As JSON, it is also the file that shares it with another co-op.
type PollOutline struct {
	Name    string   `json:"name"`
	Type    string   `json:"type,omitempty"` // simple by default
	Title   string   `json:"title,omitempty"`
	Text    string   `json:"text,omitempty"`
	Options []string `json:"options,omitempty"`
	Seats   int      `json:"seats,omitempty"`
	Top     int      `json:"top,omitempty"`
	Days    int      `json:"days,omitempty"` // the voting period; 0 uses the default of the bylaws
}

// PollTemplate is a saved [PollOutline].
type PollTemplate struct {
	PollOutline
	ID, Author record.ID
}

// PollTemplates returns the templates that are neither hidden nor being erased, by name.
func PollTemplates(v *view.View) (all []PollTemplate) {
	shown := map[record.ID]int{}
	for doc := range v.State.DocumentsAbout(proposal.TemplateSchemaName, record.ID{}) {
		author, _ := v.State.People.Person(doc.Owner)
		if shown[author.ID] == MaxPollTemplates || v.State.Hidden.Has(doc.ID) || v.State.Erasures.Has(doc.ID) {
			continue
		}
		shown[author.ID]++
		value, _ := v.Coop.Library().Value(doc.ID)
		o := PollOutline{
			Name:    text.Line(value.Text("name")),
			Type:    value.Text("type"),
			Title:   value.Text("title"),
			Text:    value.Text("text"),
			Options: strings.FieldsFunc(value.Text("options"), func(r rune) bool { return r == '\n' }),
			Seats:   int(value.Int("seats")),
			Top:     int(value.Int("top")),
			Days:    int(value.Int("days")),
		}
		if o.Name != "" && tally.Type(o.Type).Known() {
			all = append(all, PollTemplate{o, doc.ID, author.ID})
		}
	}
	slices.SortStableFunc(all, func(a, b PollTemplate) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

// FindPollTemplate returns the template that has a name or an ID prefix.
func FindPollTemplate(v *view.View, typed string) (PollTemplate, error) {
	typed = text.Line(typed)
	found := slices.DeleteFunc(PollTemplates(v), func(t PollTemplate) bool {
		return !text.Same(t.Name, typed) && !parse.MatchesID(t.ID, typed)
	})
	switch len(found) {
	case 0:
		return PollTemplate{}, reason.New("template/none", typed)
	case 1:
		return found[0], nil
	}
	return PollTemplate{}, reason.New("template/several", typed)
}
