package main

import (
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/internal/lab/timing"
	"coop/node/keys"
	"coop/node/service/messages"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// furtherReads has the command lines that [readingCommands] cannot derive. FILE stands for a new file, and YEAR
// for last year. "coop verify" and "coop export all" replay the history, and have their own benchmark.
var furtherReads = []string{
	"status", "ledger", "ledger statement", "ledger statement treasury", "ledger show treasury", "report",
	"report traded", "report --year YEAR", "report tax --year YEAR", "report unusual --year YEAR",
	"export listings FILE", "export ledger FILE", "export journal FILE", "export valueflows FILE",
	"export accounts FILE",
}

// BenchmarkTargetReads times every command that only reads, beside a running node and without starting a process; see
// package timing. Its namesake in ui/web has the pages and the queries.
func BenchmarkTargetReads(b *testing.B) {
	timing.Run(b, func(b *testing.B, h *nodetest.House, clock *timing.Clock) {
		node := serveReads(b, h)
		queries, _ := timing.FindQueries(h)
		root := newRoot(cli.NewTerminal(nil, io.Discard, io.Discard, noEnv))
		var missed []string
		lines := append(readingCommands(root), furtherReads...)
		slices.Sort(lines)
		for _, line := range slices.Compact(lines) {
			if clock.Command(line, func() bool { return node.run(line) }) {
				continue
			}
			id := node.findArgument(line, queries)
			if id == "" || !clock.Command(line+" ID", func() bool { return node.run(line, id) }) {
				missed = append(missed, line)
			}
		}
		b.Log("this co-op has nothing for the commands", strings.Join(missed, ", "))
	})
}

func TestLimitedListsDoNotFetchTheRest(t *testing.T) {
	tier.Long(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	for range 20 {
		ana.Does(messages.SendMessage{To: "Bo", Text: "Hello"})
	}
	for range api.MaxPageSize * 3 / 2 {
		ana.Does(payments.Pay{Who: "treasury", Amount: "0.01"})
	}
	node := serveReads(t, ana)
	bytesFor := func(line string) int64 {
		node.sent.Store(0)
		if !node.run(line) {
			t.Fatalf("coop %s fails", line)
		}
		return node.sent.Load()
	}
	for _, line := range []string{"message list", "ledger statement treasury"} {
		if whole, limited := bytesFor(line), bytesFor(line+" --limit 2"); limited > whole*3/4 {
			t.Errorf("coop %s fetches %d bytes, and %d for two rows", line, whole, limited)
		}
	}
}

// readingCommands returns the names of the commands below c that list or show something.
func readingCommands(c *cobra.Command) (all []string) {
	if c.Runnable() && (cli.OnlyReads(c) || c.Name() == "show" || c.Name() == "list") {
		all = append(all, strings.TrimPrefix(c.CommandPath(), "coop "))
	}
	for _, sub := range c.Commands() {
		all = append(all, readingCommands(sub)...)
	}
	return all
}

// A readNode is a node whose socket refuses to sign, and notes which routes were asked.
type readNode struct {
	*nodetest.House
	home  string
	asked sync.Map     // by path
	sent  atomic.Int64 // the bytes of all responses
}

type countingWriter struct {
	http.ResponseWriter
	bytes *atomic.Int64
}

func (w countingWriter) Write(b []byte) (int, error) {
	w.bytes.Add(int64(len(b)))
	return w.ResponseWriter.Write(b)
}

func serveReads(b testing.TB, h *nodetest.House) *readNode {
	home, err := os.MkdirTemp("", "coop") // short enough for a socket
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { os.RemoveAll(home) })
	socket, err := net.Listen("unix", keys.Socket(home))
	if err != nil {
		b.Fatal(err)
	}
	n := &readNode{House: h, home: home}
	handler := allapi.New(h.Node, words.English, api.Process{})
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := strings.TrimPrefix(r.URL.Path, api.Base)
		if strings.HasPrefix(path, "do/") {
			http.Error(w, "only reads are timed", http.StatusForbidden)
			return
		}
		n.asked.Store(path, true)
		handler.ServeHTTP(countingWriter{w, &n.sent}, r)
	})}
	go server.Serve(socket)
	b.Cleanup(func() { server.Close() })
	return n
}

// run reports whether a command line succeeds.
func (n *readNode) run(line string, more ...string) bool {
	args := append(strings.Fields(line), more...)
	if at := slices.Index(args, "YEAR"); at >= 0 {
		args[at] = strconv.Itoa(n.Now().Year() - 1)
	}
	if at := slices.Index(args, "FILE"); at >= 0 {
		args[at] = filepath.Join(n.home, "export")
		defer os.Remove(args[at])
	}
	_, _, status := ExecuteAt(n.Now, n.home, args...)
	return status == 0
}

// findArgument returns a value for the route that a command asks about its argument, or "".
func (n *readNode) findArgument(line string, queries []timing.Query) string {
	n.asked.Clear()
	n.run(line, "aaaaaaaa")
	for _, q := range queries {
		if _, asked := n.asked.Load(q.Path); !asked {
			continue
		}
		for _, values := range q.Parameters {
			if n.run(line, values[0]) {
				return values[0]
			}
		}
	}
	return ""
}
