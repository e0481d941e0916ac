package node

import (
	"context"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
	"coop/node/command"
	"coop/node/view"
	"coop/sync/replica"
)

const (
	requestPause    = time.Second      // the least time between two exchanges with the storefront's host
	requestInterval = 20 * time.Second // between two exchanges while there is nothing to send
	// idleRequestInterval applies while the user sells nothing. A request for a withdrawn listing may still arrive.
	idleRequestInterval = time.Hour
)

// A storefrontNetwork is a [Network] that can reach the customers' requests on the always-on node.
type storefrontNetwork interface {
	AskStorefront(ctx context.Context, to replica.SessionID, request []byte) ([]byte, error)
}

// CustomersChanged updates open pages after a change to [Node.Customers], and sends any answer that is ready.
func (n *Node) CustomersChanged(ctx context.Context) error { return n.read(ctx, n.followers.wake) }

// ShareCustomers takes in the requests that other sellers have passed on, and passes on those that they may lack. What
// fails, as on a locked node, is tried again by the next call.
func (n *Node) ShareCustomers() {
	ctx := context.Background() // a caller's idempotency key is not for these commands
	received := false
	if n.read(ctx, func() { received = n.coop.HasSealed() }) != nil || (!received && len(n.Customers.All()) == 0) {
		return
	}
	read := func(f func(*view.View)) error { return n.Read(ctx, f) }
	changed, err := n.Customers.Share(read, func(cmd command.Command) error {
		_, err := n.Do(ctx, cmd)
		return err
	})
	if err != nil {
		n.cfg.Log.Debug("customers' requests were not shared", "error", err)
	}
	if changed {
		_ = n.CustomersChanged(ctx) // fails only if the node has stopped
	}
}

// keepFetchingRequests exchanges requests and answers with the storefront's host until the node stops.
func (n *Node) keepFetchingRequests(network storefrontNetwork) {
	ctx := context.Background()
	_ = n.read(ctx, func() { n.followers[n.requestsDue] = struct{}{} })
	var next time.Time      // when a seller asks without a reason
	var idleUntil time.Time // when anyone else does
	for n.pauseRequests() {
		n.ShareCustomers()
		var s *coop.State
		var host replica.SessionID
		var connected bool
		if n.read(ctx, func() { s, host, connected = n.storefrontHost() }) != nil || s == nil {
			continue
		}
		if err := n.Customers.Expire(s, n.cfg.Now()); err != nil {
			n.cfg.Log.Debug("expired requests of customers were not deleted", "error", err)
		}
		if !connected {
			next, idleUntil = time.Time{}, time.Time{}
			continue
		}
		if !time.Now().After(next) && !n.Customers.HasDueMessage(s, n.cfg.Now()) {
			continue
		}
		idle := len(n.Customers.All()) == 0 && !sellsToPublic(s, n.cfg.DataDir.Device().Public())
		if idle && time.Now().Before(idleUntil) {
			continue
		}
		next, idleUntil = time.Now().Add(requestInterval), time.Time{}
		ask := func(b []byte) ([]byte, error) { return network.AskStorefront(ctx, host, b) }
		changed, err := n.Customers.Exchange(s, n.cfg.DataDir.Device(), n.cfg.Now(), ask)
		if err != nil {
			n.cfg.Log.Debug("customers' requests were not updated", "error", err)
		} else if idle {
			idleUntil = time.Now().Add(idleRequestInterval)
		}
		if changed {
			next = time.Time{}
			_ = n.CustomersChanged(ctx) // fails only if the node has stopped
		}
	}
}

// sellsToPublic reports whether the owner of a device is a buyer, has a listing in the storefront, or plans for a co-op
// that has services.
func sellsToPublic(s *coop.State, device record.Key) bool {
	me, _ := s.People.Author(device)
	for id := range s.Sales.Public.All() {
		if l, ok := s.Listings.Get(id); ok && view.OwnerOf(s, l) == me.ID {
			return true
		}
	}
	return s.People.MayBuy(me) || (s.Clients.Services.Len() > 0 && client.MayPlan(s.People, me))
}

// pauseRequests waits until there may be something to exchange, and reports whether the node still runs.
func (n *Node) pauseRequests() bool {
	select {
	case <-n.requestsDue:
	case <-time.After(requestInterval):
	case <-n.stopped:
	}
	select {
	case <-time.After(requestPause):
		return true
	case <-n.stopped:
		return false
	}
}

// storefrontHost returns the session with the storefront's host, if the user may sell. The state is nil if there can
// be nothing to do.
func (n *Node) storefrontHost() (s *coop.State, host replica.SessionID, connected bool) {
	p, connected := n.alwaysOnPeer()
	if !n.replica.Joined() || (!connected && len(n.Customers.All()) == 0) {
		return nil, host, false
	}
	s = n.coop.State()
	me, _ := s.People.Author(n.cfg.DataDir.Device().Public())
	front, open := s.Sales.Storefront()
	device, _ := s.People.Devices.Get(p.Device)
	return s, p.Session, connected && open && device.Member == front.Host && sale.MaySell(s.People, me)
}
