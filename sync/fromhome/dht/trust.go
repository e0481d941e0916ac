package dht

import (
	"encoding/binary"
	"hash/crc32"
	"maps"
	"net/netip"
	"slices"
	"time"

	"coop/sync/fromhome/reach"
)

const (
	// implausibleBytes is the length of a prefix that an ID shares with a target only by design. In a DHT of 16
	// million nodes, one target in 256 has an honest node that near.
	implausibleBytes = 4

	avoidFor      = 30 * time.Minute // after a node has failed to store an item
	maxGoodNodes  = 128              // kept in memory, to shorten lookups
	maxKnownNodes = 16               // kept for the next start
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// fits reports whether the first 21 bits of the ID derive from the address (BEP 42), so that the node cannot have
// chosen its place. Local addresses are exempt.
func (c contact) fits() bool {
	if !c.addr.Addr().Is4() || !reach.IsPublicIP(c.addr.Addr()) {
		return true
	}
	ip := c.addr.Addr().As4()
	salt := uint32(c.id[idLen-1] & 7)
	masked := (binary.BigEndian.Uint32(ip[:]) & 0x030f3fff) | (salt << 29)
	sum := crc32.Checksum(binary.BigEndian.AppendUint32(nil, masked), castagnoli)
	return sum>>11 == binary.BigEndian.Uint32(c.id[:])>>11
}

// isImplausiblyNear reports whether the ID was almost certainly made up for this target.
func (c contact) isImplausiblyNear(target ID) bool {
	return [implausibleBytes]byte(c.id[:]) == [implausibleBytes]byte(target[:])
}

// avoid forgets nodes that did not store an item, and keeps them out of lookups for a while.
func (c *Client) avoid(nodes []netip.AddrPort) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.avoided, func(_ netip.AddrPort, since time.Time) bool { return time.Since(since) >= avoidFor })
	for _, node := range nodes {
		c.avoided[node] = time.Now()
	}
	c.good = slices.DeleteFunc(c.good, func(old contact) bool { return slices.Contains(nodes, old.addr) })
}

func (c *Client) isAvoided(node netip.AddrPort) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	since, ok := c.avoided[node]
	return ok && time.Since(since) < avoidFor
}

// noteGood remembers some of the nodes that were asked, and forgets the others. If there are none to remember, the
// fault is probably here.
func (c *Client) noteGood(asked []netip.AddrPort, good []contact) {
	if len(good) == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.good = slices.DeleteFunc(c.good, func(old contact) bool { return slices.Contains(asked, old.addr) })
	c.good = append(c.good, good...)
	c.good = c.good[max(0, len(c.good)-maxGoodNodes):]
}

// GoodNodes returns the nodes that have answered most recently, for [Config.Known].
func (c *Client) GoodNodes() (nodes []netip.AddrPort) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return addrsOf(c.good[max(0, len(c.good)-maxKnownNodes):])
}

func addrsOf(contacts []contact) (addrs []netip.AddrPort) {
	for _, c := range contacts {
		addrs = append(addrs, c.addr)
	}
	return addrs
}
