package internet

import (
	"bufio"
	_ "embed"
	"fmt"
	"os/exec"

	"coop/internal/lab/machine"
)

// python is the interpreter for which Debian installs libtorrent.
const python = "/usr/bin/python3"

//go:embed dht_nodes.py
var dhtProgram string

// onlyReplies keeps the nodes from calling a computer first.
//
// libtorrent pings the writers that other nodes have named. If the computer then uses that node, a [Tracking] router
// gives the flow another port, and Linux reuses that port for the computer's next flows, including its knocks. Among
// millions of nodes, a computer hardly ever uses one that has pinged it. Here it uses half of them.
const onlyReplies = `table inet dht {
	chain forward { type filter hook forward priority 0; udp sport 6881 ct state new drop; }
}`

// A DHT is a Mainline DHT of real libtorrent nodes that know only each other.
type DHT struct {
	Nodes []string // each as IP:port, and in a /16 of its own

	machine *Machine
}

// DHT starts a DHT of at most 150 nodes, and waits until they know each other. An internet can have one.
func (in *Internet) DHT(nodes int) *DHT {
	in.t.Helper()
	if exec.Command(python, "-c", "import libtorrent").Run() != nil {
		machine.Lacks(in.t, "there is no libtorrent: install python3-libtorrent")
	}
	d := &DHT{machine: in.Server()}
	args := []string{"-c", dhtProgram}
	var addAddresses, addRoutes string
	for i := range nodes {
		ip := fmt.Sprintf("11.%d.0.2", 100+i)
		args = append(args, ip)
		d.Nodes = append(d.Nodes, ip+":6881")
		addAddresses += fmt.Sprintf("addr add %s/8 dev eth0 noprefixroute\n", ip)
		addRoutes += fmt.Sprintf("route add %s via %s\n", ip, d.machine.IP)
	}
	d.machine.Shell("echo '%s' | ip -batch -", addAddresses)
	in.core.Shell(`echo '%s' | ip -batch -
		cd /proc/sys/net/ipv4; echo 1 > ip_forward; echo 0 | tee conf/*/send_redirects`, addRoutes)
	in.core.Shell("nft '%s'", onlyReplies)

	program := d.machine.Command(python, args...)
	_, err := program.StdinPipe() // it ends with the test's process at the latest
	in.must(err)
	out, err := program.StdoutPipe()
	in.must(err)
	d.machine.Start(program)
	if !bufio.NewScanner(out).Scan() {
		in.t.Fatal("the DHT did not start")
	}
	return d
}

// Silence drops all packets to the nodes until resume is called. They keep what they have stored.
func (d *DHT) Silence() (resume func()) {
	d.machine.Shell(`nft 'table inet silence {
		chain input { type filter hook input priority 0; iifname eth0 drop; }
	}'`)
	return func() { d.machine.Shell("nft delete table inet silence") }
}
