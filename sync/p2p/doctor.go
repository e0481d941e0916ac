package p2p

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strconv"
	"syscall"
	"time"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
	"coop/sync/pipe"
)

// mdnsAnswerTimeout is how long an mDNS answer can take, given that both sides are rate-limited.
const mdnsAnswerTimeout = askFirst + minResponseGap + time.Second

// Examine returns what prevents other computers from reaching or discovering this node, or nil if
// it finds nothing. Last, it checks that phones can connect. It takes up to three seconds if it has
// to query the local network, and five more for each of its own addresses that does not answer.
func (n *Net) Examine(ctx context.Context) *reason.Reason {
	if inBrowser {
		return nil // nobody dials or discovers a browser
	}
	if why := n.ListenFault(); why != nil {
		return why
	}
	if n.mdnsTaken.Load() {
		return reason.New("network/discovery-port", strconv.Itoa(mdnsPort))
	}
	if why := n.examineLinks(ctx); why != nil {
		return why
	}
	if why := n.examineAnnounced(ctx); why != nil {
		return why
	}
	return n.examinePipes(ctx)
}

// examineLinks returns what prevents other computers from reaching or discovering this node.
func (n *Net) examineLinks(ctx context.Context) *reason.Reason {
	if why := n.Unreachable(); why.Code != "" {
		return &why
	}
	if far, _, _ := n.places(); len(far) == 0 || far[0].rank == rankDown {
		return reason.New("network/no-link")
	}
	if !n.cfg.MDNS || n.unannounced() == 0 {
		return nil
	}
	n.query()
	sleep(ctx, mdnsAnswerTimeout)
	if silent := n.unannounced(); silent > 0 {
		return reason.New("network/no-multicast", silent)
	}
	return nil
}

// examinePipes opens a pipe to this node's best UDP address. That cannot reveal a firewall that
// stops only other computers' packets.
func (n *Net) examinePipes(ctx context.Context) *reason.Reason {
	far, _, near := n.places()
	all := slices.Concat(far, near)
	i := slices.IndexFunc(all, func(p place) bool { return !isTCP(p.addr) })
	if i < 0 || (far != nil && i >= len(far)) {
		return reason.New("network/phones-need-udp")
	}
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	target := pipeTarget(all[i].addr)
	c, err := pipe.Dial(ctx, n.pipes.credentials, target)
	if err != nil {
		return reason.New("network/phones-blocked", target)
	}
	c.Close()
	return nil
}

// unannounced counts the connected peers on a local link whose mDNS announcement never arrived.
// Silence alone cannot distinguish a network that filters multicast from an empty one.
func (n *Net) unannounced() (count int) {
	links := n.multicast()
	n.mu.Lock()
	defer n.mu.Unlock()
	for p, s := range n.byPeer {
		c, at := n.dialTargets[p], []ma.Multiaddr{s.stream.Conn().RemoteMultiaddr()}
		isNeighbour := !isCircuit(at[0]) && inLocalSubnet(at, links)
		announced := c != nil && inLocalSubnet(c.found, links)
		if s.allowed && isNeighbour && !announced {
			count++
		}
	}
	return count
}

const inUseOnWindows = syscall.Errno(10048) // WSAEADDRINUSE

func isInUse(err error) bool {
	return errors.Is(err, syscall.EADDRINUSE) || errors.Is(err, inUseOnWindows)
}

// Taken returns a reason if one of the addresses is invalid or in use by another program, and
// otherwise nil. The addresses have the format of [Config.Listen].
func Taken(listen []string) *reason.Reason {
	addrs, err := listenAddrs(listen)
	if err != nil {
		return reason.Of(err)
	}
	for _, a := range addrs {
		network, at, err := manet.DialArgs(a)
		if err != nil {
			return reason.Of(err)
		}
		var socket io.Closer
		if isTCP(a) {
			socket, err = net.Listen(network, at)
		} else {
			socket, err = net.ListenPacket(network, at)
		}
		if err == nil {
			socket.Close()
		} else if isInUse(err) {
			return reason.New("network/port-taken", at)
		}
	}
	return nil
}
