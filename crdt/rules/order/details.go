package order

import (
	"cmp"
	"hash/fnv"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The limits of details. They are protocol constants.
const (
	MaxDescriptionLen = 2000   // bytes
	maxDetails        = 20_000 // articles with details, of all suppliers and the shelf
	maxNames          = 8      // of one article
)

// Details are the buyers' additions to an article or shelf item. Price lists leave them alone. Suppliers reuse codes,
// so they belong to an article only while it has one of the names.
type Details struct {
	_           struct{} `cbor:",toarray"`
	Names       []uint32 // each a [NameKey], the latest last
	Description string
	Photos      []listing.Photo // at most one
	Limit       int64           // the most that one order buys or, on the shelf, that one customer gets; 0 for any
}

// PhotoName returns the photo as a [DetailsBody] names it.
func (d Details) PhotoName() string {
	if len(d.Photos) == 0 {
		return ""
	}
	return d.Photos[0].String()
}

// DetailsBody replaces the details of an article.
type DetailsBody struct {
	Supplier    record.ID `field:"1"` // or zero for the shelf
	Code        string    `field:"2"`
	Name        uint32    `field:"3"` // the [NameKey] of the article that its author saw
	Description string    `field:"4"`
	Photo       string    `field:"5"` // see [listing.Photo.String], or empty
	Limit       int64     `field:"6"`

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// OwnBody says whether a supplier's goods are the co-op's own, such as its bread.
type OwnBody struct {
	Supplier record.ID `field:"1"`
	Own      bool      `field:"2"`
}

// NameKey returns what a signature says of an article's name. It is never 0, which stands for any name.
func NameKey(name string) uint32 {
	h := fnv.New32a()
	h.Write([]byte(text.Fold(name)))
	return max(1, h.Sum32())
}

// IsOwn reports whether a supplier stands for the co-op itself, so that nobody is owed for its goods.
func (s *State) IsOwn(supplier record.ID) bool {
	own, _ := lookup(s.own, supplier)
	return own
}

// DetailsOf returns the details of a supplier's article or, for the zero ID, of a shelf item.
func (s *State) DetailsOf(supplier record.ID, a Article) Details {
	if s.details == (weekly{}).details || s.details.Len() == 0 { // saves folding the code
		return Details{}
	}
	d, ok := s.details.Get(codeKeyOf(supplier, a.Code))
	if !ok || (supplier != (record.ID{}) && !slices.Contains(d.Names, NameKey(a.Name))) {
		return Details{}
	}
	return d
}

// StoredDetails returns the details under a code, whichever article they belong to.
func (s *State) StoredDetails(supplier record.ID, code string) Details {
	d, _ := lookup(s.details, codeKeyOf(supplier, code))
	return d
}

// Photos iterates over the photos of all articles and shelf items.
func (s *State) Photos() iter.Seq[listing.Photo] {
	return func(yield func(listing.Photo) bool) {
		for _, d := range s.details.All() {
			if len(d.Photos) > 0 && !yield(d.Photos[0]) {
				return
			}
		}
	}
}

// IsNamed reports whether a supplier's article is the one that somebody saw under its code with a [NameKey].
func (s *State) IsNamed(supplier record.ID, a Article, name uint32) bool {
	return name == 0 || name == NameKey(a.Name) || slices.Contains(s.DetailsOf(supplier, a).Names, name)
}

// keepIdentity notes that a buyer gave an article another name, and that it is still the same.
func (x act) keepIdentity(supplier record.ID, before, after Article) {
	if !x.People.Has(member.OrderSeries) || supplier == (record.ID{}) || text.Same(before.Name, after.Name) {
		return
	}
	d, key := x.DetailsOf(supplier, before), codeKeyOf(supplier, before.Code)
	if len(d.Names) == 0 {
		d.Names = []uint32{NameKey(before.Name)}
	}
	if name := NameKey(after.Name); !slices.Contains(d.Names, name) {
		d.Names = append(slices.Clone(d.Names[max(0, len(d.Names)+1-maxNames):]), name)
	}
	if x.details.Has(key) || x.details.Len() < maxDetails {
		x.details.Put(key, d)
	}
}

func (x act) describe(b DetailsBody) (err error) {
	key := codeKeyOf(b.Supplier, b.Code)
	d, _ := x.details.Get(key)
	if !slices.Contains(d.Names, b.Name) {
		d.Names = []uint32{b.Name}
	}
	d.Description = b.Description
	d.Limit = b.Limit
	d.Photos = nil
	if b.Photo != "" {
		d.Photos = make([]listing.Photo, 1)
		d.Photos[0], err = listing.ParsePhoto(b.Photo)
	}
	if b.Supplier != (record.ID{}) && err == nil {
		_, err = x.supplier(b.Supplier)
	}
	if n := len(b.Description); n > MaxDescriptionLen {
		return reason.New("order/long-field", "description", n, MaxDescriptionLen)
	}
	x.details.Delete(key)
	if len(d.Names) > 1 || b.Description+b.Photo != "" || b.Limit != 0 {
		x.details.Put(key, d)
	}
	return cmp.Or(err, checkText("code", b.Code, 1, MaxCodeLen), text.CheckLines(b.Description),
		checkRange("limit", b.Limit, 0, MaxQuantity), checkRange("articles", int64(x.details.Len()), 0, maxDetails))
}

func (x act) setOwn(b OwnBody) error {
	x.own.Delete(b.Supplier)
	if b.Own {
		x.own.Put(b.Supplier, true)
	}
	x.followOwn(b)
	_, err := x.supplier(b.Supplier)
	return err
}

// limitOf returns the most that an order buys of an article, or 0. It stays as it was when the order closed.
func (s *State) limitOf(o Order, number uint32, a Article) int64 {
	if o.Status > Open {
		limit, _ := lookup(s.limits, articleKey{Order: o.ID, Number: number})
		return limit
	}
	if o.Supplier == (record.ID{}) {
		return 0
	}
	return s.DetailsOf(o.Supplier, a).Limit
}

// putLimit stores the limit of an article in an order that is no longer open. 0 removes it.
func (s *State) putLimit(key articleKey, limit int64) {
	if limit > 0 {
		s.limits.Put(key, limit)
	} else if _, ok := lookup(s.limits, key); ok {
		s.limits.Delete(key)
	}
}
