package host

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"sync"
	"time"

	"coop/cmd/internal/delegate"
	"coop/node/desk"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
)

// A sampleRing is the network of the sample time bank and a second one. Its nodes run without windows.
type sampleRing struct {
	hub, hill *sampleBuilder
	carriers  []*delegate.Carrier
}

// playNetwork is the time bank's week, after which it joins a network. Alex and Bo are its delegates.
func (b *sampleBuilder) playNetwork() {
	b.template = "time-bank"
	b.playTimeBank()
	own, other := b.text("Riverside", "Fluss", "Río"), b.text("Hill", "Berg", "Colina")
	r := sampleRing{
		hub:  b.foundBeside("network", b.text("City Hours", "Zeitring", "Red de Horas"), own),
		hill: b.foundBeside("time-bank", other, "Edith"),
	}
	ctx, stop := context.WithCancel(context.WithoutCancel(b.ctx))
	var running sync.WaitGroup
	b.stopOthers = func() {
		stop()
		running.Wait()
		r.hub.keepPeople(0)
		r.hill.keepPeople(0)
	}
	seat, femi := r.hub.admit(other), r.hill.admit("Femi")
	if b.err = cmp.Or(b.err, r.hub.err, r.hill.err); b.err != nil {
		return
	}
	r.hub.decideAlone(r.hub.people[0], wish.OpenProposal{Title: other, Effects: []string{"members:" + other}})
	r.join(b, r.hub.people[0], b.people[:3], alexName, boName)
	r.join(r.hill, seat, r.hill.people[:1], "Edith")
	for _, title := range []string{
		b.text("Piano tuning", "Klavier stimmen", "Afinar el piano"),
		b.text("Bread-baking class", "Brotbackkurs", "Taller de pan"),
	} {
		offer := wish.Listing{Kind: new("offer"), Title: &title, Price: new("2 hour")}
		r.hill.do(femi, wish.AddListing{Listing: offer, Shared: new(true)})
	}
	r.hill.keepPeople(1)
	r.hub.ctx = ctx
	for range 4 { // the claim of the membership, and then the listings
		r.carry()
	}
	b.err = cmp.Or(b.err, r.hub.err, r.hill.err)
	r.carriers = append(r.carriers, delegate.New(b.people[1].node, r.hub.people[0].node))
	b.copyRecords(b.people[0], b.people[1])
	running.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(time.Second / 2):
				r.carry()
			}
		}
	})
}

// foundBeside founds another co-op, on the same clock.
func (b *sampleBuilder) foundBeside(template, name, founder string) *sampleBuilder {
	other := &sampleBuilder{ctx: b.ctx, host: b.host, dir: filepath.Join(b.dir, template)}
	other.err = os.Mkdir(other.dir, 0o700)
	other.addPerson(b.host.founder(start.FoundAs{Name: name, As: founder, Device: sampleDevice, Template: template}))
	return other
}

// join has a time bank vote for its membership, and puts its founder to work as a delegate.
func (r *sampleRing) join(bank *sampleBuilder, seat *samplePerson, voters []*samplePerson, delegates ...string) {
	membership, err := api.Ask(bank.ctx, seat.client, api.NetworkR, api.WhoQ{})
	bank.err = cmp.Or(bank.err, err)
	id := bank.do(voters[0], wish.ProposeNetwork{Code: membership.Code, Limit: "20", Delegates: delegates})
	for _, p := range voters {
		bank.do(p, wish.Vote{Proposal: id, Option: "yes"})
	}
	r.carriers = append(r.carriers, delegate.New(voters[0].node, seat.node))
}

// carry has each delegate work once, and then syncs the two nodes of the network.
func (r *sampleRing) carry() {
	for _, c := range r.carriers {
		_ = c.Sync(r.hub.ctx) // a payment that it cannot carry shows as on its way
	}
	var frontiers [2][32]byte
	for i, p := range r.hub.people {
		_ = p.node.Read(r.hub.ctx, func(d *desk.Desk) { frontiers[i] = d.State.Frontier }) // or else copying fails too
	}
	if frontiers[0] != frontiers[1] {
		r.hub.copyRecords(r.hub.people[1], r.hub.people[0])
		r.hub.copyRecords(r.hub.people[0], r.hub.people[1])
	}
}
