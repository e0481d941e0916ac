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

// NoPublicEnv is an environment variable. While it is set, the built-in first nodes are neither used nor looked up.
const NoPublicEnv = "COOP_NO_PUBLIC_DHT"

const resolveTimeout = 5 * time.Second

// builtIn are the public entry points of the DHT, which the makers of BitTorrent programs run.
var builtIn = []string{
	"dht.libtorrent.org:25401", "dht.transmissionbt.com:6881", "router.bittorrent.com:6881", "router.utorrent.com:6881",
}

// No test must reach the public DHT, not even through a program that it starts.
func init() {
	if testing.Testing() {
		_ = os.Setenv(NoPublicEnv, "1")
	}
}

// FirstNames returns chosen, or if that is empty the built-in first nodes for a socket that is bound to local. There
// are none in a test, or on loopback.
func FirstNames(chosen []string, local netip.Addr) []string {
	if len(chosen) > 0 {
		return chosen
	}
	if testing.Testing() || os.Getenv(NoPublicEnv) != "" || local.IsLoopback() || !local.IsValid() {
		return nil
	}
	return builtIn
}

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

// Resolve returns up to two addresses for each name that has any.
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
			for _, ip := range ips[:min(len(ips), 2)] {
				nodes = append(nodes, netip.AddrPortFrom(ip.Unmap(), port))
			}
		})
	}
	lookups.Wait()
	return nodes
}
