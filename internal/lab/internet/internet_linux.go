package internet

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"coop/internal/lab/machine"
)

// coreIP is the address of the name server and the authority. The ranges for documentation will not do, because
// libp2p and miniupnpd do not take them for public.
const coreIP = "11.0.0.1"

// ACME is the directory URL of the certificate authority.
const ACME = "https://" + coreIP + ":14000/dir"

// Internet is a public network with a name server and a certificate authority.
type Internet struct {
	Roots string // a PEM file with the certificates that the machines trust

	t       testing.TB
	dir     string
	core    *Machine
	lastIP  int
	routers int
	names   map[string]string
	stopDNS func()
}

// New returns an internet that lasts until the test ends.
func New(t testing.TB) *Internet {
	t.Helper()
	need(t, "pebble", "pebble")
	need(t, "dnsmasq", "dnsmasq-base")
	in := NewBare(t)
	in.startDNS()
	in.startAuthority()
	return in
}

// NewBare is like [New], without the name server and the authority.
func NewBare(t testing.TB) *Internet {
	t.Helper()
	need(t, "nft", "nftables")
	need(t, "miniupnpd", "miniupnpd-nftables")
	in := &Internet{t: t, lastIP: 1, names: map[string]string{}}
	in.dir = in.TempDir()
	in.Roots = in.write("roots.pem", "")
	in.write("resolv.conf", "nameserver "+coreIP+"\n")
	in.write("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")
	in.core = in.newMachine()
	in.core.addSwitch(coreIP, 1)
	return in
}

func need(t testing.TB, program, debianPackage string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		machine.Lacks(t, "there is no %s: install %s", program, debianPackage)
	}
}

// TempDir returns a folder that every user can read, with a path that is short enough for Unix sockets.
func (in *Internet) TempDir() string {
	dir, err := os.MkdirTemp("", "net")
	in.must(err)
	in.t.Cleanup(func() { os.RemoveAll(dir) })
	in.must(os.Chmod(dir, 0o755))
	return dir
}

// Server returns a new machine with a public address.
func (in *Internet) Server() *Machine {
	m := in.newMachine()
	in.core.plug(m, in.nextPublicIP(), coreIP)
	return m
}

func (in *Internet) nextPublicIP() string {
	in.lastIP++
	return fmt.Sprint("11.0.0.", in.lastIP)
}

// SetName makes a name lead to an address. Other names do not exist.
func (in *Internet) SetName(name, ip string) {
	in.names[name] = ip
	in.stopDNS()
	in.startDNS()
}

func (in *Internet) startDNS() {
	args := []string{"--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"}
	for name, ip := range in.names {
		args = append(args, "--host-record="+name+","+ip)
	}
	in.stopDNS = in.core.Start(in.core.Command("dnsmasq", args...))
	in.core.awaitListener(coreIP + ":53")
}

func (in *Internet) startAuthority() {
	certificate, key := SelfSigned(in.t, coreIP)
	config := fmt.Sprintf(`{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000",
		"certificate": %[1]q, "privateKey": %[1]q, "httpPort": 80, "tlsPort": 443}}`,
		in.write("pebble.pem", certificate+key))
	pebble := in.core.Command("pebble", "-config", in.write("pebble.json", config), "-dnsserver", coreIP+":53")
	pebble.Env = append(pebble.Env, "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0")
	in.core.Start(pebble)
	in.core.awaitListener(coreIP + ":14000")
	in.core.awaitListener(coreIP + ":15000")
	in.write("roots.pem", certificate)
	response, err := in.core.Client().Get("https://" + coreIP + ":15000/roots/0")
	in.must(err)
	defer response.Body.Close()
	root, err := io.ReadAll(response.Body)
	in.must(err)
	in.write("roots.pem", certificate+string(root))
}

// Client returns an HTTP client that runs on m.
func (m *Machine) Client() *http.Client {
	text, err := os.ReadFile(m.in.Roots)
	m.in.must(err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(text)
	return &http.Client{Timeout: time.Minute, Transport: &http.Transport{
		DialContext: m.dial, TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true,
	}}
}

func (m *Machine) dial(ctx context.Context, network, address string) (c net.Conn, err error) {
	host, port, _ := net.SplitHostPort(address)
	if ip, ok := m.in.names[host]; ok {
		host = ip
	} else if net.ParseIP(host) == nil {
		return nil, &net.DNSError{Name: host, IsNotFound: true}
	}
	err = m.Do(func() (err error) {
		c, err = new(net.Dialer).DialContext(ctx, network, net.JoinHostPort(host, port))
		return err
	})
	return c, err
}

func (m *Machine) awaitListener(address string) {
	m.in.t.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		c, err := m.dial(context.Background(), "tcp", address)
		if err == nil {
			c.Close()
			return
		} else if time.Now().After(end) {
			m.in.t.Fatal(err)
		}
	}
}

func (in *Internet) write(name, text string) (path string) {
	path = filepath.Join(in.dir, name)
	in.must(os.WriteFile(path, []byte(text), 0o644))
	return path
}

func (in *Internet) must(err error) {
	in.t.Helper()
	if err != nil {
		in.t.Fatal(err)
	}
}
