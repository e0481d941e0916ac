package node_test

import (
	"math"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/addrbook"
	"coop/node/keys"
	"coop/sync/replica"
	"coop/sync/wire"
)

// slowReports is a network whose peers have no address until it has been asked often enough.
type slowReports struct {
	gate
	emptyAnswers atomic.Int64
}

const lateAddr = "/ip4/127.0.0.1/tcp/4001"

func (*slowReports) Publish([]*record.Record) {}

func (s *slowReports) PeerAddrs(replica.SessionID) []string {
	if s.emptyAnswers.Add(-1) >= 0 {
		return nil
	}
	return []string{lateAddr}
}

// TestLateAddressIsRemembered has a peer report its address after the first pull.
func TestLateAddressIsRemembered(t *testing.T) {
	t.Parallel()
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	bo := nodetest.Join(t, street, ana.Code(0), "Bo")
	network := &slowReports{}
	network.emptyAnswers.Store(math.MaxInt64)
	if err := ana.Attach(network); err != nil {
		t.Fatal(err)
	}
	syncUntilIdle(ana, bo, func(m wire.Message) wire.Message { return m })
	network.emptyAnswers.Store(1)
	for end := time.Now().Add(30 * time.Second); !slices.Contains(ana.KnownAddrs(), lateAddr); {
		if time.Now().After(end) {
			t.Fatalf("Ana remembers %q, want Bo's address", ana.KnownAddrs())
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// TestLateChecksWakeTheNode checks that an idle node looks for late addresses for a while, and then sleeps.
func TestLateChecksWakeTheNode(t *testing.T) {
	t.Parallel()
	dataDir, err := keys.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer dataDir.Close()
	p := addrbook.Book{DataDir: dataDir, Replica: replica.New(replica.Config{Coop: coop.New(nil)})}
	start := time.Now()
	p.Attach(&gate{}, start)
	p.Welcomed(hand)
	var awake time.Duration
	for left, waits := p.SeeTo(start); waits && awake < time.Minute; left, waits = p.SeeTo(start.Add(awake)) {
		awake += left
	}
	if awake != 8*time.Second {
		t.Errorf("the last check is after %v, want 8s", awake)
	}
}
