package p2p

import (
	"slices"

	ma "github.com/multiformats/go-multiaddr"

	"coop/crdt/reason"
)

// listenOnAll opens the sockets of [Config.Listen].
func (n *Net) listenOnAll() error {
	for _, a := range n.listen {
		// One at a time, because libp2p reports success if any of several addresses works.
		err := n.host.Network().Listen(a)
		if err == nil {
			continue
		}
		why := reason.New("network/cannot-listen", a.String(), err)
		if !n.cfg.AnyPort {
			return why
		}
		if other := onAnyPort(a); other != nil && n.host.Network().Listen(other) == nil {
			why = reason.New("network/other-port", a[1].Protocol().Name, a[1].Value())
		} else if a[0].Code() == ma.P_IP6 {
			continue // many computers have IPv6 turned off
		} else if !isTCP(a) {
			why = reason.New("network/no-udp", err)
		}
		n.listenFault.CompareAndSwap(nil, why)
	}
	err := n.listenForPipes()
	if err != nil && n.cfg.AnyPort {
		n.listenFault.CompareAndSwap(nil, reason.New("network/no-udp", err))
		return nil
	}
	return err
}

// onAnyPort returns an address with the port 0, or nil if it has no port.
func onAnyPort(a ma.Multiaddr) ma.Multiaddr {
	if len(a) < 2 {
		return nil
	}
	port, err := ma.NewComponent(a[1].Protocol().Name, "0")
	if err != nil {
		return nil
	}
	a = slices.Clone(a)
	a[1] = *port
	return a
}

// ListenFault returns which address [Config.AnyPort] has replaced or left out, or nil.
func (n *Net) ListenFault() *reason.Reason { return n.listenFault.Load() }
