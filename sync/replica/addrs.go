package replica

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	// addrsPause is how long new address lists are collected before they are forwarded. Batching
	// keeps a node that changes its list constantly from costing the others much.
	addrsPause = time.Second

	maxAddrLists      = 512              // devices whose lists are kept; enough for a large co-op
	maxListsPerPerson = 8                // of those, devices of one person, so that nobody crowds out others
	maxListsPerRound  = 4 * maxAddrLists // lists that a peer may send between two forwarding rounds
	maxEarlyLists     = wire.MaxLists    // lists held per peer for devices that are not yet authorized

	// maxCorrections bounds how often this node republishes its list because peers have a later
	// one. A restored data directory needs one correction. Two copies of one data directory would
	// correct each other forever.
	maxCorrections = 8
)

// addrs is the address book: the latest signed address list of each device.
type addrs struct {
	known       map[record.Key]addrList
	perPerson   map[record.ID]int // number of known lists, by the device's owner
	count       uint64            // serial number of the latest list
	passed      uint64            // serial number up to which lists are released for forwarding
	changed     bool              // whether known has changed since the driver was last told
	corrections int
	at          time.Time // time of the next forwarding round, or zero if none is due
}

type addrList struct {
	wire.AddrList
	number uint64    // the serial number assigned when the list was stored
	from   SessionID // the session that delivered it, or zero for an own or restored list
}

// SetAddrs sets this node's addresses, as multiaddrs without the peer id, most useful first. An
// empty list publishes no address. If the list has changed, it is signed with the next counter and
// sent to peers.
func (r *Replica) SetAddrs(now time.Time, list []string) {
	if r.cfg.TransportKey == nil || r.coopID() == (record.ID{}) || r.IsOut(r.cfg.Device) {
		return
	}
	list = slices.DeleteFunc(slices.Clone(list), func(a string) bool { return !wire.IsAddr(a) })
	list = list[:min(len(list), wire.MaxAddrs)]
	slices.Sort(list)
	list = slices.Compact(list)
	own := r.addrs.known[r.cfg.Device] // empty if none is published
	if slices.Equal(own.Terms.Addrs, list) {
		return
	}
	r.publishAddrs(now, list, own.Terms.Counter+1)
}

func (r *Replica) publishAddrs(now time.Time, list []string, counter uint64) {
	terms := wire.AddrTerms{Coop: r.coopID(), Device: r.cfg.Device, Transport: r.cfg.Transport, Counter: counter,
		Addrs: list}
	r.keepAddrs(now, wire.SignAddrs(terms, r.cfg.ShowSig, r.cfg.TransportKey), 0)
}

func (r *Replica) keepAddrs(now time.Time, l wire.AddrList, from SessionID) {
	a := &r.addrs
	if _, known := a.known[l.Terms.Device]; !known {
		a.perPerson[r.coop.OwnerOf(l.Terms.Device)]++
	}
	a.count++
	a.known[l.Terms.Device] = addrList{l, a.count, from}
	a.changed = true
	r.addrsDue(now)
}

func (r *Replica) addrsDue(now time.Time) {
	if r.addrs.at.IsZero() {
		r.addrs.at = now.Add(addrsPause)
	}
}

// LearnAddrs restores lists that [Replica.Addrs] returned in an earlier run. It also accepts lists
// of unknown devices, so that a node that has lost its store can find its peers.
func (r *Replica) LearnAddrs(now time.Time, lists []wire.AddrList) {
	for _, l := range lists[:min(len(lists), maxAddrLists)] {
		if r.cfg.TransportKey != nil && l.Terms.Coop == r.coopID() && !r.IsOut(l.Terms.Device) {
			r.keepAddrs(now, l, 0)
		}
	}
}

// Addrs returns all known address lists, including this node's, ordered by device.
func (r *Replica) Addrs() (all []wire.AddrList) {
	for _, device := range slices.SortedFunc(maps.Keys(r.addrs.known), record.Key.Compare) {
		all = append(all, r.addrs.known[device].AddrList)
	}
	return all
}

// handleAddrs handles address lists that a peer forwards.
func (r *Replica) handleAddrs(now time.Time, s *session, m wire.Addrs) {
	if r.cfg.TransportKey == nil {
		return
	}
	s.lists += len(m.Lists)
	r.addrsDue(now) // the next round resets the peer's count
	for _, l := range m.Lists {
		r.takeAddrs(now, s, l)
	}
}

