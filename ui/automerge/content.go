package automerge

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/automerge/engine"
)

// This file says what the documents contain. A copy keeps its history, so only a listing's own may hold erasable
// text. That is why the index has no titles, and a proposal no comments.

// maxShownEdits is the number of recent edits that a copy lists.
const maxShownEdits = 20

// textField is the field of a listing or a draft that is edited character by character.
const textField = "text"

// content holds the fields and the label of a checkpoint.
type content struct {
	fields engine.Fields
	text   *engine.Text // nil if there is none, or it must stay as it is
	label  engine.Label
	shown

	payments, withheld []record.ID // of a month: those that it shows, and those that the user's pages hide
}

// isVisible reports whether the user's pages list a document.
func isVisible(pr *api.Presenter, k key) bool {
	switch section, name := k.split(); section {
	case listings:
		return pr.State.Listings.Has(k.id()) && !isHidden(pr, k.id())
	case drafts:
		if pr.SeesAll() && pr.Discretion() == "" {
			return pr.State.Texts.Has(k.id())
		}
		return view.Derive(pr.View, "bridge shows "+name, stampOf(pr, k), func() bool {
			_, err := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: name})
			return err == nil
		})
	case proposals:
		return pr.State.Proposals.Proposals.Has(k.id())
	}
	return true
}

func isHidden(pr *api.Presenter, id record.ID) bool {
	return pr.State.Hidden.Has(id) || pr.State.Erasures.Has(id) || slices.Contains(pr.Hidden, id)
}

// stampOf returns a comparable value that changes whenever the content of a document may have. It is much cheaper.
func stampOf(pr *api.Presenter, k key) any {
	s := pr.State
	viewer := [...]any{s.People.Members.Identity(), pr.SeesAll(), pr.Discretion(), fmt.Sprint(s.People.HelpedBy(pr.Me))}
	switch section, _ := k.split(); section {
	case listings, drafts:
		return [...]any{viewer, fmt.Sprint(pr.Coop.Library().Version(k.id()))}
	case months:
		return [...]any{viewer, s.Ledger.Payments.Identity(), s.Committed.Ledger.Payments.Identity()}
	case proposals:
		return s.Frontier
	}
	return [...]any{
		viewer, s.People.Name, s.Listings.Len(), s.Erased.Len(), s.Erasures.Identity(), s.Hidden.Identity(),
		fmt.Sprint(pr.Hidden), s.Texts.Len(), s.Proposals.Proposals.Identity(), s.Ledger.Payments.Identity(),
	}
}

// listDocuments returns the keys of all that the index lists.
func listDocuments(pr *api.Presenter) (all []key) {
	for id := range pr.State.Listings.All() {
		if !isHidden(pr, id) {
			all = append(all, keyOf(listings, id.String()))
		}
	}
	for id := range pr.State.Texts.All() {
		if k := keyOf(drafts, id.String()); isVisible(pr, k) {
			all = append(all, k)
		}
	}
	for id := range pr.State.Proposals.Proposals.All() {
		all = append(all, keyOf(proposals, id.String()))
	}
	active := map[key]bool{}
	for _, p := range pr.State.Ledger.Payments.All() {
		if pr.SeesTrade(p.From, p.To, p.By) {
			active[keyOf(months, monthOf(p.Time))] = true
		}
	}
	return slices.AppendSeq(all, maps.Keys(active))
}

func monthOf(unixMillis int64) string { return time.UnixMilli(unixMillis).UTC().Format("2006-01") }

// contentOf returns the content of any document but the index. Its label credits the edits after those of last.
func contentOf(pr *api.Presenter, k key, last shown) (c content, err error) {
	c.label.Time = pr.Now.Unix()
	section, name := k.split()
	switch section {
	case listings:
		c.fields, err = listingFields(pr, k.id())
	case drafts:
		c.fields, err = draftFields(pr, k.id())
	case proposals:
		c.fields, err = proposalFields(pr, k.id())
	case months:
		c.fillMonth(pr, name)
	}
	if text, ok := c.fields[textField].(string); ok {
		c.text = &engine.Text{Value: text}
		delete(c.fields, textField)
	}
	if err == nil && (section == listings || section == drafts) {
		c.fillEdits(pr, k.id(), last.Version)
		c.fillText(pr, k.id(), last)
	}
	return c, err
}

// fillText adds the merged text, as an editor shows it, and the splices since last.
func (c *content) fillText(pr *api.Presenter, id record.ID, last shown) {
	library := pr.Coop.Library()
	value, _ := library.Value(id)
	c.shown = shown{Version: c.label.Version, TextVersion: c.label.Version, OwnEdit: library.Usage(pr.Device, id).Last}
	c.text = &engine.Text{Value: value.Text(textField)}
	spliced, _ := library.Splices(id, last.TextVersion, nil, textField) // without them, the engine guesses
	for _, s := range spliced {
		c.text.Splices = append(c.text.Splices, engine.Splice{At: int(s.At), Del: int(s.Del), Text: s.Text})
	}
	c.label.Own = c.OwnEdit != last.OwnEdit && len(spliced) > 0
}

