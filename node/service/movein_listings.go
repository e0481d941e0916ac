package service

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/format/sheet"
	"coop/node/service/market"
	"coop/node/view"
)

// moveListings publishes the author's own posts, and those of the members without a device whom they help.
func (cmd MoveIn) moveListings(
	a *command.Author, source movein.Source, posts []movein.Post, out *Move,
) (all []command.Unsigned, err error) {
	holders, numbers := make([]movein.Holder, len(posts)), make([]int, len(posts))
	for i, p := range posts {
		holders[i], numbers[i] = p.Holder, p.Row
	}
	out.Rows, err = cmd.matchHolders(a.State, holders, numbers)
	known, people := movedListings(a, source), a.State.People
	var wrong []error
	for i, p := range posts {
		r := &out.Rows[i]
		switch r.Title = p.Title; {
		case known[p.ID] != record.ID{}:
			r.Status, r.Account = MoveKnown, known[p.ID]
		case r.Account == record.ID{}:
			r.Status = MoveUnmatched
		case r.Account == a.Me.ID:
			made, err := market.CreateListing(a, draftOfPost(source, p))
			if err != nil {
				wrong = append(wrong, reason.New("import/row", p.Row, err))
			}
			r.Status, all = MoveNew, append(all, made...)
		case people.WithoutDevice(r.Account) && people.ActsFor(a.Me.ID, r.Account):
			if made, err := market.CreateListing(a, draftOfPost(source, p, view.TagFor(r.Account))); err == nil {
				r.Status, all = MoveNew, append(all, made...)
			} else { // someone else's post does not block the author's own
				r.Status, out.LeftOut = MoveOthers, append(out.LeftOut, reason.New("import/row", p.Row, err))
			}
		default:
			r.Status = MoveOthers
		}
	}
	return all, cmp.Or(err, sheet.JoinErrors(wrong))
}

// movedListings returns whose each post is that the author or anyone's helper has imported, by its ID in the export.
func movedListings(a *command.Author, source movein.Source) map[string]record.ID {
	known := map[string]record.ID{}
	for _, l := range a.State.Listings.All() {
		if l.List != string(source) {
			continue
		}
		person, byHelper := view.ListedFor(a.State, &l)
		if m, _ := a.State.People.Person(person); byHelper || m.ID == a.Me.ID {
			known[l.Code] = m.ID
		}
	}
	return known
}

func draftOfPost(source movein.Source, p movein.Post, moreTags ...string) listing.Draft {
	d := listing.Draft{
		Kind: listing.Offer, Title: p.Title, Category: p.Category, Tags: slices.Concat(p.Tags, moreTags),
		Code: p.ID, List: string(source),
	}
	if p.Request {
		d.Kind = listing.Need
	}
	return d
}
