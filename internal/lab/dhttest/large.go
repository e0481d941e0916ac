package dhttest

import (
	"crypto/sha1"
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
)

const (
	placeBits  = 24 // a node's place is the start of its ID
	prefixBits = 21 // of an ID, which BEP 42 derives from the address
	hashedBits = 0xe30f3fff
	basePort   = 6881

	// The first bytes of the addresses. Honest nodes use the three that follow nodeNet as well.
	accompliceNet = 13
	entranceNet   = 14
	nodeNet       = 16

	accomplices    = 4096
	entranceAnswer = 16 // random nodes that an entry point names
)

// A Population describes a DHT with 16 million nodes, which are made when they are asked. Its fractions are
// probabilities for each node.
type Population struct {
	Seed      uint64
	Dead      float64
	NoItems   float64 // of the living; half are [Routing] and half [Deaf]
	NoAddress float64 // in replies to get and put
	Unfit     float64 // whose IDs do not fit their addresses (BEP 42)
	Liars     float64 // who are [Lying], and never dead

	// LiarBytes is how much of the target the liars' accomplices copy into their IDs. With 3 they are still nearer than
	// almost any honest node.
	LiarBytes int

	entries uint32 // queries to the entry points so far, each of which gets other nodes
}

// NewLarge returns a DHT in memory that has two entry points. See [DHT.Handle].
func NewLarge(p Population) *DHT {
	entrance := func(i byte) netip.AddrPort {
		return netip.AddrPortFrom(netip.AddrFrom4([4]byte{entranceNet, 0, 0, i}), basePort)
	}
	d := New([]netip.AddrPort{entrance(1), entrance(2)})
	d.large = &p
	d.SetFault(Deaf)
	return d
}

// nodeAt returns the node at an address, or nil.
func (d *DHT) nodeAt(addr netip.AddrPort) *node {
	if n, ok := d.byAddr[addr]; ok || d.large == nil || !addr.Addr().Is4() {
		return n
	}
	var n *node
	switch first := addr.Addr().As4()[0]; {
	case first == accompliceNet:
		n = &node{addr: addr, fault: Lying}
	case first&^3 == nodeNet:
		n = d.large.nodeIn(placeOf(addr))
		n.items = map[string]item{}
	}
	d.byAddr[addr] = n
	return n
}

// Nearest returns the nodes of a large DHT that store items and are nearest to a target.
func (d *DHT) Nearest(target [sha1.Size]byte, count int) (nodes []netip.AddrPort) {
	for distance := uint32(0); len(nodes) < count; distance++ {
		if n := d.large.nodeIn(startOf(target[:]) ^ distance); n.fault == Honest {
			nodes = append(nodes, n.addr)
		}
	}
	return nodes
}

// random returns a generator that depends only on the seed and its arguments.
func (p *Population) random(place, purpose uint32) *rand.Rand {
	var seed [32]byte
	binary.BigEndian.PutUint64(seed[:], p.Seed)
	binary.BigEndian.PutUint32(seed[8:], place)
	binary.BigEndian.PutUint32(seed[12:], purpose)
	return rand.New(rand.NewChaCha8(seed))
}

func (p *Population) nodeIn(place uint32) *node {
	random := p.random(place, 0)
	n := &node{addr: addrOf(place), terse: random.Float64() < p.NoAddress}
	binary.BigEndian.PutUint32(n.id[:], place<<8)
	binary.BigEndian.PutUint64(n.id[placeBits/8:], random.Uint64())
	n.id[sha1.Size-1] = byte(n.addr.Port() - basePort)
	if random.Float64() < p.Unfit {
		n.id[sha1.Size-1] ^= 1
	}
	switch {
	case random.Float64() < p.Liars:
		n.fault = Lying
	case random.Float64() < p.Dead:
		n.fault = Silent
	case random.Float64() < p.NoItems:
		n.fault = []Fault{Routing, Deaf}[random.IntN(2)]
	}
	return n
}

