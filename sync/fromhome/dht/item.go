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

	"coop/sync/fromhome/dht/bencode"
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

	placement   placement
	located     time.Time // by the wall clock, which also runs while a laptop sleeps
	polls       int
	silentPolls int

	top    int64                      // the highest sequence number with a valid signature
	held   map[netip.AddrPort]int64   // the sequence number of the version last read from, or stored on, each node
	leases map[netip.AddrPort]putTerm // from the last call of Read
	unread [][]byte                   // signed values that the caller has not been given yet
}

// putTerm is a node's condition for the next put.
type putTerm struct {
	token string
	seq   int64
}

// A Reading is what some of an item's nodes have answered.
type Reading struct {
	Values [][]byte         // the signed values that may be new to the reader
	SeenAs []netip.AddrPort // the reader's address, as some nodes claim to see it; see also [Item.AskAddress]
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
	if it.placement.isUsable() && time.Since(it.located).Abs() < relocateAfter {
		return nil
	}
	it.placement = it.client.place(ctx, it.target, it.placement, &it.bytes)
	it.located = time.Now().Round(0)
	it.silentPolls = 0
	nodes := it.placement.nodes()
	maps.DeleteFunc(it.held, func(node netip.AddrPort, _ int64) bool { return !slices.Contains(nodes, node) })
	if !it.placement.isUsable() {
		return ErrSilent
	}
	return nil
}

// forgetNodes makes the next read or poll begin with a lookup.
func (it *Item) forgetNodes() { it.placement = placement{neighbours: it.placement.neighbours} }

// Read asks all of the item's nodes. If most are silent it looks for others, once.
func (it *Item) Read(ctx context.Context) (Reading, error) {
	var all Reading
	for range 2 {
		if err := it.locate(ctx); err != nil {
			return all, err
		}
		replies := it.getAll(ctx)
		got := it.verify(replies)
		all = Reading{Values: append(all.Values, got.Values...), SeenAs: got.SeenAs}
		it.leases = map[netip.AddrPort]putTerm{}
		for _, r := range replies {
			it.leases[r.addr] = putTerm{r.token, r.seq}
		}
		if it.placement.hasMajority(slices.Collect(maps.Keys(it.leases))) {
			return all, nil
		}
		it.forgetNodes()
	}
	return all, ErrSilent
}

// Poll asks two of the item's nodes, in turn, for a version that is later than all those read so far. It fails only if
// several polls in a row got no answer.
func (it *Item) Poll(ctx context.Context) (Reading, error) {
	if err := it.locate(ctx); err != nil {
		return Reading{}, err
	}
	replies := it.get(ctx, it.placement.polled(it.polls), func(netip.AddrPort) int64 { return it.top })
	it.polls++
	if len(replies) > 0 {
		it.silentPolls = 0
		return it.verify(replies), nil
	}
	it.silentPolls++
	if it.silentPolls < maxSilentPolls {
		return Reading{}, nil
	}
	it.forgetNodes()
	return Reading{}, ErrSilent
}

// getAll asks all nodes for a version that they have not given yet. The very nearest are the most likely to be shared
// with other clients, so they get a second try.
func (it *Item) getAll(ctx context.Context) []reply {
	held := func(node netip.AddrPort) int64 { return it.held[node] }
	replies := it.get(ctx, it.placement.nodes(), held)
	if len(replies) == 0 {
		return nil
	}
	missed := it.placement.veryNearest()
	for _, r := range replies {
		missed = without(missed, []netip.AddrPort{r.addr})
	}
	return append(replies, it.get(ctx, missed, held)...)
}

// get asks nodes for a version that is later than since.
func (it *Item) get(ctx context.Context, nodes []netip.AddrPort, since func(netip.AddrPort) int64) []reply {
	args := func(node netip.AddrPort) bencode.Dict {
		return bencode.Dict{"target": string(it.target[:]), "seq": since(node)}
	}
	enough := max(len(nodes)*3/4, pollWidth)
	replies := it.client.ask(ctx, round{it.client.cfg.Send, "get", it.target, nodes, args, enough, &it.bytes})
	return slices.DeleteFunc(replies, reply.refused)
}

// verify returns what can be believed of some replies, and the values that a write has come across.
func (it *Item) verify(replies []reply) (got Reading) {
	for _, r := range replies {
		if r.seenAs.IsValid() && it.placement.believes(r.contact) {
			got.SeenAs = append(got.SeenAs, r.seenAs)
		}
		if it.accept(r) {
			it.addUnread(r.value)
		}
	}
	got.Values = it.unread
	it.unread = nil
	return got
}

// accept reports whether a reply holds a signed version, and if so notes its sequence number. A node's unsigned claims
// never raise that.
func (it *Item) accept(r reply) bool {
	if r.sig == "" || r.seq > maxSeq || !r.isSignedBy(it.public()) {
		return false
	}
	it.held[r.addr] = r.seq
	it.top = max(it.top, r.seq)
	return true
}

func (it *Item) addUnread(value string) {
	if !slices.ContainsFunc(it.unread, func(v []byte) bool { return string(v) == value }) {
		it.unread = append(it.unread, []byte(value))
	}
}
