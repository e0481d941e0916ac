package delegate

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/node/view"
)

const copiesLast = 30 * 24 * time.Hour // unless they are renewed, which is due after a third of that

// A mirror keeps the copies of listings on one side in step with their originals on the other.
//
// Two delegates may see different originals. Each copy says how many records its author had, and a delegate who has
// fewer leaves it alone. An erased copy says nothing, so it is posted again only after more records have arrived.
type mirror struct {
	done   [2]listingsKey    // the inputs of the last pass that had nothing to do
	posted map[record.ID]int // by version, the [outside.Copy.AsOf] with which this carrier last posted it
}

// listingsKey changes whenever anything does that a mirror reads of one side.
type listingsKey struct {
	listings, hidden any
	erasures         int
	removals         uint64
	decision         record.ID
	hour             int64
	records          int // only while a copy waits for more of them
}

func keyOf(s side, link record.ID) listingsKey {
	return listingsKey{listings: s.State.Listings.Identity(), hidden: s.State.Hidden.Identity(),
		erasures: s.State.Erasures.Len(), removals: s.State.People.Turnover, decision: link, hour: s.Now.Unix() / 3600}
}

// A version pairs the copy that one side should show with the copies that it has.
type version struct {
	wanted *outside.Copy
	final  bool // whether wanted expires with its original
	copies []outside.Copy
}

// update reports whether it has made progress, for which it reads all listings of both sides.
func (m *mirror) update(p *pass, from, to side) bool {
	key := [2]listingsKey{keyOf(from, p.link.Decision), keyOf(to, p.link.Decision)}
	waiting := key
	waiting[0].records = from.State.Records
	if m.done == key || m.done == waiting {
		return false
	}
	if m.posted == nil || key[0].hour != m.done[0].hour {
		m.posted = map[record.ID]int{}
		m.done[0] = listingsKey{hour: key[0].hour}
	}
	var all []command.Unsigned
	posted := map[record.ID]bool{}
	for id, v := range p.versions(from, to) {
		records, post, behind := v.plan(to, from.State.Records)
		alreadyPosted := post != nil && m.posted[id] == post.AsOf
		if alreadyPosted || behind {
			key = waiting
		} else if post != nil {
			if ops, err := post.Draft().Create(); err == nil { // else no honest program wrote the original
				body := document.Create{Schema: listing.SchemaName, Ops: ops}.Encode()
				all = append(all, command.Unsigned{Kind: document.KindCreate, Body: body})
				posted[id] = true
			}
		}
		all = append(all, records...)
		if len(all) >= maxBatch {
			break
		}
	}
	if len(all) == 0 {
		m.done = key
	} else if p.write(to, all...) != nil {
		return false
	}
	for id := range posted {
		m.posted[id] = from.State.Records
	}
	return true
}

// versions pairs the listings to copy from one side with the copies on the other.
func (p *pass) versions(from, to side) map[record.ID]version {
	all := make(map[record.ID]version, to.State.Listings.Len())
	shared := map[record.ID]int{}
	lapse := to.Now.Add(copiesLast).UnixMilli()
	if p.isDelegate() && !p.link.Closed && p.unitErr == nil {
		for _, l := range from.State.Listings.All() {
			at, id, ok := p.original(from, &l)
			if coopID := record.ID(outside.At(record.ID(at), "00000")); ok && shared[coopID] < outside.MaxShared {
				shared[coopID]++
				c := outside.Copy{Listing: sharedFields(l), Address: at, Version: id, AsOf: from.State.Records}
				if c.Price.Unit == from.account.Unit {
					c.Price.Unit = to.account.Unit
				}
				c.Expires = min(cmp.Or(l.Expires, lapse), lapse)
				all[c.Version] = version{wanted: &c, final: c.Expires == l.Expires}
			}
		}
	}
	for id, l := range to.State.Listings.All() {
		if to.node == p.hub.node && view.OwnerOf(to.State, l) != to.Me.ID {
			continue
		}
		if c, ok := outside.ReadCopy(l); ok && !to.State.Erasures.Has(id) {
			v := all[c.Version]
			v.copies = append(v.copies, c)
			all[c.Version] = v
		}
	}
	return all
}

