package mesh

import (
	"strings"
	"testing"
	"time"

	"coop/internal/netlab"
	"coop/internal/tier"
)

func TestDoctorTellsSlowLinkFromAbsentPeer(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const backlog = 1000
	ana, bo := newComputer(t, buildProgram(t), "Ana"), newComputer(t, buildProgram(t), "Bo")
	link := (&trial{coopPair{ana, bo}, ana, bo}).acquainted()
	bo.importListings(backlog)
	ana.up()
	bo.up()
	doctorSays := func(text string) {
		t.Helper()
		ana.await("the doctor says "+text, func() bool { return strings.Contains(ana.do("doctor"), text) })
	}
	doctorSays("others: no one else can be reached")
	link.Up(netlab.Quality{Rate: 9600, Delay: 1500 * time.Millisecond})
	doctorSays("others: still connecting to Bo")
	doctorSays("link: the connection to Bo is slow")
	doctorSays("changes from Bo")

	var got struct {
		Connecting []any
		Peers      []struct {
			Slow                bool
			RoundTrip           int `json:"round_trip_ms"`
			Received, Receiving int
		}
	}
	ana.query(&got, "peers")
	if len(got.Peers) != 1 || len(got.Connecting) > 0 {
		t.Fatalf("got %+v, want one connected peer", got)
	}
	p := got.Peers[0]
	total := p.Received + p.Receiving // Bo may have added an acknowledgement or two
	if !p.Slow || p.RoundTrip < 3000 || p.Received == 0 || total < backlog || total > backlog+2 {
		t.Errorf("got %+v, want a slow link with a part of %d records", p, backlog)
	}
}
