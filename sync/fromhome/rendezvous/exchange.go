package rendezvous

import (
	"context"
	"errors"
	"maps"
	"time"

	"coop/crdt/record"
)

const (
	firstReoffer = 4 * time.Second // a peer refuses until it has committed this device's admission; doubles
	maxReoffer   = 10 * time.Minute
)

// An offer is the attempt to agree on the key with a connected peer.
type offer struct {
	session uint64
	key     noteKey
	settled bool // whether it is in progress or was answered
	pause   time.Duration
	next    time.Time
}

// offerKey offers this computer's key once in each session, and again whenever it changes. The caller holds r.mu.
func (r *run) offerKey(ctx context.Context) {
	maps.DeleteFunc(r.offers, func(peer record.Key, o *offer) bool {
		return o.session != r.links[peer].Session || o.key != r.memory.Key
	})
	for peer, link := range r.links {
		if !link.SwitchOn || !r.mayHoldKey(r.coop, peer) {
			continue
		}
		if r.offers[peer] == nil {
			r.offers[peer] = &offer{session: link.Session, key: r.memory.Key}
		}
		o := r.offers[peer]
		device := r.coop.Owners[peer]
		if !o.settled && !time.Now().Before(o.next) {
			o.settled = true
			r.running.Go(func() { r.call(ctx, peer, device, o) })
		}
	}
}

// mayHoldKey reports whether a peer is authorized by the same state of the co-op that the present key was drawn for.
// The caller holds r.mu.
func (r *run) mayHoldKey(coop Coop, peer record.Key) bool {
	_, authorized := coop.Owners[peer]
	return authorized && coop.Joined && coop.Removals == r.memory.Key.Removals
}

func (r *run) call(ctx context.Context, peer, device record.Key, o *offer) {
	answer, err := r.network.Call(ctx, peer, o.key.encode())
	r.mu.Lock()
	defer r.mu.Unlock()
	theirs, ok := parseKey(answer)
	switch {
	case err != nil || !ok:
		o.settled = false
		o.pause = min(max(2*o.pause, firstReoffer), maxReoffer)
		o.next = time.Now().Add(o.pause)
	case o.key.Removals == r.memory.Key.Removals: // otherwise the peer may have been removed meanwhile
		r.consider(theirs, device)
	}
}

var errNoKey = errors.New("the peer may not have the note's key")

// answerOffer returns this computer's key, which is the offered one if that is better.
func (r *run) answerOffer(ctx context.Context, peer record.Key, offer []byte) ([]byte, error) {
	coop, err := r.readCoop(ctx)
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	theirs, ok := parseKey(offer)
	if !ok || !r.mayHoldKey(coop, peer) {
		return nil, errNoKey
	}
	r.consider(theirs, coop.Owners[peer])
	return r.memory.Key.encode(), nil
}

// consider adopts a device's key if it is the older one for the same removals. The caller holds r.mu.
func (r *run) consider(theirs noteKey, device record.Key) {
	if theirs.replaces(r.memory.Key) {
		r.setKey(theirs)
		wake(r.stepDue)
	}
	if theirs == r.memory.Key {
		r.noteHolder(device)
	}
}
