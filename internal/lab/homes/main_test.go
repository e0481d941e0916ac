package homes

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"testing"
	"time"

	"go.uber.org/goleak"

	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/keys"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/fromhome/reach"
	"coop/sync/p2p"
)

// folderEnv makes the test binary run the node of a data directory instead of the tests.
const folderEnv = "COOP_TEST_FOLDER"

func TestMain(m *testing.M) {
	if dir := os.Getenv(folderEnv); dir != "" {
		runNode(dir)
		return
	}
	goleak.VerifyTestMain(m, goleak.Cleanup(nodetest.RunDir()))
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// startNetwork attaches a node to real sockets.
func startNetwork(n *node.Node, dataDir *keys.DataDir, log *slog.Logger, listen ...string) *p2p.Net {
	network := must(p2p.New(context.Background(), p2p.Config{
		Seed: dataDir.Secrets().Transport, Secret: dataDir.Secrets().Network, Handler: n, Listen: listen, AnyPort: true,
		Addrs: n.KnownAddrs, Log: log, MDNS: len(listen) > 1,
	}))
	check(n.Attach(network))
	check(network.Start())
	return network
}

// A report is the answer of [runNode] to any line.
type report struct {
	reach.Status
	Addrs []string // that the node remembers, was forwarded, or would put into an invitation
}

// runNode runs a node until its input ends. The line "home" makes the present network its home, and "off" turns
// the switch off.
func runNode(dir string) {
	ctx, log := context.Background(), slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelDebug}))
	dataDir := must(keys.Open(dir))
	defer dataDir.Close()
	records := must(store.Open(dataDir.StoreDir()))
	defer records.Close()
	n := must(node.Open(node.Config{DataDir: dataDir, Store: records, Now: time.Now, Log: log}))
	defer n.Close()
	port := 20000 + os.Getpid()%20000
	network := startNetwork(n, dataDir, log, fmt.Sprint("0.0.0.0:", port), fmt.Sprint("[::]:", port))
	defer network.Stop()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var r report
		check(n.Read(ctx, func(v *view.View) { r.Status = v.FromHome() }))
		switch lines.Text() {
		case "home":
			check(n.SetFromHome(ctx, reach.Choice{On: true, Home: new(true)}))
		case "off":
			check(n.SetFromHome(ctx, reach.Choice{}))
		case "addresses":
			r.Addrs = slices.Concat(n.KnownAddrs(), network.Addrs(), network.LastRelays())
			for _, list := range dataDir.Addresses() {
				r.Addrs = append(r.Addrs, string(list))
			}
		}
		check(json.NewEncoder(os.Stdout).Encode(r))
	}
}

// patience bounds each wait of a test. It allows for several attempts to meet.
const patience = 4 * time.Minute

func until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); !holds(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("not within %v: %s", patience, what)
		}
	}
}
