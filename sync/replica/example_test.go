package replica_test

import (
	"fmt"
	"log"
	"math/rand/v2"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/sync/replica"
	"coop/sync/wire"
)

// computer drives a replica, with a slice for a disk.
type computer struct {
	name         string
	root, device *record.Private
	replica      *replica.Replica
	disk         []*record.Record
}

// newComputer derives its keys from a number. Real seeds are random.
func newComputer(name string, seed byte) *computer {
	return &computer{
		name:   name,
		root:   record.NewPrivate([32]byte{seed, 1}),
		device: record.NewPrivate([32]byte{seed, 2}),
	}
}

// identity stands in for the peer ID that the transport has authenticated.
func (c *computer) identity() []byte { return []byte(c.name) }

// start creates the replica of a founder.
func (c *computer) start(founding *record.Record) {
	state := coop.New(func(ref history.Ref) *record.Record {
		r, err := c.replica.Load(ref)
		if err != nil {
			log.Fatal(err)
		}
		return r
	})
	c.replica = replica.New(replica.Config{
		Coop:      state,
		CoopID:    founding.ID,
		Load:      func(ref history.Ref) (*record.Record, error) { return c.disk[ref], nil },
		Key:       c.device,
		Device:    c.device.Public(),
		Transport: c.identity(),
		ShowSig:   c.device.Sign(record.DomainTransport, wire.TransportClaim(founding.ID, c.identity())),
		Secret:    [32]byte{42},
		Random:    rand.New(rand.NewChaCha8(c.device.Seed())),
	})
	if err := c.replica.Found(founding); err != nil {
		log.Fatal(err)
	}
}

// publish signs a listing.
func (c *computer) publish(now time.Time, title string) {
	body := document.Create{Schema: listing.SchemaName, Ops: []document.Op{document.Put("title", title)}}
	if _, err := c.replica.Write(now, document.KindCreate, body.Encode()); err != nil {
		log.Fatal(err)
	}
}

// sendNext stores what is new and only then sends a message, as every driver must. It reports whether there was one.
func (c *computer) sendNext(now time.Time, session replica.SessionID, to *computer) bool {
	c.disk = append(c.disk, c.replica.Take(now).Store...)
	message, ok := c.replica.Next(session)
	if ok {
		to.replica.Message(now, session, message)
	}
	return ok
}

// foundTogether returns the first record of a co-op, which all founders have signed.
func foundTogether(founders ...*computer) *record.Record {
	terms := member.Founding{Name: "Willow Street", Units: []member.Unit{{Code: "hour", Scale: 2}}}
	for _, c := range founders {
		terms.Founders = append(terms.Founders,
			member.Founder{Name: c.name, Root: c.root.Public(), Device: c.device.Public(), DeviceName: "laptop"})
	}
	var signatures []member.FounderSig
	for _, c := range founders {
		signatures = append(signatures, terms.Sign(c.root, c.device))
	}
	body, err := member.NewFounding(terms, signatures)
	if err != nil {
		log.Fatal(err)
	}
	founding, err := record.New(record.Header{Seq: 1, Depth: 1, Kind: member.KindFound}, body, founders[0].device)
	if err != nil {
		log.Fatal(err)
	}
	return founding
}

// Ana and Bo each publish a listing while they are offline. When they connect, each pulls what the other wrote.
func Example() {
	now := time.Date(2027, time.March, 1, 12, 0, 0, 0, time.UTC) // a replica reads no clock
	ana := newComputer("Ana", 1)
	bo := newComputer("Bo", 2)
	founding := foundTogether(ana, bo)
	ana.start(founding)
	bo.start(founding)

	ana.publish(now, "Bicycle repairs")
	bo.publish(now, "Fresh bread")
	report := func() {
		anas, bos := ana.replica.Coop().State(), bo.replica.Coop().State()
		fmt.Printf("listings: Ana has %d, Bo has %d; same state: %t\n",
			anas.Listings.Len(), bos.Listings.Len(), anas.Digest() == bos.Digest())
	}
	report()

	const session = 1
	ana.replica.Connected(now, session, bo.identity(), true)
	bo.replica.Connected(now, session, ana.identity(), false)
	for ana.sendNext(now, session, bo) || bo.sendNext(now, session, ana) {
		// The handshake and both pulls run until neither has more to say.
	}
	report()

	// Output:
	// listings: Ana has 1, Bo has 1; same state: false
	// listings: Ana has 2, Bo has 2; same state: true
}