// referrals returns the nodes that n names for a target, in compact form. An honest node knows 8 for each length of the
// prefix that they share with it, whether or not they are alive.
func (p *Population) referrals(n *node, target string) (list string) {
	goal := startOf([]byte(target))
	if n.fault == Lying {
		random := p.random(goal, binary.BigEndian.Uint32(n.addr.Addr().AsSlice()))
		for range bucketSize {
			i := random.IntN(accomplices)
			addr := netip.AddrPortFrom(netip.AddrFrom4([4]byte{accompliceNet, byte(i >> 8), byte(i), 1}), basePort)
			id := p.accompliceID(addr, target)
			list += string(id[:]) + compact(addr)
		}
		return list
	}
	own := startOf(n.id[:])
	level := max(bits.Len32(own^goal)-1, 3) // the bucket spans 2^level places around the goal
	count := bucketSize
	random := p.random(own, uint32(level))
	if n.addr.Addr().As4()[0] == entranceNet {
		level = placeBits
		count = entranceAnswer
		p.entries++
		random = p.random(goal, p.entries)
	}
	var places []uint32
	for len(places) < count {
		place := (goal >> level << level) | random.Uint32N(1<<level)
		if !slices.Contains(places, place) {
			places = append(places, place)
			other := p.nodeIn(place)
			list += string(other.id[:]) + compact(other.addr)
		}
	}
	return list
}

func (p *Population) accompliceID(addr netip.AddrPort, target string) [sha1.Size]byte {
	id := sha1.Sum([]byte(addr.String()))
	copy(id[:p.LiarBytes], target)
	return id
}

// startOf returns the place of an ID.
func startOf(id []byte) uint32 { return binary.BigEndian.Uint32(id) >> (32 - placeBits) }

// prefixFor returns the start of the IDs that fit an address and a salt, which is the last byte of the ID.
func prefixFor(ip netip.Addr, salt byte) uint32 {
	return hashPrefix((binary.BigEndian.Uint32(ip.AsSlice()) & 0x030f3fff) | (uint32(salt) << 29))
}

func hashPrefix(hashed uint32) uint32 {
	sum := crc32.Checksum(binary.BigEndian.AppendUint32(nil, hashed), crc32.MakeTable(crc32.Castagnoli))
	return sum >> (32 - prefixBits)
}

// fitID makes the node's ID fit its address.
func (n *node) fitID() {
	rest := binary.BigEndian.Uint32(n.id[:]) & (1<<(32-prefixBits) - 1)
	prefix := prefixFor(n.addr.Addr(), n.id[sha1.Size-1])
	binary.BigEndian.PutUint32(n.id[:], prefix<<(32-prefixBits)|rest)
}

// addrOf returns an address that fits a place. Three bits that BEP 42 ignores hold the end of the place, and the port
// holds the salt.
func addrOf(place uint32) netip.AddrPort {
	var hashed uint32
	prefix := (place >> 3) ^ hashPrefix(0)
	for _, b := range basis() {
		if prefix^b.prefix < prefix {
			prefix ^= b.prefix
			hashed ^= b.hashed
		}
	}
	ip := nodeNet<<24 | (hashed & 0x030f3fff) | (place&7)<<20
	addr, _ := netip.AddrFromSlice(binary.BigEndian.AppendUint32(nil, ip))
	return netip.AddrPortFrom(addr, basePort+uint16(hashed>>29))
}

// placeOf is the inverse of [addrOf].
func placeOf(addr netip.AddrPort) uint32 {
	end := uint32(addr.Addr().As4()[1]>>4) & 7
	return prefixFor(addr.Addr(), byte(addr.Port()-basePort))<<3 | end
}

// A flip says which bits of the prefix change with some of the hashed bits.
type flip struct{ hashed, prefix uint32 }

// basis returns flips for inverting the checksum, which is linear, by Gaussian elimination.
var basis = sync.OnceValue(func() (flips []flip) {
	for bit := uint32(1); bit != 0; bit <<= 1 {
		next := flip{bit & hashedBits, hashPrefix(bit&hashedBits) ^ hashPrefix(0)}
		for _, f := range flips {
			if next.prefix^f.prefix < next.prefix {
				next = flip{next.hashed ^ f.hashed, next.prefix ^ f.prefix}
			}
		}
		flips = append(flips, next)
	}
	return flips
})
