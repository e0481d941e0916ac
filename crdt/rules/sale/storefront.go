package sale

import (
	"bytes"
	"cmp"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// Limits of a storefront, in bytes. They are protocol constants.
const (
	MaxLogoLen   = 16 << 10
	maxLineLen   = 200
	maxNoteLen   = 1000
	maxNoticeLen = 6000
)

// maxChosen is how many suppliers, and how many decisions, a storefront can show.
const maxChosen = 100

var (
	addressForm  = lazy.Regexp(`^(https?://[a-z0-9][a-z0-9.-]*(:[1-9][0-9]{0,4})?(/[\w~-][\w.~-]*)*)?$`)
	colourForm   = lazy.Regexp(`^(#[0-9a-f]{6})?$`)
	languageForm = lazy.Regexp(`^([a-z]{2,3})?$`)
)

// Storefront is the members' decision on what the public sees. It is the body of the effect.
type Storefront struct {
	Off       bool        `field:"1"`
	Address   string      `field:"2"` // the site's URL without a final slash, or ""
	Host      record.ID   `field:"3"` // the member whose node takes customers' requests, or zero
	Shelf     bool        `field:"4"` // whether the shelf is for sale
	Suppliers []record.ID `field:"5"` // those whose open orders are for sale
	About     bool        `field:"6"` // whether there is a page about the co-op, with its purpose
	Bylaws    bool        `field:"7"` // whether that page shows the bylaws
	Totals    bool        `field:"8"` // whether it shows the yearly totals
	Decisions []record.ID `field:"9"` // the proposals that it shows
	Licence   string      `field:"10"`
	Details   Details     `field:"11"` // in an effect, those that are empty stay as they are
}

// Details are the parts of a storefront that publish none of the co-op's records, and so can be corrected without a
// vote. They are the body of a [KindEdit] record.
type Details struct {
	Name     string `field:"1"` // "" stands for the co-op's name
	Tagline  string `field:"2"`
	Colour   string `field:"3"` // such as "#2f6b3c", or ""
	Language string `field:"4"` // an ISO 639 code, or ""
	Contact  string `field:"5"`
	Pickup   string `field:"6"` // where and when customers collect their goods
	Legal    string `field:"7"`
	Privacy  string `field:"8"`
	Logo     []byte `field:"9"` // a PNG file, or nil

	// Prepay asks customers to pay fixed prices on acceptance. Buyers may change it too, and an effect does not.
	Prepay bool `field:"10,since=5"`

	Base record.Bytes `field:"20,since=10" cbor:"-" json:"-"` // see [member.EditBases]; it is never stored
}

// Check validates f without any state.
func (f Storefront) Check() error {
	switch {
	case len(f.Address) > maxLineLen || !addressForm().MatchString(f.Address):
		return reason.New("storefront/address")
	case len(f.Suppliers) > maxChosen || len(f.Decisions) > maxChosen:
		return reason.New("storefront/many", maxChosen)
	}
	return cmp.Or(checkText(f.Licence, maxLineLen), text.CheckLine(f.Licence), f.Details.check())
}

func (d Details) check() error {
	switch {
	case !colourForm().MatchString(d.Colour):
		return reason.New("storefront/colour")
	case !languageForm().MatchString(d.Language):
		return reason.New("storefront/language")
	case len(d.Logo) > MaxLogoLen || (len(d.Logo) > 0 && !bytes.HasPrefix(d.Logo, []byte("\x89PNG\r\n\x1a\n"))):
		return reason.New("storefront/logo")
	}
	return cmp.Or(
		checkText(d.Name, maxLineLen), checkText(d.Tagline, maxLineLen), text.CheckLine(d.Name+d.Tagline),
		checkText(d.Contact, maxNoteLen), checkText(d.Pickup, maxNoteLen),
		checkText(d.Legal, maxNoticeLen), checkText(d.Privacy, maxNoticeLen),
	)
}

func checkText(s string, maxLen int) error {
	if len(s) > maxLen {
		return reason.New("storefront/too-long", text.Begin(s, 30), maxLen)
	}
	return text.CheckLines(s)
}

// or fills the empty fields of d from old.
func (d Details) or(old Details) Details {
	if len(d.Logo) == 0 {
		d.Logo = old.Logo
	}
	return Details{
		Name: cmp.Or(d.Name, old.Name), Tagline: cmp.Or(d.Tagline, old.Tagline), Colour: cmp.Or(d.Colour, old.Colour),
		Language: cmp.Or(d.Language, old.Language), Contact: cmp.Or(d.Contact, old.Contact),
		Pickup: cmp.Or(d.Pickup, old.Pickup), Legal: cmp.Or(d.Legal, old.Legal),
		Privacy: cmp.Or(d.Privacy, old.Privacy), Logo: d.Logo, Prepay: old.Prepay,
	}
}

// Storefront returns the latest settings, and whether the co-op has a storefront now.
func (s *State) Storefront() (f Storefront, open bool) {
	row, decided := s.storefront.Get(record.ID{})
	if !decided {
		return f, false
	}
	_ = record.UnmarshalFields(row, &f, member.Rules) // Decide or edit encoded it
	return f, !f.Off
}

// Decide carries out the members' decision.
func (s *State) Decide(f Storefront) {
	old, _ := s.Storefront()
	f.Details = f.Details.or(old.Details)
	s.storefront.Put(record.ID{}, record.MarshalFields(f))
}

// MayEdit reports whether m may correct the [Details].
func MayEdit(people *member.State, m member.Member) bool {
	return people.InGoodStanding(m) && m.Holds(member.Sponsor)
}

// switchesPrepay reports whether d differs from old in Prepay, and in nothing else.
func (d Details) switchesPrepay(old Details) bool {
	old.Prepay = !old.Prepay
	return bytes.Equal(record.MarshalFields(d), record.MarshalFields(old))
}

func (x act) edit(d Details) error {
	d.Base = ""
	f, open := x.Storefront()
	switch {
	case !open:
		return reason.New("storefront/none")
	case !MayEdit(x.People, x.by) && !(x.People.MayBuy(x.by) && d.switchesPrepay(f.Details)):
		return reason.New("storefront/not-admin")
	}
	f.Details = d
	x.storefront.Put(record.ID{}, record.MarshalFields(f))
	return d.check()
}

// MaySell reports whether m may show their listings to the public, and sell them.
func MaySell(people *member.State, m member.Member) bool { return people.InGoodStanding(m) }

func (x act) publish(b PublishBody) error {
	switch _, open := x.Storefront(); {
	case len(b.Listings) == 0 || len(b.Listings) > MaxPublished:
		return reason.New("sale/lines", MaxPublished)
	case b.Public && !open:
		return reason.New("storefront/none")
	case b.Public && !MaySell(x.People, x.by):
		return reason.New("sale/not-member")
	}
	for _, id := range b.Listings {
		if err := x.checkOwner(id); err != nil {
			return err
		}
		x.Public.Delete(id)
		if b.Public {
			x.Public.Put(id, true)
		}
	}
	return nil
}

func (x act) checkOwner(listing record.ID) error {
	owner, err := x.Owner(listing)
	if err == nil && owner != x.by.ID {
		return reason.New("sale/not-owner", owner)
	}
	return err
}
