package dht

import (
	"context"
	"crypto/ed25519"
	"crypto/sha1"
	"errors"
	"maps"
	"math"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"coop/internal/dht/bencode"
)

const (
	// relocateAfter is how long an item's nodes are trusted to be the nearest. Nodes come and go.
	relocateAfter = 90 * time.Minute

	pollWidth      = 2 // nodes asked in a poll
	maxSilentPolls = 3

	// maxSeq is the highest sequence number that is read or written.
	maxSeq = math.MaxUint32
)

// The errors of an [Item].
var (
	ErrSilent   = errors.New("dht: too few nodes answer, or they store nothing")
	ErrOutdated = errors.New("dht: another writer came first")
)

// An Item is a mutable item that several writers may share. Only one goroutine may use it.
type Item struct {
	client *Client
	key    ed25519.PrivateKey
	target ID
	bytes  atomic.Int64

	nodes       []netip.AddrPort
	located     time.Time // by the wall clock, which also runs while a laptop sleeps
	nextPolled  int       // index into nodes
	silentPolls int

	top    int64                      // the highest sequence number with a valid signature
	held   map[netip.AddrPort]int64   // the sequence number of the version last read from, or stored on, each node
	leases map[netip.AddrPort]putTerm // from the last call of Read
}

// putTerm is a node's condition for the next put.
type putTerm struct {
	token string
	seq   int64
}

// A Reading is what some of an item's nodes have answered.
type Reading struct {
	Values [][]byte         // the signed values that may be new to the reader
	SeenAs []netip.AddrPort // the reader's address, as each node claims to see it
}

// Item returns the item that is signed with the Ed25519 key of seed.
func (c *Client) Item(seed [32]byte) *Item {
	key := ed25519.NewKeyFromSeed(seed[:])
	return &Item{client: c, key: key, target: sha1.Sum(key[ed25519.SeedSize:]), held: map[netip.AddrPort]int64{}}
}

func (it *Item) public() ed25519.PublicKey { return it.key.Public().(ed25519.PublicKey) }

// Bytes is like [Client.Bytes] for this item.
func (it *Item) Bytes() int64 { return it.bytes.Load() }

// NextSeq returns the sequence number that [Item.Write] would use.
func (it *Item) NextSeq() uint32 { return uint32(min(it.top+1, maxSeq)) }

// SkipTo makes the next write use at least the given sequence number. Otherwise an item that has expired starts again
// at 1, and a reader who saw the earlier one overlooks it.
func (it *Item) SkipTo(seq uint32) { it.top = max(it.top, int64(seq)-1) }

// locate finds the item's nodes, unless it has done so recently.
func (it *Item) locate(ctx context.Context) error {
	if it.nodes != nil && time.Since(it.located).Abs() < relocateAfter {
		return nil
	}
	it.nodes = it.client.nearest(ctx, it.target, &it.bytes)
	it.located = time.Now().Round(0)
	it.silentPolls = 0
	maps.DeleteFunc(it.held, func(node netip.AddrPort, _ int64) bool { return !slices.Contains(it.nodes, node) })
	if len(it.nodes) < minReplicas {
		it.nodes = nil
		return ErrSilent
	}
	return nil
}

func (it *Item) majority() int { return len(it.nodes)/2 + 1 }

// Read asks all of the item's nodes. If most are silent it looks for others, once.
func (it *Item) Read(ctx context.Context) (Reading, error) {
	var all Reading
	for range 2 {
		if err := it.locate(ctx); err != nil {
			return all, err
		}
		replies := it.get(ctx, it.nodes, func(node netip.AddrPort) int64 { return it.held[node] })
		got := it.verify(replies)
		all = Reading{Values: append(all.Values, got.Values...), SeenAs: got.SeenAs}
		it.leases = map[netip.AddrPort]putTerm{}
		for _, r := range replies {
			it.leases[r.addr] = putTerm{r.token, r.seq}
		}
		if len(replies) >= it.majority() {
			return all, nil
		}
		it.nodes = nil
	}
	return all, ErrSilent
}

