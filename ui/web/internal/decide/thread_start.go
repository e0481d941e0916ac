package decide

import (
	"cmp"
	"net/url"
	"slices"

	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// threadStart holds the values that the form for a proposal takes from the thread that it continues.
type threadStart struct {
	Discussion *decideapi.Discussion // the discussion that is put to a vote, or nil
	Carried    bool                  // whether the form starts with that discussion's text
	Earlier    *round                // the vote that is repeated, or nil
	Open       []*round              // the thread's votes that have not ended
	Replaced   *round                // the vote whose text has taken the place of the chosen draft, or nil
}

// continuedItem returns the ID of the discussion or the vote that the address of a form names, or "".
func continuedItem(query url.Values) string {
	return cmp.Or(query.Get("discussion"), query.Get("after"))
}

// fillThread loads the thread that the proposal continues, and presets the form from it. It needs p.Draft.
func (p *proposePage) fillThread(pr *api.Presenter) error {
	presets := map[string]string{}
	from := p.Draft.ID
	if id := p.query.Get("discussion"); id != "" {
		discussion, err := decideapi.DiscussionRoute.Answer(pr, api.IDRequest{ID: id})
		if err != nil {
			return err
		}
		from = discussion.ID
		p.From.Discussion = &discussion
		presets["title"] = discussion.Title
		// A proposal is permanent, so only the author can give up the right to erase these words.
		p.From.Carried = discussion.Opening.Mine && discussion.Opening.Hidden == nil && p.Draft.ID == record.ID{}
		if p.From.Carried {
			presets["text"] = discussion.Text
		}
	} else if id := p.query.Get("after"); id != "" {
		earlier, err := view.FindProposal(pr.State, id)
		if err != nil {
			return err
		}
		from = earlier.ID
	}
	if from == (record.ID{}) {
		return nil
	}
	t := threadView{Rounds: loadRounds(pr, findThread(pr, from))}
	if from == p.Draft.ID {
		p.From.Replaced = t.replacement(from)
	}
	for _, r := range t.Rounds {
		if r.IsOpen() {
			p.From.Open = append(p.From.Open, r)
		}
		if r.ID == from || r.stored.Doc == from {
			p.From.Earlier = r
			presets["title"] = r.Title
			presets["type"] = r.Type
			presets["rule"] = r.Rule
			presets["secret"] = ""
			if r.Secret != nil {
				presets["secret"] = "yes"
			}
		}
	}
	if p.presets == nil { // otherwise a template has set them
		p.presets = presets
	}
	return nil
}

// offerDraft adds the chosen draft to those that the form offers. The list leaves out drafts that had a vote.
func (p *proposePage) offerDraft() {
	if !slices.ContainsFunc(p.Drafts, func(d decideapi.Draft) bool { return d.ID == p.Draft.ID }) {
		p.Drafts = append(p.Drafts, p.Draft)
	}
}

// Continues returns the [continuedItem] of this page.
func (p proposePage) Continues() string { return continuedItem(p.query) }
