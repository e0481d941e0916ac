package wish

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/node/desk"
)

// Listing holds the fields of an offer or a need. Fields that are omitted stay
// unchanged.
type Listing struct {
	Kind     *string   `json:"kind,omitempty"` // offer or need
	Title    *string   `json:"title,omitempty"`
	Text     *string   `json:"text,omitempty"`
	Category *string   `json:"category,omitempty"`
	Tags     *[]string `json:"tags,omitempty"`
	// an amount, "gift", "swap" or free text. An amount needs a unit if the co-op has several
	Price    *string `json:"price,omitempty"`
	Quantity *string `json:"quantity,omitempty"`
	Place    *string `json:"place,omitempty"`
	Code     *string `json:"code,omitempty"`    // its item code in a price list
	List     *string `json:"list,omitempty"`    // the name of its price list
	Expires  *int64  `json:"expires,omitempty"` // Unix milliseconds, or 0 for never
	// all its photos in order, by the names returned when they were added
	Photos *[]string `json:"photos,omitempty"`
}

// applyTo returns d with the fields that l gives.
func (l Listing) applyTo(d listing.Draft) listing.Draft {
	setIfGiven(&d.Title, l.Title)
	setIfGiven(&d.Text, l.Text)
	setIfGiven(&d.Category, l.Category)
	setIfGiven(&d.Tags, l.Tags)
	setIfGiven(&d.Price, l.Price)
	setIfGiven(&d.Quantity, l.Quantity)
	setIfGiven(&d.Place, l.Place)
	setIfGiven(&d.Code, l.Code)
	setIfGiven(&d.List, l.List)
	setIfGiven(&d.Expires, l.Expires)
	if l.Kind != nil {
		d.Kind = listing.Kind(*l.Kind)
	}
	return d
}

// hasField reports whether l gives the document field of that name. It relies on the
// struct's fields having the same names as the document's.
func (l Listing) hasField(field string) bool {
	v := reflect.ValueOf(l).FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, field) })
	return v.IsValid() && !v.IsNil()
}

// AddListing publishes an offer or a need.
type AddListing struct {
	Listing
	For string `json:"for,omitempty"` // a member without a device whom the user helps, and who is to pay or be paid

	Shared *bool `json:"shared,omitempty"` // whether the other co-ops of the network see it
}

func (cmd AddListing) Records(a *Author) (_ []Unsigned, err error) {
	d := cmd.applyTo(listing.Draft{})
	if d.Price, err = a.readPrice(d.Price); err != nil {
		return nil, err
	}
	if d.Photos, err = a.readPhotos(cmd.Photos, nil); err != nil {
		return nil, err
	}
	if d.Tags, err = a.withSharing(d.Tags, d.Tags, cmd.Shared); err != nil {
		return nil, err
	}
	if cmd.For != "" {
		m, err := desk.FindMember(a.State, cmd.For)
		if err != nil {
			return nil, err
		} else if !m.WithoutDevice() || !a.State.People.ActsFor(a.Me.ID, m.ID) {
			return nil, reason.New("listing/not-helped", m.ID)
		}
		d.Tags = append(slices.Clip(d.Tags), desk.TagFor(m.ID))
	}
	return a.createListing(d)
}

// createListing returns the statement that creates d, whose price must already be
// normalized.
func (a *Author) createListing(d listing.Draft) ([]Unsigned, error) {
	if err := a.checkExpiry(d, listing.Draft{}); err != nil {
		return nil, err
	}
	ops, err := d.Create()
	return createDocument(listing.SchemaName, ops), err
}

// readPrice parses a typed price and returns its stored form. A currency sign or code
// stands for the co-op's unit that it clearly means.
func (a *Author) readPrice(typed string) (string, error) {
	p, err := listing.ParseTypedPrice(typed, desk.Units(a.State))
	if reason.Is(err, "price/goes-on") {
		reworded := perArticle().ReplaceAllString(eachPiece().ReplaceAllString(typed, " per piece"), " per ")
		if other, wrong := listing.ParseTypedPrice(reworded, desk.Units(a.State)); wrong == nil {
			return other.String(), nil
		}
	}
	if err != nil {
		return "", reason.New("field/wrong", "price", err)
	}
	return p.String(), nil
}