// original reports whether a listing is to be copied. It returns whom to pay, and the [outside.Copy.Version] that
// every delegate gives its copy.
func (p *pass) original(from side, l *listing.Listing) (at outside.Address, id record.ID, ok bool) {
	s := from.State
	inHub := from.node == p.hub.node
	if len(l.Tags) == 0 || (!inHub && !slices.Contains(l.Tags, outside.SharedTag)) {
		return at, id, false
	}
	owner, _ := s.People.Person(l.Owner)
	c, isCopy := outside.ReadCopy(*l)
	switch {
	case owner.Gone(), inHub && owner.ID == from.Me.ID, s.Hidden.Has(l.ID), s.Erasures.Has(l.ID):
		return at, id, false
	case isCopy:
		id = record.DomainDerived.Hash(append(c.Version[:], c.Address[:]...)) // no other co-op can claim it
		return c.Address, id, inHub && c.IsShown(s, from.Now.UnixMilli())
	case !networks.IsShared(s, l, from.Now):
		return at, id, false
	case inHub: // a group with other software has posted it
		at = outside.At(owner.ID, outside.Code(owner.ID))
	default:
		party, _ := view.ListedFor(s, l)
		payee, _ := s.People.Person(party)
		at = outside.At(p.link.Terms.ID, outside.Code(payee.ID))
	}
	id = ledger.PartyOf(l.ID, l.Expires, record.ID(at), sharedFields(*l))
	return at, id, true
}

// sharedFields returns the fields of l that may leave its co-op.
func sharedFields(l listing.Listing) listing.Listing {
	return listing.Listing{Kind: l.Kind, Status: listing.Open, Title: l.Title, Text: l.Text, Category: l.Category,
		Price: l.Price, Quantity: l.Quantity, Place: l.Place}
}

// plan returns the erasures and renewals that a version needs, and a copy to post or nil. asOf is the number of
// records on the other side. It also reports whether it leaves the version to someone who had more.
func (v version) plan(on side, asOf int) (all []command.Unsigned, post *outside.Copy, behind bool) {
	own := func(c outside.Copy) bool { return view.OwnerOf(on.State, c.Listing) == on.Me.ID }
	var best outside.Copy
	othersShow := false
	for _, c := range v.copies {
		if c.Counts(on.State, on.Now.UnixMilli()) {
			othersShow = othersShow || (c.Status == listing.Open && !own(c))
			if best.Status == "" || c.Compare(best) > 0 {
				best = c
			}
		}
	}
	switch shown := best.Status == listing.Open; {
	case best.AsOf > asOf:
		behind = shown != (v.wanted != nil)
	case v.wanted == nil && !othersShow:
		best = outside.Copy{}
	case v.wanted == nil && shown:
		post = &outside.Copy{Address: best.Address, Version: best.Version, AsOf: asOf, Listing: listing.Listing{
			Kind: best.Kind, Status: listing.Closed, Title: "–", Expires: on.Now.Add(copiesLast).UnixMilli(),
		}}
		post.Owner = on.Me.ID
		if !post.Counts(on.State, on.Now.UnixMilli()) { // the user is no delegate
			post = nil
		}
	case v.wanted == nil:
	case shown && !v.outlasts(best):
	case shown && best.Owner == on.State.People.OwnerOf(on.Device):
		renew := document.Edit{Doc: best.ID, Ops: []document.Op{document.PutInt("expires", v.wanted.Expires)}}
		all = append(all, command.Unsigned{Kind: document.KindEdit, Body: renew.Encode()})
	case !shown || time.UnixMilli(best.Expires).Sub(on.Now) < copiesLast/3: // its owner has had time to renew it
		post = v.wanted
	}
	for _, c := range v.copies {
		if c.ID != best.ID && own(c) {
			all = append(all, command.Unsigned{Kind: coop.KindErase, Body: record.Marshal(coop.EraseBody{Doc: c.ID})})
		}
	}
	return all, post, behind
}

// outlasts reports whether c is due to be renewed.
func (v version) outlasts(c outside.Copy) bool {
	gain := v.wanted.Expires - c.Expires
	return gain > (copiesLast/3).Milliseconds() || (v.final && gain > 0)
}
