package p2p

import (
	"crypto/rand"
	"encoding/hex"
	mrand "math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"time"

	"golang.org/x/net/dns/dnsmessage"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
)

// This file implements as much of multicast DNS (RFC 6762) as nodes need to find each other: a
// query for the service, and a response with the node's addresses on that link. All input is
// untrusted.
const (
	// mdnsName is the same for every co-op. A name per co-op would reveal to the local network who
	// belongs to which.
	mdnsName = "_coop-p2p._udp.local."
	mdnsPort = 5353
	mdnsAddr = "dnsaddr=" // prefix of an address in a TXT record, as in libp2p
	mdnsTTL  = 120        // seconds; this package keeps a discovered peer while it is reachable

	askFirst       = time.Second // first pause between two queries; doubles each time
	maxQueryPause  = time.Minute
	settledPause   = 10 * time.Minute // between two queries while no peer is missing
	minResponseGap = time.Second      // minimum time between two responses, solicited or not
	portRetry      = 2 * time.Second  // between attempts to open the port while another program holds it

	maxPacketLen     = 9000 // RFC 6762, 17
	maxPacketRecords = 32   // records examined per packet
	packetsRate      = 1000 // packets examined per second; other services use mDNS too
	findsRate        = 128  // announcements examined per second
	findsRateOfOne   = 16   // of those, from one source address
	tellBytes        = 1100 // bytes of addresses in a response, so that it fits an Ethernet frame
)

var (
	group4 = &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: mdnsPort}
	group6 = &net.UDPAddr{IP: net.ParseIP("ff02::fb"), Port: mdnsPort}

	// Every packet is also broadcast, for networks that drop multicast. Unlike a subnet's broadcast address, this
	// one also reaches neighbours with /32 addresses.
	broadcast4 = &net.UDPAddr{IP: net.IPv4bcast, Port: mdnsPort}
)

// mdns sends and receives on all multicast and broadcast links.
type mdns struct {
	n          *Net
	name       string // random instance name for this run
	id         uint16 // random id of its queries, so that it need not answer them
	v4         *ipv4.PacketConn
	broadcasts *ipv4.PacketConn // receives broadcasts where v4 does not
	v6         *ipv6.PacketConn
	asked      chan struct{} // signals that a query has arrived
	rate       rate          // guarded by Net.mu
}

// rate counts the packets and announcements of the current second.
type rate struct {
	second  int64
	packets int
	finds   int
	of      map[netip.Addr]int
}

// keepDiscovering announces this node and queries for others until the network stops. It does so at
// the start, when interfaces change, when a peer is lost, and periodically.
func (n *Net) keepDiscovering() {
	var random [8]byte
	rand.Read(random[:])
	m := &mdns{n: n, name: hex.EncodeToString(random[:]) + "." + mdnsName, asked: make(chan struct{}, 1)}
	m.id = 1 + mrand.N[uint16](1<<16-1)
	defer m.close()
	ask := func() {
		m.open()
		if n.mdnsTaken.Load() {
			m.send(m.answer) // this node would hear no response, but others can still find it
		} else {
			m.send(m.question)
		}
	}
	n.pace(m.asked, ask, func() { m.open(); m.send(m.answer) })
}

// mdnsPortTaken reports whether another program holds the mDNS port and does not share it.
func mdnsPortTaken() bool {
	c, err := net.ListenUDP("udp4", group4)
	if err == nil {
		c.Close()
	}
	return isInUse(err)
}

// awaitMDNSPort restarts discovery once the mDNS port is free.
func (n *Net) awaitMDNSPort() {
	for n.ctx.Err() == nil && mdnsPortTaken() {
		sleep(n.ctx, portRetry)
	}
	n.mdnsTaken.Store(false)
	n.announce()
}

// pace calls ask and tell whenever a query or a response is due, until the network stops. A signal
// on others means that another node has sent a query.
func (n *Net) pace(others <-chan struct{}, ask, tell func()) {
	var asked, told time.Time // times of the last query and response
	var overheard time.Time   // time of another node's last query, whose responses reach this node too
	pause := askFirst
	tells := 1 // announce twice, in case a listener is not ready yet
	due := true
	nextAsk, nextTell := time.NewTimer(0), time.NewTimer(0)
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-n.moved:
			pause = askFirst
			tells = 1
			due = true
			nextAsk.Reset(0)
			nextTell.Reset(0)
		case <-n.wakeUps:
			pause = askFirst
			nextAsk.Reset(time.Until(asked.Add(askFirst)))
		case <-nextAsk.C:
			justStarted := pause <= 2*askFirst
			overdue := time.Since(asked) >= settledPause
			othersAreQuiet := time.Since(overheard) >= pause/2
			if justStarted || overdue || (othersAreQuiet && n.missesPeers()) {
				ask()
				asked = time.Now()
			}
			nextAsk.Reset(pause)
			pause = min(2*pause, maxQueryPause)
		case <-others:
			overheard = time.Now()
			if !due { // add jitter, so that nodes do not all respond at once
				due = true
				nextTell.Reset(max(time.Until(told.Add(minResponseGap)),
					20*time.Millisecond+mrand.N(100*time.Millisecond)))
			}
		case <-nextTell.C:
			tell()
			told, due = time.Now(), tells > 0
			if due {
				tells--
				nextTell.Reset(minResponseGap)
			}
		}
	}
}

