package dht

import (
	"context"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// noPublicEnv is an environment variable. While it is set, the built-in first nodes are neither used nor looked up.
const noPublicEnv = "COOP_NO_PUBLIC_DHT"

const (
	resolveTimeout  = 5 * time.Second
	maxAddrsPerName = 4 // some of a name's addresses may be dead
)

// builtIn are the public entry points of the DHT, which the makers of libtorrent, Transmission and Ouinet run.
var builtIn = []string{"dht.libtorrent.org:25401", "dht.transmissionbt.com:6881", "router.bt.ouinet.work:6881"}

// noPublic keeps tests off the public DHT. A test binary passes it on to every program that it starts.
var noPublic = func() bool {
	if testing.Testing() {
		_ = os.Setenv(noPublicEnv, "1")
	}
	return testing.Testing() || os.Getenv(noPublicEnv) != ""
}()

// FirstNames returns chosen, or if that is empty the built-in first nodes for a socket whose source address is
// local. There are none in a test, on loopback, or without a route out.
func FirstNames(chosen []string, local netip.Addr) []string {
	if len(chosen) > 0 {
		return chosen
	}
	if noPublic || !mayUseBuiltIn(local) {
		return nil
	}
	return builtIn
}

// mayUseBuiltIn reports whether a socket with this source address has a route out of the computer.
func mayUseBuiltIn(local netip.Addr) bool { return local.IsGlobalUnicast() }

// SplitName returns the parts of HOST:PORT. It reports false if that cannot name a node with an IPv4 address.
func SplitName(name string) (host string, port uint16, ok bool) {
	host, digits, errSplit := net.SplitHostPort(name)
	number, errPort := strconv.ParseUint(digits, 10, 16)
	isHost := host != "" && !strings.ContainsFunc(host, isForeignToHostName)
	return host, uint16(number), errSplit == nil && errPort == nil && number > 0 && isHost
}

func isForeignToHostName(c rune) bool {
	isLetter := ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z')
	return !isLetter && !strings.ContainsRune("0123456789.-_", c)
}

// Resolve returns a few addresses for each name that has any.
func Resolve(ctx context.Context, names []string) (nodes []netip.AddrPort) {
	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	var mu sync.Mutex
	var lookups sync.WaitGroup
	for _, name := range names {
		host, port, ok := SplitName(name)
		if !ok {
			continue
		}
		lookups.Go(func() {
			ips, _ := net.DefaultResolver.LookupNetIP(ctx, "ip4", host)
			mu.Lock()
			defer mu.Unlock()
			for _, ip := range ips[:min(len(ips), maxAddrsPerName)] {
				nodes = append(nodes, netip.AddrPortFrom(ip.Unmap(), port))
			}
		})
	}
	lookups.Wait()
	return nodes
}