// takeAddrs stores a list if it is newer than the known one and both its device and the sender are
// authorized. If either may yet become authorized, the list is held back.
func (r *Replica) takeAddrs(now time.Time, s *session, l wire.AddrList) {
	t := l.Terms
	old, known := r.addrs.known[t.Device]
	switch {
	case t.Coop != r.coopID() || (known && t.Counter < old.Terms.Counter):
	case t.Device == r.cfg.Device:
		r.correctOwnAddrs(now, old, t)
	case known && t.Counter == old.Terms.Counter:
	case r.IsOut(t.Device):
	case !r.isAuthorized(t.Device) || !r.isAuthorized(s.device):
		if len(s.early) < maxEarlyLists {
			s.early = append(s.early, l)
		}
	case known || r.roomForAddrs(t.Device):
		r.keepAddrs(now, l, s.id)
	}
}

// correctOwnAddrs republishes this node's list when a peer has a different one with the same or a
// higher counter. That happens after the data directory is restored, or after a crash loses the
// last update.
func (r *Replica) correctOwnAddrs(now time.Time, own addrList, heard wire.AddrTerms) {
	same := heard.Counter == own.Terms.Counter && slices.Equal(heard.Addrs, own.Terms.Addrs)
	if same || r.addrs.corrections == maxCorrections {
		return
	}
	r.addrs.corrections++
	r.publishAddrs(now, own.Terms.Addrs, heard.Counter+1)
}

func (r *Replica) roomForAddrs(device record.Key) bool {
	return len(r.addrs.known) < maxAddrLists && r.addrs.perPerson[r.coop.OwnerOf(device)] < maxListsPerPerson
}

func (r *Replica) isAuthorized(device record.Key) bool {
	return r.coop.History().Len() > 0 && r.coop.Stands(device)
}

// IsOut reports whether a device was once admitted and is no longer authorized.
func (r *Replica) IsOut(device record.Key) bool {
	return r.coop.Introduced(device) && !r.isAuthorized(device)
}

// reviewAddrs schedules a forwarding round after a state change, which re-evaluates all lists.
func (r *Replica) reviewAddrs(now time.Time) {
	if r.cfg.TransportKey != nil {
		r.addrsDue(now)
	}
}

// forwardAddrs runs a forwarding round if one is due. It drops the lists of removed devices,
// retries the lists that were held back, and wakes the sessions that have lists to send.
func (r *Replica) forwardAddrs(now time.Time) {
	a := &r.addrs
	if a.at.IsZero() || !due(a.at, now, addrsPause) {
		return
	}
	clear(a.perPerson)
	for device := range a.known {
		if r.IsOut(device) {
			delete(a.known, device)
			a.changed = true
			continue
		}
		a.perPerson[r.coop.OwnerOf(device)]++
	}
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		early := s.early
		s.early = nil
		s.lists = 0
		for _, l := range early {
			r.takeAddrs(now, s, l)
		}
	}
	a.at = time.Time{}
	a.passed = a.count
	r.out.Addrs = r.out.Addrs || a.changed
	a.changed = false
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.addrs < a.passed {
			r.out.Ready = append(r.out.Ready, id)
		}
	}
}

// nextAddrs returns the next batch of address lists for a peer. Nothing is sent before a complete
// pull response, because the peer accepts only lists of devices that it knows. The peer's own list
// is included, in case its data directory was restored.
func (r *Replica) nextAddrs(s *session) (wire.Message, bool) {
	if s.stage != stageLive || !s.responded || s.addrs >= r.addrs.passed {
		return nil, false
	}
	if !r.joined || !r.isAuthorized(r.cfg.Device) || !r.isAuthorized(s.device) {
		return nil, false
	}
	var tell []addrList
	for device, l := range r.addrs.known {
		unsent := s.addrs < l.number && l.number <= r.addrs.passed
		if unsent && l.from != s.id && r.isAuthorized(device) {
			tell = append(tell, l)
		}
	}
	slices.SortFunc(tell, func(a, b addrList) int { return cmp.Compare(a.number, b.number) })
	s.addrs = r.addrs.passed
	if len(tell) > wire.MaxLists {
		tell = tell[:wire.MaxLists]
		s.addrs = tell[len(tell)-1].number
	}
	var m wire.Addrs
	for _, l := range tell {
		m.Lists = append(m.Lists, l.AddrList)
	}
	return m, len(tell) > 0
}