// missesPeers reports whether this node is alone, or has no session with a peer that it knows of.
func (n *Net) missesPeers() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	alone := true
	for p, c := range n.dialTargets {
		if s := n.byPeer[p]; s != nil && s.live {
			alone = false
		} else if c.priority() != announcedPeer && !n.isCarried(p) {
			return true
		}
	}
	return alone
}

// announce schedules an mDNS announcement, and query schedules an mDNS query.
func (n *Net) announce() { wake(n.moved) }
func (n *Net) query()    { wake(n.wakeUps) }

// open opens any socket that is not open yet, and joins the group on the current links. The most
// useful links come first, because systems limit the memberships of one socket.
func (m *mdns) open() {
	if m.v4 == nil {
		if c := groupSocket4(group4); c != nil {
			m.v4 = m.listen4(c)
			_ = m.v4.SetMulticastTTL(255)
		} else if mdnsPortTaken() && !m.n.mdnsTaken.Swap(true) {
			m.n.spawn(m.n.awaitMDNSPort)
		}
	}
	if m.broadcasts == nil && bindsToGroup {
		if c := groupSocket4(broadcast4); c != nil {
			m.broadcasts = m.listen4(c)
		}
	}
	if m.v6 == nil {
		if c := multicastSocket("udp6", &net.UDPAddr{IP: net.ParseIP("ff02::"), Port: mdnsPort}); c != nil {
			m.v6 = ipv6.NewPacketConn(c)
			_ = m.v6.SetControlMessage(ipv6.FlagInterface, true)
			_ = m.v6.SetMulticastHopLimit(255)
			m.n.spawn(func() { m.read(m.read6) })
		}
	}
	for _, l := range m.n.multicast() {
		i := &net.Interface{Index: l.index}
		if m.v4 != nil {
			_ = m.v4.JoinGroup(i, group4) // fails harmlessly if already joined
		}
		if m.v6 != nil {
			_ = m.v6.JoinGroup(i, group6)
		}
	}
}

// multicastSocket opens a group's port on all addresses, shared with other programs. It returns
// nil if that fails, as when the IP version is disabled.
func multicastSocket(network string, group *net.UDPAddr) net.PacketConn {
	c, err := net.ListenUDP(network, group)
	if err != nil {
		return nil
	}
	return c
}

func (m *mdns) close() {
	if m.broadcasts != nil {
		m.broadcasts.Close()
	}
	if m.v4 != nil {
		m.v4.Close()
	}
	if m.v6 != nil {
		m.v6.Close()
	}
}

// multicast returns the links that mDNS uses, most useful first.
func (n *Net) multicast() []link {
	links := slices.DeleteFunc(n.linksNow(),
		func(l link) bool {
			return l.flags&(net.FlagMulticast|net.FlagBroadcast) == 0 || l.flags&net.FlagLoopback != 0
		})
	out := routed()
	slices.SortStableFunc(links, func(a, b link) int { return a.rank(out) - b.rank(out) })
	return links
}

// send sends the packet that build returns on each link. A nil packet skips the link.
func (m *mdns) send(build func(link) []byte) {
	for _, l := range m.n.multicast() {
		b := build(l)
		if b == nil {
			continue
		}
		broadcast(l, b)
		if l.flags&net.FlagMulticast == 0 {
			continue
		}
		// On Windows, x/net ignores control messages, and only the socket option selects the interface.
		i := &net.Interface{Index: l.index, Name: l.name}
		if m.v4 != nil && m.v4.SetMulticastInterface(i) == nil {
			_, _ = m.v4.WriteTo(b, &ipv4.ControlMessage{IfIndex: l.index}, group4)
		}
		if m.v6 != nil && m.v6.SetMulticastInterface(i) == nil {
			_, _ = m.v6.WriteTo(b, &ipv6.ControlMessage{IfIndex: l.index}, group6)
		}
	}
}

// broadcast sends a packet to every host on a link, if the link allows that and has an IPv4 address.
func broadcast(l link, packet []byte) {
	i := slices.IndexFunc(l.nets, func(p netip.Prefix) bool { return p.Addr().Is4() })
	if i < 0 || l.flags&net.FlagBroadcast == 0 {
		return
	}
	// Where control messages are ignored, the source address selects the interface.
	c, err := net.ListenUDP("udp4", &net.UDPAddr{IP: l.nets[i].Addr().AsSlice()})
	if err != nil {
		return
	}
	defer c.Close()
	_, _ = ipv4.NewPacketConn(c).WriteTo(packet, &ipv4.ControlMessage{IfIndex: l.index}, broadcast4)
}