func listingFields(pr *api.Presenter, id record.ID) (engine.Fields, error) {
	l, err := marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: id.String()})
	stored, _ := pr.State.Listings.Get(id)
	return engine.Fields{
		"@schema": listing.SchemaName, "id": id, "owner": l.Owner, "mine": l.Mine, "conflicts": orEmpty(l.Apart),
		"kind": l.Kind, "status": l.Status, "title": l.Title, "category": l.Category, "price": l.Price,
		"quantity": l.Quantity, "place": l.Place, "code": l.Code, "list": l.List, "expires": stored.Expires,
		"tags": orEmpty(l.Tags), "photos": photoNames(stored),
	}, err
}

func photoNames(l listing.Listing) []string {
	names := []string{}
	for _, p := range l.Photos {
		names = append(names, p.String())
	}
	return names
}

func draftFields(pr *api.Presenter, id record.ID) (engine.Fields, error) {
	d, err := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: id.String()})
	return engine.Fields{
		"@schema": "draft", "id": id, "owner": d.Owner, "title": d.Title, "conflicts": orEmpty(d.Apart),
	}, err
}

func proposalFields(pr *api.Presenter, id record.ID) (engine.Fields, error) {
	p, err := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: id.String()})
	votes := []engine.Fields{}
	for _, vote := range p.Votes {
		votes = append(votes, engine.Fields{
			"id": vote.ID, "member": vote.Member, "option": vote.Option, "reason": vote.Reason, "time": vote.Time,
			"ballot": vote.Ballot, "late": vote.Late, "replaced": vote.Replaced, "confirmed": vote.Waits == nil,
		})
	}
	return engine.Fields{
		"@schema": "proposal", "id": id, "title": p.DisplayTitle, "text": p.Text, "draft": p.TextID, "author": p.Author,
		"type": p.Type, "rule": p.Rule, "opened": p.Opened, "closes_at": p.ClosesAt, "decided": p.Decided,
		"status": p.Status, "confirmed": p.Committed, "votes": votes, "result": p.Result,
	}, err
}

func (c *content) fillMonth(pr *api.Presenter, month string) {
	payments := engine.Fields{}
	for id, stored := range pr.State.Ledger.Payments.All() {
		if monthOf(stored.Time) != month {
			continue
		}
		p, err := booksapi.PaymentRoute.Answer(pr, api.IDRequest{ID: id.String()})
		if err != nil {
			c.withheld = append(c.withheld, id)
			continue
		}
		c.payments = append(c.payments, id)
		payments[id.String()] = engine.Fields{
			"from": p.From, "to": p.To, "amount": p.Amount, "unit": p.Unit, "note": p.Note, "time": p.Time,
			"request": p.Asked, "status": p.Status, "confirmed": p.Committed,
		}
	}
	c.fields = engine.Fields{"@schema": "month", "month": month, "payments": payments}
}

func (c *content) fillEdits(pr *api.Presenter, id record.ID, since []record.ID) {
	h, edits := pr.Coop.History(), pr.Coop.Library().History(id)
	c.label.Version = pr.Coop.Library().Version(id)
	c.fields["version"], c.fields["edits"] = c.label.Version,
		describeEdits(pr, edits[max(0, len(edits)-maxShownEdits):])
	for _, head := range since {
		if last, ok := h.Find(head); ok { // references grow in the order of arrival
			edits = slices.DeleteFunc(edits, func(ref history.Ref) bool { return ref <= last })
		}
	}
	authors := map[record.ID]bool{}
	for _, ref := range edits {
		at := h.At(ref)
		c.label.Time = time.UnixMilli(at.Time).Unix()
		if !authors[at.Owner] {
			authors[at.Owner], c.label.Authors = true, append(c.label.Authors, authorOf(pr, at.Owner).Name)
		}
	}
}

// describeEdits returns the author and the time of each edit, by its ID.
func describeEdits(pr *api.Presenter, edits []history.Ref) engine.Fields {
	out, authors := engine.Fields{}, map[record.ID]api.Who{}
	for _, ref := range edits {
		at := pr.Coop.History().At(ref)
		if _, known := authors[at.Owner]; !known {
			authors[at.Owner] = authorOf(pr, at.Owner)
		}
		signed := time.UnixMilli(min(max(at.Time, 0), record.MaxTime)).UTC()
		out[at.ID.String()] = engine.Fields{"author": authors[at.Owner], "time": signed}
	}
	return out
}

func authorOf(pr *api.Presenter, owner record.ID) api.Who {
	m, _ := pr.State.People.Person(owner)
	return api.Who{ID: m.ID, Name: pr.Labels().Name(m.ID)}
}

// orEmpty returns a copy of items that encodes as a list even if it is empty.
func orEmpty[T any](items []T) []T { return append([]T{}, items...) }