// These match the everyday words for "per", as in "£3.50 a jar", "3,50 € das Glas" and "£2 each".
var (
	perArticle = lazy.Regexp(`(?i) (?:an?|for an?|das|der|die|cada) `)
	eachPiece  = lazy.Regexp(`(?i) (?:each|apiece|ea\.?)\s*$`)
)

// readPhotos parses names, or returns were if names is nil. A new photo must be stored
// on this computer, because otherwise nobody could ever fetch it.
func (a *Author) readPhotos(names *[]string, were []listing.Photo) (all []listing.Photo, err error) {
	if names == nil {
		return were, nil
	}
	for _, name := range *names {
		p, err := listing.ParsePhoto(name)
		if err == nil && !slices.Contains(were, p) && !(a.HasPhoto(p.Small) && a.HasPhoto(p.Large)) {
			err = reason.New("photo/not-added")
		}
		if err != nil {
			return nil, reason.New("field/wrong", "photos", err)
		}
		all = append(all, p)
	}
	return all, nil
}

// checkExpiry refuses a new expiry time that is in the past, or any new one while the
// clock is in doubt.
func (a *Author) checkExpiry(is, was listing.Draft) error {
	if is.Expires == 0 || is.Expires == was.Expires {
		return nil
	}
	if err := a.checkClock(); err != nil {
		return err
	}
	if is.Expires < a.Now.UnixMilli()-time.Minute.Milliseconds() {
		return reason.New("listing/ended", time.UnixMilli(is.Expires), a.Now)
	}
	return nil
}

// EditListing changes one of this member's listings. One that another helper posted for the user, or for
// someone whom the user helps, is replaced by a copy, as it is on closing and reopening.
type EditListing struct {
	ID string `json:"id"`
	Listing
	// the id of an edit. If set, the listing is restored to its state at that edit, except for its
	// photos, expiry and status, and other fields of this command are ignored
	Restore string `json:"restore,omitempty"`
	// for each conflict in the restored description, the number of the wording to keep, from 1. It is
	// needed unless the current description still has those conflicts
	Keep []int `json:"keep,omitempty"`
	// the version that the user saw, as a response gave it. Fields that the user did not change keep
	// their current values. The command is refused if a field that the user changed has been changed
	// since or, when restoring, if anything has
	Base []record.ID `json:"base,omitempty"`

	Shared *bool `json:"shared,omitempty"` // whether the other co-ops of the network see it
}

// revise returns l with the command's changes. It leaves in w only the fields that the user changed.
func (cmd *EditListing) revise(a *Author, l listing.Listing) (d listing.Draft, err error) {
	if cmd.Restore != "" {
		cmd.Listing, err = a.listingAt(l.ID, cmd.Restore, cmd.Base, cmd.Keep)
	} else if len(cmd.Base) > 0 {
		cmd.Listing, err = a.keepChangedFields(l, cmd.Listing, cmd.Base)
	}
	if err != nil {
		return d, err
	}
	was := l.Draft()
	d = cmd.applyTo(was)
	if d.Tags, err = a.withSharing(d.Tags, was.Tags, cmd.Shared); err != nil {
		return d, err
	}
	if person, ok := desk.ListedFor(a.State, &l); ok && !slices.Contains(d.Tags, desk.TagFor(person)) {
		d.Tags = append(slices.Clip(d.Tags), desk.TagFor(person))
	}
	if original, ok := l.CopyOf(); ok && !slices.Contains(d.Tags, listing.CopyTag(original)) {
		d.Tags = append(slices.Clip(d.Tags), listing.CopyTag(original))
	}
	if d.Price != was.Price {
		if d.Price, err = a.readPrice(d.Price); err != nil {
			return d, err
		}
	}
	if d.Photos, err = a.readPhotos(cmd.Photos, was.Photos); err != nil {
		return d, err
	}
	return d, a.checkExpiry(d, was)
}

// takeOver returns the statement that posts d in the place of a listing that someone else posted for a member.
func (a *Author) takeOver(l listing.Listing, d listing.Draft) ([]Unsigned, error) {
	d.Tags = slices.DeleteFunc(slices.Clone(d.Tags), func(tag string) bool {
		return listing.IsCopyTag(tag) || tag == desk.TagFor(a.Me.ID)
	})
	d.Tags = append(d.Tags, listing.CopyTag(l.ID))
	ops, err := d.Create()
	return createDocument(listing.SchemaName, ops), err
}

