package dht

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha1"
	"encoding/binary"
	"fmt"
	"net/netip"

	"coop/sync/fromhome/dht/bencode"
	"coop/sync/fromhome/reach"
)

const (
	idLen          = sha1.Size
	compactNodeLen = idLen + 6
	maxTokenLen    = 64 // a node's token is sent back to it, so it must not be able to inflate a put
	maxNamedNodes  = 16 // taken from one reply

	// maxValueLen is the longest value that nodes store: 1000 bytes with its length.
	maxValueLen = 996
)

// An ID is a place in the DHT, of a node or an item.
type ID [idLen]byte

// IsPacket reports whether a datagram starts like a message of the DHT. None of quic-go does: it leaves the spin bit
// clear, so its short headers start with 0x40 to 0x5f.
func IsPacket(p []byte) bool {
	return len(p) > 3 && p[0] == 'd' && '1' <= p[1] && p[1] <= '9' && p[2] == ':'
}

type contact struct {
	id   ID
	addr netip.AddrPort
}

// A reply is a node's answer to a query. Nothing in it has been verified.
type reply struct {
	contact
	transaction string
	code        int64 // of an error message, which has no other content; otherwise zero
	seenAs      netip.AddrPort
	nodes       []contact
	token       string
	seq         int64
	value, sig  string
}

func (r reply) refused() bool { return r.code != 0 }

// Error codes of BEP 5 and 44.
const (
	codeGeneric  = 201
	codeProtocol = 203 // includes a bad token
	codeWrongCAS = 301
	codeLowSeq   = 302
)

// parseReply decodes a response or an error message. It reports false for anything else, including queries.
func parseReply(packet []byte, from netip.AddrPort) (r reply, ok bool) {
	m, err := bencode.Parse(packet)
	if err != nil {
		return r, false
	}
	r.addr = from
	r.transaction = m.Text("t")
	if m.Text("y") == "e" {
		if list, _ := m["e"].([]any); len(list) > 0 {
			r.code, _ = list[0].(int64)
		}
		r.code = cmp.Or(r.code, codeGeneric)
		return r, true
	}
	body := m.Dict("r")
	if m.Text("y") != "r" || len(body.Text("id")) != idLen || len(body.Text("token")) > maxTokenLen {
		return r, false
	}
	copy(r.id[:], body.Text("id"))
	// The client's own address decides where notes may send it, so the internet must not be able to make that private.
	if claim := parseAddr(m.Text("ip")); reach.IsPublicIP(claim.Addr()) || !reach.IsPublicIP(from.Addr()) {
		r.seenAs = claim
	}
	r.nodes = parseNodes(body.Text("nodes"), from.Addr())
	r.token = body.Text("token")
	r.seq = body.Int("seq")
	r.value = body.Text("v")
	r.sig = body.Text("sig")
	return r, true
}

// parseNodes returns the nodes in a compact list that its sender may refer others to.
func parseNodes(list string, sender netip.Addr) (nodes []contact) {
	for ; len(list) >= compactNodeLen && len(nodes) < maxNamedNodes; list = list[compactNodeLen:] {
		c := contact{ID([]byte(list[:idLen])), parseAddr(list[idLen:compactNodeLen])}
		if MayRefer(sender, c.addr) {
			nodes = append(nodes, c)
		}
	}
	return nodes
}

// parseAddr decodes a compact IPv4 address with its port, or returns the zero value.
func parseAddr(s string) netip.AddrPort {
	b := []byte(s)
	if len(b) != 6 {
		return netip.AddrPort{}
	}
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte(b)), binary.BigEndian.Uint16(b[4:]))
}

// minPort keeps packets away from well-known services.
const minPort = 1024

// MayRefer reports whether a source at the address by may direct packets to an address. The internet cannot point into
// a home, and loopback cannot point out of the computer.
func MayRefer(by netip.Addr, to netip.AddrPort) bool {
	switch {
	case to.Port() < minPort:
		return false
	case by.IsLoopback():
		return to.Addr().IsLoopback()
	case by.IsPrivate() && to.Addr().IsPrivate():
		return true
	}
	return reach.IsPublicIP(to.Addr())
}

// signedBytes returns what the signature of a mutable item covers.
func signedBytes(seq int64, value string) []byte {
	return bencode.Append(fmt.Appendf(nil, "3:seqi%de1:v", seq), value)
}

// isSignedBy reports whether the reply holds a version of the item with the given key.
func (r reply) isSignedBy(key ed25519.PublicKey) bool {
	return len(r.value) <= maxValueLen && ed25519.Verify(key, signedBytes(r.seq, r.value), []byte(r.sig))
}
