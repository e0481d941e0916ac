package p2p

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"golang.org/x/net/dns/dnsmessage"
)

// This file reads and writes the packets of multicast DNS.

// isAsked reports whether a query asks for this service.
func isAsked(p *dnsmessage.Parser) bool {
	for range maxPacketRecords {
		q, err := p.Question()
		if err != nil {
			return false
		}
		if isName(q.Name, mdnsName) && (q.Type == dnsmessage.TypePTR || q.Type == dnsmessage.TypeALL) {
			return true
		}
	}
	return false
}

func isName(n dnsmessage.Name, s string) bool { return strings.EqualFold(n.String(), s) }

// answers returns the TXT strings of each node in a response. It searches all three sections,
// because mDNS libraries differ in where they put them.
func answers(p *dnsmessage.Parser) (texts [][]string) {
	sections := []struct {
		head func() (dnsmessage.ResourceHeader, error)
		skip func() error
	}{{p.AnswerHeader, p.SkipAnswer}, {p.AuthorityHeader, p.SkipAuthority}, {p.AdditionalHeader, p.SkipAdditional}}
	left := maxPacketRecords
	for _, s := range sections {
		for {
			h, err := s.head()
			if errors.Is(err, dnsmessage.ErrSectionDone) {
				break
			}
			left--
			if err != nil || left < 0 {
				return texts
			}
			_, service, _ := strings.Cut(h.Name.String(), ".")
			if h.Type != dnsmessage.TypeTXT || h.TTL == 0 || !strings.EqualFold(service, mdnsName) {
				if s.skip() != nil {
					return texts
				}
				continue
			}
			r, err := p.TXTResource()
			if err != nil {
				return texts
			}
			texts = append(texts, r.TXT)
		}
	}
	return texts
}

// onLink returns the peer that TXT strings name, and those of its addresses that are on
// the link. A stranger must not be able to make this node dial hosts that the stranger could not
// reach itself. Other address types, such as DNS names, are ignored.
func onLink(texts []string, l link) (p peer.ID, addrs []ma.Multiaddr) {
	for _, text := range texts[:min(len(texts), addrsPerPeer)] {
		text, ok := strings.CutPrefix(text, mdnsAddr)
		if !ok {
			continue
		}
		a, err := ma.NewMultiaddr(text)
		if err != nil {
			continue
		}
		info, err := peer.AddrInfoFromP2pAddr(a)
		if err != nil || len(info.Addrs) != 1 || (p != "" && info.ID != p) {
			continue
		}
		if at := info.Addrs[0]; isPlain(at) && isOn(at, l) {
			p = info.ID
			addrs = append(addrs, l.withZone(at))
		}
	}
	return p, addrs
}

// isPlain reports whether an address is an IP address with TCP or QUIC, and nothing else.
func isPlain(a ma.Multiaddr) bool {
	var codes []int
	for _, c := range a {
		codes = append(codes, c.Code())
	}
	if len(codes) < 2 {
		return false
	}
	hasIP := codes[0] == ma.P_IP4 || codes[0] == ma.P_IP6
	hasTCP := slices.Equal(codes[1:], []int{ma.P_TCP})
	hasQUIC := slices.Equal(codes[1:], []int{ma.P_UDP, ma.P_QUIC_V1})
	return hasIP && (hasTCP || hasQUIC)
}

func isOn(a ma.Multiaddr, l link) bool {
	ip, err := manet.ToIP(a)
	if err != nil {
		return false
	}
	at, ok := netip.AddrFromSlice(ip)
	at = at.Unmap()
	isLoopback := l.flags&net.FlagLoopback != 0 || at.IsLoopback()
	return ok && !isLoopback && (at == l.neighbour || (!isLinkLocal6(at) && l.reaches(at)))
}

// question returns the query packet.
func (m *mdns) question(link) []byte {
	query := dnsmessage.Message{Header: dnsmessage.Header{ID: m.id},
		Questions: []dnsmessage.Question{{Name: serviceName, Type: dnsmessage.TypePTR, Class: inet}}}
	b, _ := query.Pack()
	return b
}

// answer returns the response packet for a link, or nil if this node does not listen there. It has
// link-local addresses only if there are no others.
func (m *mdns) answer(l link) []byte {
	var texts []string
	size := 0
	all := m.n.placesOn(l, nil)
	places := slices.DeleteFunc(slices.Clone(all), func(p place) bool { return !isOn(p.addr, l) })
	if len(places) == 0 {
		places = slices.DeleteFunc(all, func(p place) bool { return !isLinkLocal6(p.ip) || !isTCP(p.addr) })
	}
	slices.SortFunc(places, place.compare)
	for _, p := range places {
		text := mdnsAddr + withID(withoutZone(p.addr), m.n.host.ID())
		if size += len(text) + 1; size > tellBytes {
			break
		}
		texts = append(texts, text)
	}
	name, err := dnsmessage.NewName(m.name)
	if texts == nil || err != nil {
		return nil
	}
	head := func(n dnsmessage.Name) dnsmessage.ResourceHeader {
		return dnsmessage.ResourceHeader{Name: n, Class: inet, TTL: mdnsTTL}
	}
	answer := dnsmessage.Message{
		Header:      dnsmessage.Header{Response: true, Authoritative: true},
		Answers:     []dnsmessage.Resource{{Header: head(serviceName), Body: &dnsmessage.PTRResource{PTR: name}}},
		Additionals: []dnsmessage.Resource{{Header: head(name), Body: &dnsmessage.TXTResource{TXT: texts}}},
	}
	b, err := answer.Pack()
	if err != nil {
		m.n.cfg.Log.Debug("no announcement", "error", err)
	}
	return b
}
