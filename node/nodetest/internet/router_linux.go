package internet

import (
	"fmt"
	"slices"
)

// A Trait is a way in which a router differs from one that only does NAT.
type Trait int

// The traits of routers.
const (
	DropUDP Trait = iota // forwards no UDP except DNS
	OnlyWeb              // forwards only DNS and HTTPS, like a strict guest network
	UPnP                 // opens ports by UPnP
	NATPMP               // opens ports by NAT-PMP
)

// firewall does NAT and drops unsolicited packets. miniupnpd fills the empty chains.
const firewall = `table inet filter {
	chain miniupnpd {}
	chain prerouting_miniupnpd {}
	chain postrouting_miniupnpd {}
	chain prerouting { type nat hook prerouting priority -100; jump prerouting_miniupnpd; }
	chain postrouting { type nat hook postrouting priority 100; oifname eth0 masquerade; }
	chain input { type filter hook input priority 0; iifname eth0 drop; }
	chain forward { type filter hook forward priority 0; ct status dnat accept; iifname eth0 ct state new drop; }
}`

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
	computers int
}

// Router returns a new router with a public address.
func (in *Internet) Router(traits ...Trait) *Router {
	in.t.Helper()
	has := func(t Trait) bool { return slices.Contains(traits, t) }
	r := &Router{Machine: in.Server()}
	r.subnet = fmt.Sprintf("192.168.%d.", in.lastIP)
	r.addSwitch(r.subnet + "1")
	r.Shell("echo 1 > /proc/sys/net/ipv4/ip_forward; nft '%s'", firewall)
	if has(DropUDP) || has(OnlyWeb) {
		r.Shell("nft add rule inet filter forward oifname eth0 udp dport != 53 drop")
	}
	if has(OnlyWeb) {
		r.Shell("nft add rule inet filter forward oifname eth0 tcp dport != 443 drop")
	}
	if has(UPnP) || has(NATPMP) {
		word := map[bool]string{true: "yes", false: "no"}
		config := in.write("miniupnpd"+r.host.PID, fmt.Sprintf(miniupnpdConfig, word[has(UPnP)], word[has(NATPMP)]))
		r.Start(r.Command("miniupnpd", "-d", "-f", config, "-P", config+".pid"))
		r.Shell(`timeout 60 sh -c "until ss -uln | grep -Eq ':(1900|5351) '; do sleep 0.05; done"`)
	}
	return r
}

// Computer returns a new machine on the router's home network.
func (r *Router) Computer() *Machine {
	r.computers++
	return r.attach(fmt.Sprint(r.subnet, 1+r.computers), r.subnet+"1")
}