func (cmd EditListing) Records(a *Author) ([]Unsigned, error) {
	if l, err := desk.FindListing(a.State, cmd.ID); err == nil && a.MayTakeOver(&l) {
		d, err := cmd.revise(a, l)
		if err != nil {
			return nil, err
		}
		return a.takeOver(l, d)
	}
	return a.editListing(cmd.ID, func(v document.Value, l listing.Listing) ([]document.Op, error) {
		d, err := cmd.revise(a, l)
		if err != nil {
			return nil, err
		}
		ops, err := listing.Edit(v, d)
		written := func(field string) bool {
			return slices.ContainsFunc(ops, func(op document.Op) bool { return op.Field == field })
		}
		restated := func(field string) bool { return cmd.hasField(field) && !written(field) }
		return append(ops, a.resolveConflicts(l, v, restated)...), err
	})
}

// listingAt returns a listing's fields at the given edit, without the expiry and
// photos, which mattered only at that time.
func (a *Author) listingAt(id record.ID, edit string, base []record.ID, keep []int) (l Listing, err error) {
	library := a.Coop.Library()
	if len(base) > 0 && !slices.Equal(record.SortIDs(slices.Clone(base)), library.Version(id)) {
		return l, reason.New("document/changed-meanwhile")
	}
	at, err := a.FindRecord(edit)
	if err != nil {
		return l, err
	}
	l, err = a.listingInVersion(id, []record.ID{at})
	if err != nil {
		return l, err
	}
	l.Expires, l.Photos = nil, nil
	*l.Text, err = a.restoredText(id, edit, base, keep)
	return l, err
}

// keepChangedFields drops from says the fields that equal their value in the version
// saw. It refuses a field that someone else has since changed to a different value.
func (a *Author) keepChangedFields(l listing.Listing, says Listing, saw []record.ID) (Listing, error) {
	if says.Price != nil {
		price, err := a.readPrice(*says.Price)
		if err != nil {
			return says, err
		}
		says.Price = &price
	}
	before, err := a.listingInVersion(l.ID, saw)
	if err != nil {
		return says, err
	}
	now, err := a.listingInVersion(l.ID, a.Coop.Library().Version(l.ID))
	said := reflect.ValueOf(&says).Elem()
	was := reflect.ValueOf(before)
	is := reflect.ValueOf(now)
	for i := range said.NumField() {
		switch {
		case said.Field(i).IsNil():
		case sameField(said.Field(i), was.Field(i)):
			said.Field(i).SetZero()
		case !sameField(was.Field(i), is.Field(i)) && !sameField(said.Field(i), is.Field(i)):
			return says, reason.New("document/changed-meanwhile")
		}
	}
	return says, err
}

// sameField reports whether two fields of a [Listing] are equal. Nil and empty slices
// are equal.
func sameField(a, b reflect.Value) bool {
	a, b = a.Elem(), b.Elem()
	return (a.Kind() == reflect.Slice && a.Len()+b.Len() == 0) || reflect.DeepEqual(a.Interface(), b.Interface())
}

// listingInVersion returns all fields of a listing in the given version.
func (a *Author) listingInVersion(id record.ID, version []record.ID) (Listing, error) {
	v, err := a.Coop.Library().ValueAt(id, version)
	if err != nil {
		return Listing{}, err
	}
	text, err := a.Coop.Library().Passages(id, version, "text")
	d := listing.FromValue(id, v).Draft()
	says := document.Flat(text)
	photos := []string{}
	for _, p := range d.Photos {
		photos = append(photos, p.String())
	}
	return Listing{Kind: (*string)(&d.Kind), Title: &d.Title, Text: &says, Category: &d.Category, Tags: &d.Tags,
		Price: &d.Price, Quantity: &d.Quantity, Place: &d.Place, Code: &d.Code, List: &d.List, Expires: &d.Expires,
		Photos: &photos}, err
}

// resolveConflicts returns operations that rewrite the current value of each
// conflicting field that said selects. Writing the value again resolves a conflict
// between concurrent edits.
func (a *Author) resolveConflicts(
	l listing.Listing, v document.Value, said func(field string) bool,
) (ops []document.Op) {
	for _, c := range a.Coop.Library().Conflicts(l.ID) {
		if said(c.Field) {
			ops = append(ops, v.Again(c.Field))
		}
	}
	return ops
}

// CloseListing closes one of this member's listings.
type CloseListing struct {
	ID string `json:"id"`
}

