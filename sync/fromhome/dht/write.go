package dht

import (
	"context"
	"crypto/ed25519"
	"maps"
	"net/netip"
	"slices"

	"coop/sync/fromhome/dht/bencode"
)

// An attempt is one write of a version, with what became of it on each node.
type attempt struct {
	item  *Item
	seq   int64
	value string

	acknowledged []netip.AddrPort
	outdated     []netip.AddrPort // they said that another writer came first
	returned     []netip.AddrPort // they gave the version back
	taken        []netip.AddrPort // they showed another writer's version in its place
	failed       []netip.AddrPort // they store no items, whatever they say
}

// Write replaces what a successful [Item.Read] has just returned. Of two writers who use the same nodes, at most one
// reaches a majority. The other gets [ErrOutdated], and should read and write again.
func (it *Item) Write(ctx context.Context, value []byte) error {
	w := attempt{item: it, seq: int64(it.NextSeq()), value: string(value)}
	it.top = w.seq // the number is spent, even if no acknowledgement arrives
	w.put(ctx)
	if it.placement.hasMajority(w.acknowledged) {
		w.readBack(ctx)
	}
	err := w.result()
	for _, node := range w.stored() {
		if it.hasShownVersion(node) {
			it.held[node] = max(it.held[node], w.seq)
		}
	}
	it.client.avoid(w.failed)
	it.placement.drop(w.failed)
	if err == ErrSilent && len(w.failed) > 0 {
		it.forgetNodes()
	}
	return err
}

// put sends the version to the nodes of the last read. BEP 44 allows no cas for a node that holds nothing.
func (w *attempt) put(ctx context.Context) {
	it := w.item
	sig := ed25519.Sign(it.key, signedBytes(w.seq, w.value))
	args := func(node netip.AddrPort) bencode.Dict {
		lease := it.leases[node]
		args := bencode.Dict{
			"k": string(it.public()), "seq": w.seq, "v": w.value, "sig": string(sig), "token": lease.token,
		}
		if lease.seq > 0 {
			args["cas"] = lease.seq
		}
		return args
	}
	nodes := slices.Collect(maps.Keys(it.leases))
	put := round{it.client.cfg.Send, "put", it.target, nodes, args, len(nodes) - 1, &it.bytes}
	for _, r := range it.client.ask(ctx, put) {
		switch r.code {
		case 0:
			w.acknowledged = append(w.acknowledged, r.addr)
		case codeWrongCAS, codeLowSeq:
			w.outdated = append(w.outdated, r.addr)
		case codeProtocol: // the token may be for an address that this computer has just lost
		default:
			w.failed = append(w.failed, r.addr)
		}
	}
}

// hasShownVersion reports whether a node has proved to store this item, and still did so at the last read.
func (it *Item) hasShownVersion(node netip.AddrPort) bool {
	return it.held[node] > 0 && it.leases[node].seq > 0 && it.held[node] >= it.leases[node].seq
}

// readBack asks every node whose acknowledgement proves nothing, and one of the others. Without cas, a node also
// acknowledges the second of two versions with the same number, and keeps the first.
func (w *attempt) readBack(ctx context.Context) {
	doubtful := slices.DeleteFunc(slices.Clone(w.acknowledged), w.item.hasShownVersion)
	proven := without(w.acknowledged, doubtful)
	sample := proven[:min(len(proven), 1)]
	w.check(ctx, slices.Concat(doubtful, w.outdated, sample))
	if len(w.returned) == 0 {
		w.check(ctx, without(proven, sample))
	}
}

// check reads the item from some nodes. Other writers' versions are kept for the next read or poll.
func (w *attempt) check(ctx context.Context, nodes []netip.AddrPort) {
	it := w.item
	for _, r := range it.get(ctx, nodes, func(netip.AddrPort) int64 { return w.seq - 1 }) {
		acknowledged := slices.Contains(w.acknowledged, r.addr)
		swapped := acknowledged && it.leases[r.addr].seq > 0
		if r.seq < w.seq || !it.accept(r) {
			if acknowledged {
				w.failed = append(w.failed, r.addr)
			}
			continue
		}
		if r.value != w.value {
			it.addUnread(r.value)
		}
		if r.value == w.value || (swapped && r.seq > w.seq) {
			w.returned = append(w.returned, r.addr)
		} else {
			w.taken = append(w.taken, r.addr)
		}
	}
}

// stored returns the nodes whose acknowledgement was not disproved.
func (w *attempt) stored() []netip.AddrPort {
	return without(w.acknowledged, slices.Concat(w.taken, w.failed))
}

func (w *attempt) result() error {
	p := w.item.placement
	switch {
	case len(w.returned) > 0 && p.hasMajority(w.stored()) && !p.hasMajority(w.taken):
		return nil
	case len(w.outdated)+len(w.taken) > 0:
		return ErrOutdated
	}
	return ErrSilent
}
