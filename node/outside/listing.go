package outside

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

// SharedTag marks a listing that its owner shares with the network.
const SharedTag = "net:shared"

// MaxShared is how many listings are copied from one co-op, so that none can flood the others.
const MaxShared = 500

const tagPrefix = "net:"

// IsTag reports whether a tag is [SharedTag] or the address of a [Copy].
func IsTag(tag string) bool {
	_, ok := addressIn([]string{tag})
	return ok || tag == SharedTag
}

func addressIn(tags []string) (Address, bool) {
	for _, tag := range tags {
		if typed, found := strings.CutPrefix(tag, tagPrefix); found {
			if id, err := record.ParseID(typed); err == nil {
				return Address(id), true
			}
		}
	}
	return Address{}, false
}

// AddressIn returns whom to pay for a listing that claims to be a [Copy]. It reads only the tags.
func AddressIn(s *coop.State, l *listing.Listing) (Address, bool) {
	at, ok := addressIn(l.Tags)
	return at, ok && InUse(&s.Acts)
}

// A Copy is a listing that stands for one version of a listing in another co-op. Only its owner can erase it, so
// another delegate ends it by posting a closed copy of the same version.
type Copy struct {
	listing.Listing
	Address Address
	Version record.ID
	AsOf    int // how many records its author held of the co-op that has the original
}

// Draft returns the listing that [ReadCopy] reads as c.
func (c Copy) Draft() listing.Draft {
	d := c.Listing.Draft()
	d.Code = strconv.Itoa(c.AsOf)
	d.Tags = []string{tagPrefix + record.ID(c.Address).String(), listing.CopyTag(c.Version)}
	return d
}

// ReadCopy returns what a listing claims to be a copy of.
func ReadCopy(l listing.Listing) (c Copy, ok bool) {
	if c.Address, ok = addressIn(l.Tags); ok {
		c.Listing = l
		c.AsOf, _ = strconv.Atoi(l.Code)
		c.Version, _ = l.CopyOf()
	}
	return c, ok
}

// Counts reports whether c is neither erased nor expired, and is by a delegate or, in a network, by the co-op that it
// names. now is in Unix milliseconds.
func (c Copy) Counts(s *coop.State, now int64) bool {
	owner, _ := s.People.Person(c.Owner)
	if c.Expires <= now || owner.Gone() || s.Erasures.Has(c.ID) {
		return false
	}
	if s.People.IsNetwork() {
		return c.Address.In(owner.ID)
	}
	link, _ := s.Network.Link()
	return !link.Closed && slices.Contains(link.Terms.Delegates, owner.ID)
}

// Compare orders the copies of one version. The greatest is in force.
func (c Copy) Compare(o Copy) int {
	return cmp.Or(cmp.Compare(c.AsOf, o.AsOf), cmp.Compare(o.Status, c.Status), cmp.Compare(c.Expires, o.Expires),
		c.ID.Compare(o.ID))
}

// IsShown reports whether a listing is an open copy that is in force.
func IsShown(s *coop.State, id record.ID, now int64) bool {
	l, _ := s.Listings.Get(id)
	c, ok := ReadCopy(l)
	return ok && c.IsShown(s, now)
}

// IsShown reports whether c is open and in force.
func (c Copy) IsShown(s *coop.State, now int64) bool {
	if c.Status != listing.Open || !c.Counts(s, now) {
		return false
	}
	for other := range s.Catalog.CopiesOf(c.Version) {
		if other == c.ID {
			continue
		}
		l, _ := s.Listings.Get(other)
		if o, ok := ReadCopy(l); ok && o.Address == c.Address && o.Compare(c) > 0 && o.Counts(s, now) {
			return false
		}
	}
	return true
}
