package successor

import (
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
)

// maxFirstText is how many bytes of text the record that creates a draft holds.
// A longer text follows in edits, which are split to fit.
const maxFirstText = 32 << 10

// ListingFields returns the fields that recreate a listing, without its photos.
func ListingFields(d listing.Draft) market.ListingFields {
	return market.ListingFields{
		Kind: new(string(d.Kind)), Title: &d.Title, Text: &d.Text, Category: &d.Category, Tags: &d.Tags,
		Price: &d.Price, Quantity: &d.Quantity, Place: &d.Place, Code: &d.Code, List: &d.List, Expires: &d.Expires,
	}
}

func listingTask(d listing.Draft) task {
	bring := market.BringListings{Listings: []market.ListingFields{ListingFields(d)}}
	return task{kind: KindListing, name: d.Title, records: bring.Records, once: true}
}

func draftTask(d draft) task {
	long := len(d.Text) > maxFirstText
	t := task{kind: KindDraft, name: d.Title, once: !long}
	t.records = func(a *command.Author) ([]command.Unsigned, error) {
		found, ok := findDraft(a, d)
		switch {
		case ok && (found.Text == d.Text || (long && len(found.Text) > maxFirstText)):
			return nil, nil
		case ok && long && found.Text == "":
			return decide.EditText{Draft: found.ID.String(), Text: d.Text}.Records(a)
		case long:
			return decide.DraftProposal{Title: d.Title}.Records(a)
		}
		return decide.DraftProposal{Title: d.Title, Text: d.Text}.Records(a)
	}
	return t
}

// findDraft returns the author's draft with the title of d. It prefers one with
// the same text, and then an empty one.
func findDraft(a *command.Author, d draft) (found proposal.Text, ok bool) {
	for _, t := range a.State.Texts.All() {
		if owner, _ := a.State.People.Person(t.Owner); owner.ID != a.Me.ID || t.Title != text.Line(d.Title) {
			continue
		}
		if t.Text == d.Text {
			return t, true
		}
		if !ok || t.Text == "" {
			found, ok = t, true
		}
	}
	return found, ok
}