// listen4 starts handling the packets of an IPv4 socket.
func (m *mdns) listen4(socket net.PacketConn) *ipv4.PacketConn {
	c := ipv4.NewPacketConn(socket)
	_ = c.SetControlMessage(ipv4.FlagInterface, true)
	read := func(b []byte) (size, index int, from net.Addr, err error) {
		size, cm, from, err := c.ReadFrom(b)
		if cm != nil {
			index = cm.IfIndex
		}
		return size, index, from, err
	}
	m.n.spawn(func() { m.read(read) })
	return c
}

func (m *mdns) read6(b []byte) (size, index int, from net.Addr, err error) {
	size, cm, from, err := m.v6.ReadFrom(b)
	if cm != nil {
		index = cm.IfIndex
	}
	return size, index, from, err
}

// read handles packets until the network stops.
func (m *mdns) read(from func([]byte) (int, int, net.Addr, error)) {
	buf := make([]byte, maxPacketLen+1)
	for m.n.ctx.Err() == nil {
		size, index, source, err := from(buf)
		if err != nil {
			sleep(m.n.ctx, minResponseGap)
			continue
		}
		if a, ok := source.(*net.UDPAddr); ok && size <= maxPacketLen {
			for _, l := range m.n.linksNow() {
				if l.name == a.Zone { // Windows reports the interface in no other way
					index = l.index
				}
			}
			m.handlePacket(buf[:size], index, a.AddrPort().Addr().WithZone("").Unmap())
		}
	}
}

// handlePacket handles a packet from source that arrived on the interface with this index.
func (m *mdns) handlePacket(packet []byte, index int, source netip.Addr) {
	l, ok := m.n.linkOf(index, source)
	if !ok || !m.allow((*rate).packet) {
		return
	}
	var p dnsmessage.Parser
	h, err := p.Start(packet)
	switch {
	case err != nil:
	case !h.Response:
		if h.ID != m.id && isAsked(&p) {
			wake(m.asked)
		}
	case p.SkipAllQuestions() == nil:
		for _, texts := range answers(&p) {
			m.handleAnnouncement(texts, l, source)
		}
	}
}

// handleAnnouncement handles one announcement. It applies the rate limit first, because parsing is
// the expensive part.
func (m *mdns) handleAnnouncement(texts []string, l link, source netip.Addr) {
	if !m.allow(func(r *rate) bool { return r.find(source) }) {
		return
	}
	if id, addrs := onLink(texts, l); id != "" {
		m.n.noteAnnouncement(id, addrs, source)
	}
}

// allow applies a check to the counters of the current second.
func (m *mdns) allow(what func(*rate) bool) bool {
	m.n.mu.Lock()
	defer m.n.mu.Unlock()
	m.rate.begin(time.Now().Unix())
	return what(&m.rate)
}

// begin resets the counters when a new second starts.
func (r *rate) begin(second int64) {
	if second != r.second {
		*r = rate{second: second, of: map[netip.Addr]int{}}
	}
}

// packet counts a packet and reports whether it is within the limit.
func (r *rate) packet() bool {
	r.packets++
	return r.packets <= packetsRate
}

// find counts an announcement and reports whether it is within the limits.
func (r *rate) find(source netip.Addr) bool {
	if r.finds == findsRate || r.of[source] == findsRateOfOne {
		return false
	}
	r.finds++
	r.of[source]++
	return true
}

// linkOf returns the link on which a packet arrived, provided that its source is on that link. The source becomes
// the neighbour of the result.
func (n *Net) linkOf(index int, source netip.Addr) (link, bool) {
	for _, l := range n.linksNow() {
		if (index == 0 || l.index == index) && (isLinkLocal6(source) || l.reaches(source) || l.routesTo(source)) {
			l.neighbour = source
			return l, true
		}
	}
	return link{}, false
}

// routesTo reports whether the route to ip starts at a /32 address of the link. Meshes give each host such an address,
// so no subnet tells who is a neighbour.
func (l link) routesTo(ip netip.Addr) bool {
	if !ip.Is4() || !ip.IsGlobalUnicast() || !slices.ContainsFunc(l.nets, netip.Prefix.IsSingleIP) {
		return false
	}
	own, ok := sourceFor(ip.String())
	return ok && slices.Contains(l.nets, netip.PrefixFrom(own, 32))
}

var (
	serviceName = dnsmessage.MustNewName(mdnsName)
	inet        = dnsmessage.ClassINET
)
