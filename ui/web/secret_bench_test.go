package web_test

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/sim/activity"
	"coop/internal/sim/flood"
	"coop/node/filesync"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// openLargeSecretPoll returns a co-op of 1,000 members and its founder, with a secret poll of ten options.
func openLargeSecretPoll(b *testing.B, street *nodetest.Street) (*foodCoop, record.ID) {
	c := &foodCoop{House: nodetest.Found(b, street, "Ana"), b: b}
	commit := func(write func(s *coop.State)) {
		s := c.See().State
		c.appendRecords(func() {
			write(s)
			c.write(c.teller, coop.KindAck, nil)
		})
	}
	yes := func(id record.ID) []byte {
		return record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes})
	}
	commit(func(s *coop.State) {
		c.pens = flood.Enrol(s.People, c.teller.Key, 1, 1001, func(kind string, body []byte) { c.write(c.teller, kind, body) })
		c.write(c.teller, proposal.KindCast, yes(c.last.ID))
	})
	id := c.Does(decide.OpenProposal{Title: "Trustees", Effects: []string{"trustees:Member 1,Member 2,Member 3"}})
	commit(func(*coop.State) {
		for _, pen := range c.pens[:700] {
			c.write(pen, proposal.KindCast, yes(id))
		}
	})
	for range 3 {
		commit(func(s *coop.State) {
			for _, ceremony := range s.Proposals.Trustees().Stock {
				for _, pen := range c.pens[:3] {
					kind, body := activity.AsTrustee(s.Proposals, pen.Key.Public(), ceremony)
					c.write(pen, kind, record.MarshalFields(body))
				}
			}
		})
	}
	election := decide.OpenProposal{Title: "Board", Type: "approve", Secret: true}
	for i := range 10 {
		election.Options = append(election.Options, decide.PollOption{Person: fmt.Sprint("Member ", 100+i)})
	}
	id = c.Does(election)
	commit(func(*coop.State) {
		c.write(c.pens[0], proposal.KindSupport, record.MarshalFields(proposal.SupportBody{Poll: id}))
	})
	return c, id
}

// BenchmarkTargetPagesWhileVerifying has a node read 1,000 secret ballots of ten options, and measures the poll's page
// meanwhile. It has no target, because real ballots arrive over days and are read in the background.
func BenchmarkTargetPagesWhileVerifying(b *testing.B) {
	for range b.N {
		street := nodetest.NewStreet()
		c, id := openLargeSecretPoll(b, street)
		reader := nodetest.Join(b, street, c.DeviceCode(0), "desktop")
		street.Meet(c.House, reader)
		reader.Await("joining", nodetest.Joined)
		nodetest.AwaitSame(c.House, reader)
		reader.Close()
		c.Does(decide.DraftProposal{Title: "Agenda"}) // appendRecords continues from the teller's own record
		s := c.See().State
		c.appendRecords(func() {
			for i, pen := range c.pens {
				ballot, err := s.Proposals.EncryptBallot(id, s.People.OwnerOf(pen.Key.Public()), []int{i % 10}, rand.Reader)
				if err != nil {
					b.Fatal(err)
				}
				c.write(pen, proposal.KindSecretBallot, record.MarshalFields(ballot))
			}
			c.write(c.teller, coop.KindAck, nil)
		})
		var drive bytes.Buffer
		if err := c.FileSyncer().Write(b.Context(), &drive, filesync.Order{}, func(int) {}); err != nil {
			b.Fatal(err)
		}
		c.Close()
		reader.Reopen()
		ana, at := webtest.OpenAsMember(b, reader), "/decisions/"+id.String()
		webtest.ReportMilliseconds(b, "idle-page", 11, func() { ana.Get(at) })
		began, done := time.Now(), make(chan error, 1)
		go func() {
			_, err := reader.FileSyncer().Read(b.Context(), &drive, "", false)
			done <- err
		}()
		var took []float64
		for len(done) == 0 {
			time.Sleep(100 * time.Millisecond)
			asked := time.Now()
			ana.Get(at)
			took = append(took, time.Since(asked).Seconds()*1000)
		}
		b.ReportMetric(time.Since(began).Seconds(), "read-s")
		s = reader.See().State
		p, _ := s.Proposals.Proposals.Get(id)
		if err, cast := <-done, s.Proposals.Recount(s.People, p).First.Cast; err != nil || cast != len(c.pens) {
			b.Fatalf("%d ballots count: %v", cast, err)
		}
		slices.Sort(took)
		b.ReportMetric(took[len(took)/2], "page-ms")
		b.ReportMetric(took[len(took)-1], "slowest-page-ms")
	}
}
