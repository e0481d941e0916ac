package rendezvous

import (
	"cmp"
	"encoding/binary"
	"net/netip"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/sync/fromhome/dht"
)

const (
	entryLen   = 63
	maxEntries = 15 // with the nonce and the tag, 973 bytes
)

// The bits of [entry.flags]. Readers keep those that they do not know.
const (
	flagOpen      = 1 << iota // the IPv4 address takes packets that nobody has asked for
	flagPortsVary             // the router picks another port for each destination
	flagInviter               // in an invitation's note, the writer made the invitation
	flagVisitor               // the writer has followed a letter, and has not adopted the note's key
)

// An entry is one computer's part of a note.
type entry struct {
	peer   record.Key // its transport key
	turn   uint32     // the item's sequence number at that write
	minute uint16     // the time of that write, in Unix minutes modulo 2¹⁶
	place
}

// A place is how a computer can be reached.
type place struct {
	Addrs
	flags byte
}

func (p place) has(flag byte) bool { return p.flags&flag != 0 }

// encodedEntry has the layout of an entry, in big-endian order.
type encodedEntry struct {
	Peer   [32]byte
	Turn   uint32
	Minute uint16
	Flags  byte
	IP4    [4]byte
	Port4  uint16
	IP6    [16]byte
	Port6  uint16
}

func minuteOf(t time.Time) uint16 { return uint16(t.Unix() / 60) }

// written returns the time nearest to now at which the entry can have been written.
func (e entry) written(now time.Time) time.Time {
	age := int16(minuteOf(now) - e.minute)
	return now.Truncate(time.Minute).Add(-time.Duration(age) * time.Minute)
}

func latestFirst(a, b entry) int { return cmp.Or(cmp.Compare(b.turn, a.turn), a.peer.Compare(b.peer)) }

func encodeEntries(entries []entry) (b []byte) {
	for _, e := range entries {
		raw := encodedEntry{
			Peer: e.peer, Turn: e.turn, Minute: e.minute, Flags: e.flags, Port4: e.V4.Port(), Port6: e.V6.Port(),
		}
		copy(raw.IP4[:], e.V4.Addr().AsSlice())
		copy(raw.IP6[:], e.V6.Addr().AsSlice())
		b, _ = binary.Append(b, binary.BigEndian, raw) // its size is fixed
	}
	return b
}

// parseEntries decodes the first entries of a note, and ignores the rest.
func parseEntries(b []byte) (entries []entry) {
	for chunk := range slices.Chunk(b, entryLen) {
		var raw encodedEntry
		_, err := binary.Decode(chunk, binary.BigEndian, &raw)
		if err != nil || len(entries) == maxEntries {
			break
		}
		e := entry{peer: raw.Peer, turn: raw.Turn, minute: raw.Minute, place: place{flags: raw.Flags}}
		if raw.Port4 != 0 {
			e.V4 = netip.AddrPortFrom(netip.AddrFrom4(raw.IP4), raw.Port4)
		}
		if raw.Port6 != 0 {
			e.V6 = netip.AddrPortFrom(netip.AddrFrom16(raw.IP6), raw.Port6)
		}
		entries = append(entries, e)
	}
	return entries
}

// targets returns the addresses of other to which a computer at p may send.
func (p place) targets(other place) (addrs []netip.AddrPort) {
	if dht.MayRefer(p.V4.Addr(), other.V4) {
		addrs = append(addrs, other.V4)
	}
	if p.V6.IsValid() && !other.V6.Addr().Is4In6() && dht.MayRefer(p.V6.Addr(), other.V6) {
		addrs = append(addrs, other.V6)
	}
	return addrs
}

// portsVaryWith reports whether a symmetric NAT is likely to keep two computers apart.
func (p place) portsVaryWith(other place) bool {
	either := place{flags: p.flags | other.flags}
	bothHaveIPv6 := p.V6.IsValid() && other.V6.IsValid()
	return either.has(flagPortsVary) && !either.has(flagOpen) && !bothHaveIPv6
}

// An observation is this computer's address as the nodes of the DHT see it.
type observation struct {
	addr      netip.AddrPort
	portsVary bool
}

// observe returns what most of the claims agree on. It reports false if they do not agree on an IP address.
func observe(claims []netip.AddrPort) (o observation, ok bool) {
	byIP, byPort := map[netip.Addr]int{}, map[netip.AddrPort]int{}
	for _, a := range claims {
		byIP[a.Addr()]++
		byPort[a]++
	}
	for _, a := range claims {
		if 2*byIP[a.Addr()] > len(claims) && byPort[a] > byPort[o.addr] {
			o.addr = a
		}
	}
	o.portsVary = 2*byPort[o.addr] <= byIP[o.addr.Addr()]
	return o, o.addr.IsValid()
}

// fits reports whether a node's claim is consistent with o.
func (o observation) fits(claim netip.AddrPort) bool {
	return claim == o.addr || (o.portsVary && claim.Addr() == o.addr.Addr())
}
