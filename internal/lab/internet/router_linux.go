package internet

import (
	"fmt"
	"slices"
	"strings"
)

// A Trait is a way in which a router differs from one that only does NAT. Without any, it keeps a packet's source
// port if it can, and drops unsolicited packets without a trace.
type Trait int

// The traits of routers.
const (
	DropUDP Trait = iota // forwards no UDP except DNS
	OnlyWeb              // forwards only DNS and HTTPS, like a strict guest network
	UPnP                 // opens ports by UPnP
	NATPMP               // opens ports by NAT-PMP

	// Tracking remembers unsolicited packets, as Linux does by default. A packet that then leaves for their sender
	// gets another port.
	Tracking

	ChangesPort // maps each UDP port to another one, which is the same for all destinations
	Symmetric   // picks a random port for each destination
	IPv6        // gives its computers public IPv6 addresses, behind a stateful firewall
)

// firewall does NAT and drops unsolicited packets. miniupnpd fills the empty chains.
//
// The chain "distance" stands for the hops between two homes, which use up a packet's TTL before it arrives.
const firewall = `table inet filter {
	chain miniupnpd {}
	chain prerouting_miniupnpd {}
	chain postrouting_miniupnpd {}
	chain expire { ip ttl < 8 drop; ip6 hoplimit < 8 drop; }
	chain distance { type filter hook prerouting priority -300; iifname eth0 jump expire; }
	chain prerouting { type nat hook prerouting priority -100; jump prerouting_miniupnpd; }
	chain postrouting { type nat hook postrouting priority 100; meta nfproto ipv4 oifname eth0 masquerade; }
	chain input { type filter hook input priority 0; meta l4proto ipv6-icmp accept; iifname eth0 drop; }
	chain forward { type filter hook forward priority 0; ct status dnat accept; iifname eth0 ct state new drop; }
}`

const (
	dropUDP    = "add rule inet filter forward oifname eth0 udp dport != 53 drop"
	prependNAT = "insert rule inet filter postrouting meta nfproto ipv4 oifname eth0 "
)

// firewallChanges has the nftables commands of the traits.
var firewallChanges = map[Trait]string{
	DropUDP:     dropUDP,
	OnlyWeb:     dropUDP + "; add rule inet filter forward oifname eth0 tcp dport != 443 drop",
	Tracking:    "flush chain inet filter input",
	ChangesPort: prependNAT + "meta l4proto udp masquerade to :20000-29999", // below the ports that Linux hands out
	Symmetric:   prependNAT + "masquerade fully-random",
}

const miniupnpdConfig = `ext_ifname=eth0
listening_ip=switch
http_port=5000
enable_upnp=%s
enable_natpmp=%s
secure_mode=yes
uuid=00000000-0000-4000-8000-000000000001
upnp_table_name=filter
upnp_nat_table_name=filter
`

// A Router connects a home network to the internet.
type Router struct {
	*Machine
	subnet    string
	subnet6   string // empty without the trait IPv6
	computers int
}

// Router returns a new router with a public address.
func (in *Internet) Router(traits ...Trait) *Router {
	in.t.Helper()
	m := in.Server()
	in.routers++
	number := 1 + in.routers
	r := &Router{Machine: m, subnet: fmt.Sprintf("192.168.%d.", number)}
	r.addSwitch(r.subnet+"1", number)
	commands := []string{firewall}
	for _, t := range traits {
		commands = append(commands, firewallChanges[t])
	}
	r.Shell("echo 1 > /proc/sys/net/ipv4/ip_forward; nft '%s'", strings.Join(commands, "\n"))
	has := func(t Trait) bool { return slices.Contains(traits, t) }
	if has(IPv6) {
		r.routeIPv6(number)
	}
	if has(UPnP) || has(NATPMP) {
		word := map[bool]string{true: "yes", false: "no"}
		settings := fmt.Sprintf(miniupnpdConfig, word[has(UPnP)], word[has(NATPMP)])
		config := in.write("miniupnpd"+r.host.PID, settings)
		r.Start(r.Command("miniupnpd", "-d", "-f", config, "-P", config+".pid"))
		r.Shell(`timeout 60 sh -c "until ss -uln | grep -Eq ':(1900|5351) '; do sleep 0.05; done"`)
	}
	return r
}

// routeIPv6 gives the home network a public prefix. Linux finds its neighbours only from a link-local address.
func (r *Router) routeIPv6(number int) {
	const forward = "echo 1 > /proc/sys/net/ipv6/conf/all/forwarding; ip addr replace fe80::1/64 dev switch nodad\n"
	r.subnet6 = fmt.Sprintf("2a00:%d::", number)
	r.in.core.Shell(forward+"ip route add %s/64 via fe80::%d dev switch", r.subnet6, number)
	r.Shell(forward+`ip addr add %s1/64 dev switch nodad; ip addr add fe80::%d/64 dev eth0 nodad
		ip route add default via fe80::1 dev eth0`, r.subnet6, number)
}

// Computer returns a new machine on the router's home network.
func (r *Router) Computer() *Machine {
	m := r.in.newMachine()
	r.Plug(m)
	return m
}

// Plug carries a computer to the router's home network. Its programs keep running.
func (r *Router) Plug(m *Machine) {
	r.in.t.Helper()
	r.computers++
	r.plug(m, fmt.Sprint(r.subnet, 1+r.computers), r.subnet+"1")
	if r.subnet6 != "" {
		m.Shell("ip addr add %[1]s%[2]d/64 dev eth0 nodad; ip route add default via %[1]s1", r.subnet6, 1+r.computers)
	}
}