func (cmd CloseListing) Records(a *Author) ([]Unsigned, error) {
	return a.setStatus(cmd.ID, listing.Closed, listing.Close)
}

// ReopenListing reopens one of this member's closed listings.
type ReopenListing struct {
	ID string `json:"id"`
}

func (cmd ReopenListing) Records(a *Author) ([]Unsigned, error) {
	return a.setStatus(cmd.ID, listing.Open, listing.Reopen)
}

func (a *Author) setStatus(
	typed string, status listing.Status, set func(document.Value) ([]document.Op, error),
) ([]Unsigned, error) {
	if l, err := desk.FindListing(a.State, typed); err == nil && l.Status != status && a.MayTakeOver(&l) {
		l.Status = status
		return a.takeOver(l, l.Draft())
	}
	return a.editListing(typed, func(v document.Value, l listing.Listing) ([]document.Op, error) {
		ops, already := set(v)
		if already != nil {
			ops = a.resolveConflicts(l, v, func(field string) bool { return field == "status" })
		}
		if ops == nil {
			return nil, already
		}
		return ops, nil
	})
}

func (a *Author) editListing(
	typed string, ops func(document.Value, listing.Listing) ([]document.Op, error),
) ([]Unsigned, error) {
	l, err := desk.FindListing(a.State, typed)
	if err != nil {
		return nil, err
	}
	if err := refuseCopy(a.View, &l); err != nil {
		return nil, err
	}
	if newer := desk.Replacement(a.State, &l); newer != (record.ID{}) {
		return nil, reason.New("listing/replaced", newer.Short())
	}
	return a.editWithText(l.ID, func(v document.Value) ([]document.Op, error) { return ops(v, l) })
}

// Comment posts a comment on a listing, a proposal, a draft, an amendment or a meeting.
// "@Name" in its text mentions and notifies a member.
type Comment struct {
	About string `json:"about"`
	Text  string `json:"text"`
}

func (cmd Comment) Records(a *Author) ([]Unsigned, error) {
	about, err := desk.FindSubject(a.State, cmd.About)
	if err != nil {
		return nil, err
	}
	ops, err := listing.NewComment(about, desk.StoreMentions(a.State, cmd.Text))
	return createDocument(listing.CommentSchemaName, ops), err
}

// EditComment replaces the text of one of this member's comments.
type EditComment struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

func (cmd EditComment) Records(a *Author) ([]Unsigned, error) {
	stored := desk.StoreMentions(a.State, cmd.Text)
	return a.editComment(cmd.ID, func(v document.Value) ([]document.Op, error) {
		return listing.EditComment(v, stored)
	})
}

// WithdrawComment withdraws one of this member's comments.
type WithdrawComment struct {
	ID string `json:"id"`
}

func (cmd WithdrawComment) Records(a *Author) ([]Unsigned, error) {
	return a.editComment(cmd.ID, listing.WithdrawComment)
}

func (a *Author) editComment(typed string, ops func(document.Value) ([]document.Op, error)) ([]Unsigned, error) {
	c, err := desk.FindComment(a.State, typed)
	if err != nil {
		return nil, err
	}
	return a.editWithText(c.ID, ops)
}

// Hide hides a listing or comment from everyone. Only a moderator can give this
// command.
type Hide struct {
	ID  string `json:"id"`
	Why string `json:"why"`
}

func (cmd Hide) Records(a *Author) ([]Unsigned, error) {
	return a.moderate(coop.KindHide, cmd.ID, cmd.Why)
}

// Show makes a hidden listing or comment visible again.
type Show struct {
	ID  string `json:"id"`
	Why string `json:"why,omitempty"`
}

func (cmd Show) Records(a *Author) ([]Unsigned, error) {
	return a.moderate(coop.KindShow, cmd.ID, cmd.Why)
}

func (a *Author) moderate(kind, typed, why string) ([]Unsigned, error) {
	id, err := desk.FindContent(a.State, typed)
	return singleRecord(kind, coop.HideBody{Doc: id, Why: text.Line(why)}), err
}

// Erase permanently erases one of this member's listings or comments from all
// computers.
type Erase struct {
	ID string `json:"id"`
}

func (cmd Erase) Records(a *Author) ([]Unsigned, error) {
	id, err := desk.FindErasable(a.State, cmd.ID)
	return singleRecord(coop.KindErase, coop.EraseBody{Doc: id}), err
}