// Poll asks two of the item's nodes, in turn, for a version that is later than all those read so far. It fails only if
// several polls in a row got no answer.
func (it *Item) Poll(ctx context.Context) (Reading, error) {
	if err := it.locate(ctx); err != nil {
		return Reading{}, err
	}
	it.nextPolled = (it.nextPolled + pollWidth) % len(it.nodes)
	nodes := slices.Concat(it.nodes, it.nodes)[it.nextPolled:][:pollWidth]
	replies := it.get(ctx, nodes, func(netip.AddrPort) int64 { return it.top })
	if len(replies) > 0 {
		it.silentPolls = 0
		return it.verify(replies), nil
	}
	it.silentPolls++
	if it.silentPolls < maxSilentPolls {
		return Reading{}, nil
	}
	it.nodes = nil
	return Reading{}, ErrSilent
}

// get asks nodes for a version that is later than since.
func (it *Item) get(ctx context.Context, nodes []netip.AddrPort, since func(netip.AddrPort) int64) []reply {
	args := func(node netip.AddrPort) bencode.Dict {
		return bencode.Dict{"target": string(it.target[:]), "seq": since(node)}
	}
	enough := max(it.majority()+1, pollWidth)
	replies := it.client.ask(ctx, round{it.client.cfg.Send, "get", it.target, nodes, args, enough, &it.bytes})
	return slices.DeleteFunc(replies, func(r reply) bool { return r.refused })
}

// verify returns what can be believed of some replies. A node's unsigned claims never raise the sequence number.
func (it *Item) verify(replies []reply) (got Reading) {
	for _, r := range replies {
		if r.seenAs.IsValid() {
			got.SeenAs = append(got.SeenAs, r.seenAs)
		}
		if r.sig == "" || r.seq > maxSeq || !r.isSignedBy(it.public()) {
			continue
		}
		it.held[r.addr] = r.seq
		it.top = max(it.top, r.seq)
		if !slices.ContainsFunc(got.Values, func(v []byte) bool { return string(v) == r.value }) {
			got.Values = append(got.Values, []byte(r.value))
		}
	}
	return got
}

// Write replaces what a successful [Item.Read] has just returned. Each node compares and swaps, so of two writers at
// most one reaches a majority. The other gets [ErrOutdated], and should read and write again.
func (it *Item) Write(ctx context.Context, value []byte) error {
	seq := int64(it.NextSeq())
	sig := ed25519.Sign(it.key, signedBytes(seq, string(value)))
	args := func(node netip.AddrPort) bencode.Dict {
		return bencode.Dict{
			"k": string(it.public()), "seq": seq, "v": string(value), "sig": string(sig),
			"token": it.leases[node].token, "cas": it.leases[node].seq,
		}
	}
	nodes := slices.Collect(maps.Keys(it.leases))
	it.top = seq // the number is spent, even if no acknowledgement arrives
	var stored []netip.AddrPort
	failure := ErrSilent
	put := round{it.client.cfg.Send, "put", it.target, nodes, args, len(nodes) - 1, &it.bytes}
	for _, r := range it.client.ask(ctx, put) {
		if r.outdated {
			failure = ErrOutdated
		}
		if !r.refused {
			stored = append(stored, r.addr)
			it.held[r.addr] = seq
		}
	}
	if len(stored) < it.majority() {
		return failure
	}
	return it.readBack(ctx, stored, seq)
}

// readBack checks that one of the nodes that acknowledged a version gives it, or a later one, to a reader.
func (it *Item) readBack(ctx context.Context, nodes []netip.AddrPort, seq int64) error {
	isStored := func(r reply) bool { return r.seq >= seq && r.isSignedBy(it.public()) }
	for _, some := range [][]netip.AddrPort{nodes[:1], nodes[1:]} {
		if slices.ContainsFunc(it.get(ctx, some, func(netip.AddrPort) int64 { return seq - 1 }), isStored) {
			return nil
		}
	}
	return ErrSilent
}
