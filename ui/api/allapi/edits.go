package allapi

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/edit"
	"coop/node/service"
	"coop/ui/api"
)

// editCommands lists the commands for edits that have not taken effect.
var editCommands = []api.CommandSpec{
	api.DeclareCommand[service.ApplyEdit]("apply-edit", "use the values of an edit that has not taken effect"),
	api.DeclareCommand[service.DiscardEdit]("discard-edit", "give up an edit that has not taken effect"),
}

// EditsRoute is the endpoint for the edits that have not taken effect.
var EditsRoute = api.DeclareQuery(listEdits, api.Route[api.Nothing, EditsResponse]{
	Path: "edits", Guests: true,
	Does: "list the edits that clashed with another, and that the user made or may make, with both values",
})

const (
	maxListedEdits  = 50
	maxListedThings = 100 // of one edit
)

type (
	// EditsResponse lists edits that have not taken effect, the oldest first.
	EditsResponse struct {
		Edits []Edit `json:"edits"`
		More  int    `json:"more,omitempty"` // how many others are listed once these are settled
	}

	// Edit is a change that has not taken effect, because another one was made at the same time.
	Edit struct {
		ID   record.ID      `json:"id"`
		By   api.Who        `json:"by"`
		Mine bool           `json:"mine"` // whether the user made it
		At   time.Time      `json:"at"`
		What *api.Localized `json:"what"`
		Comparison
		Refusal *api.Localized `json:"refusal,omitempty"` // why it cannot be applied
	}

	// Comparison has the values of an edit beside the present ones.
	Comparison struct {
		Things     []EditedThing `json:"things"`
		MoreThings int           `json:"more_things,omitempty"` // how many others it changes
	}

	// EditedThing is one thing that an edit changes, such as an article.
	EditedThing struct {
		Title string       `json:"title"`
		Parts []EditedPart `json:"parts"`
		Notes []string     `json:"notes,omitempty"` // what else to know before deciding
	}

	// EditedPart has both values of a part, such as a price with its unit. Each is a list of lines.
	EditedPart struct {
		Label   string   `json:"label"`
		Edited  []string `json:"edited"`
		Present []string `json:"present"`
	}
)

func listEdits(pr *api.Presenter, _ api.Nothing) (EditsResponse, error) {
	open := service.Edits.Open(pr.View)
	out := EditsResponse{Edits: []Edit{}, More: max(0, len(open)-maxListedEdits)}
	for _, o := range open[:len(open)-out.More] {
		out.Edits = append(out.Edits, PresentEdit(pr, o))
	}
	return out, nil
}

// PresentEdit words an open edit.
func PresentEdit(pr *api.Presenter, o edit.Open) Edit {
	out := Edit{
		ID: o.ID, By: pr.Who(o.By), Mine: o.By == pr.Own().Me.ID, At: o.Time, What: pr.Localize(o.Says(pr.View)),
		Comparison: PresentComparison(pr, service.Edits.Compare(pr.View, o)),
	}
	if _, err := service.NewAuthor(pr.Own()).Permitted(service.ApplyEdit{Edit: o.ID.String()}); err != nil {
		out.Refusal = pr.Localize(reason.Of(err))
	}
	return out
}

// PresentComparison words the values of an edit.
func PresentComparison(pr *api.Presenter, things []edit.Comparison) Comparison {
	lines := func(all []*reason.Reason) []string {
		texts := []string{}
		for _, line := range all {
			texts = append(texts, pr.Localize(line).Text)
		}
		return texts
	}
	out := Comparison{MoreThings: max(0, len(things)-maxListedThings)}
	for _, c := range things[:len(things)-out.MoreThings] {
		thing := EditedThing{Title: pr.Localize(c.Title).Text, Parts: []EditedPart{}, Notes: lines(c.Notes)}
		for _, row := range c.Rows {
			part := EditedPart{Label: pr.Localize(row.Label).Text, Edited: lines(row.Mine), Present: lines(row.Theirs)}
			thing.Parts = append(thing.Parts, part)
		}
		out.Things = append(out.Things, thing)
	}
	return out
}
