package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/node/wish"
	"coop/sync/p2p"
)

// peer is a node with its home, its store and its network.
type peer struct {
	dir   string
	home  *keys.Home
	store *store.Store
	node  *node.Node
	net   *p2p.Net // nil: offline

	news     <-chan struct{} // it follows them all the time, as an open window does
	listen   []string
	unlisted bool
}

// openPeer opens the node of a home that has a co-op, or joins one, offline.
func openPeer(dir string) (p *peer, err error) {
	p = &peer{dir: dir}
	if p.home, err = keys.Open(dir); err != nil {
		return nil, err
	}
	return p, p.open()
}

func (p *peer) open() (err error) {
	if p.store, err = openStore(p.home.StoreDir(), true); err != nil {
		return err
	}
	cfg := node.Config{Home: p.home, Store: p.store, Now: time.Now, Log: quietLog(), Agent: "bench",
		Unlisted: p.unlisted}
	if _, err := rand.Read(cfg.Seed[:]); err != nil {
		return err
	}
	if p.node, err = node.Open(cfg); err == nil {
		p.news, err = p.node.Follow(context.Background())
	}
	return err
}

// found founds a co-op, with as many listings as the work is to find.
func (b *bench) found() *peer {
	dir := b.home()
	home, err := keys.Open(dir)
	check(err)
	s, err := store.Open(home.StoreDir())
	check(err)
	append := func(r *record.Record) error { return s.Append([]*record.Record{r}) }
	_, err = start.Found(home, append, start.FoundAs{Name: "Willow Street", As: "Ana"}, time.Now())
	check(err)
	check(s.Close())
	p := &peer{dir: dir, home: home}
	check(p.open())
	b.fill(p, b.held)
	return p
}

// joiner prepares a node that will join with a code.
func joiner(dir, code, name string) *peer { return (&peer{dir: dir}).joining(code, name) }

func (p *peer) joining(code, name string) *peer {
	var err error
	p.home, err = keys.Open(p.dir)
	check(err)
	_, err = start.Join(p.home, start.JoinAs{Code: code, As: name}, time.Now())
	check(err)
	check(p.open())
	return p
}

// online starts the network of a peer.
func (p *peer) online() {
	p.plug()
	p.start()
}

func (p *peer) start() {
	check(p.net.Start())
	if p.listen == nil { // a node keeps its port
		for _, a := range p.net.Addrs() {
			a, _, _ = strings.Cut(a, "/p2p/")
			p.listen = append(p.listen, a)
		}
	}
}

// plug gives a peer a network, which neither listens nor calls yet.
func (p *peer) plug() {
	listen := p.listen
	if listen == nil {
		listen = []string{"127.0.0.1:0"}
	}
	secrets := p.home.Secrets()
	var err error
	p.net, err = p2p.New(context.Background(), p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: p.node, Listen: listen,
		Log: quietLog(), Addrs: p.node.KnownAddrs,
	})
	check(err)
	check(p.node.Attach(p.net))
}

// invite returns a code for one more person, who finds this peer online.
func (p *peer) invite() string {
	if p.net == nil {
		p.online()
	}
	invited, err := p.node.Invite(context.Background(), 1, time.Hour, false)
	check(err)
	return invited.Code
}

func (p *peer) close() {
	if p.net != nil {
		p.net.Stop()
	}
	p.node.Close()
	p.store.Close()
	p.home.Close()
}

func closeAll(peers []*peer) {
	for _, p := range peers {
		p.close()
	}
}

// view is what a peer's node knows, but for what belongs to its loop.
func (p *peer) view() (v desk.Desk) {
	check(p.node.Read(context.Background(), func(d *desk.Desk) { v = *d }))
	v.Coop, v.Load = nil, nil
	return v
}

// does has a peer do what it wants, and returns the id of what came of it.
func (p *peer) does(w wish.Wish) record.ID {
	ids, err := p.node.Do(context.Background(), w)
	check(err)
	return ids[len(ids)-1]
}

// waitMax is how long anything measured here may take.
const waitMax = 2 * time.Minute

// await returns as soon as what a peer shows is as wanted.
func (p *peer) await(wanted func(desk.Desk) bool) {
	over := time.After(waitMax)
	for tick := time.NewTicker(10 * time.Millisecond); !wanted(p.view()); {
		select {
		case <-p.news:
		case <-tick.C: // what no record tells, such as being let in
		case <-over:
			check(fmt.Errorf("%s did not come to it in %s", p.dir, waitMax))
		}
	}
}

// same waits until all peers hold the same records.
func same(peers []*peer) {
	want := func() [32]byte { return peers[0].view().State.Frontier }
	for _, p := range peers[1:] {
		p.await(func(v desk.Desk) bool { return v.State != nil && v.State.Frontier == want() })
	}
}

// group founds a co-op of so many people, who are all connected to each other.
func (b *bench) group(n int) []*peer {
	peers := []*peer{b.found()}
	for i := 1; i < n; i++ {
		p := joiner(b.home(), peers[0].invite(), fmt.Sprint("Bo ", i))
		p.online()
		p.await(func(v desk.Desk) bool { return v.Joined && v.Me.ID != (record.ID{}) })
		for _, q := range peers[1:] {
			check(p.net.Dial(b.ctx, q.net.Addrs()[0]))
		}
		peers = append(peers, p)
	}
	same(peers)
	for _, p := range peers {
		p.await(func(v desk.Desk) bool {
			live := 0
			for _, q := range v.Peers {
				if q.Live {
					live++
				}
			}
			return live == n-1
		})
	}
	return peers
}

// decide has the first of some members propose an effect, and all say yes.
func (b *bench) decide(members []*peer, effect string) {
	id := members[0].does(wish.OpenProposal{Title: "Go on", Effects: []string{effect}})
	for _, p := range members {
		p.await(func(v desk.Desk) bool { return v.State.Proposals.Proposals.Has(id) })
		if _, err := p.node.Do(b.ctx, wish.Vote{Proposal: id.String(), Option: "yes"}); err != nil {
			break // it passed already
		}
	}
}

// seat makes all peers members and tellers.
func (b *bench) seat(peers []*peer) {
	tellers := "tellers:Ana"
	for i := range peers[1:] {
		name := fmt.Sprint("Bo ", i+1)
		b.decide(peers[:i+1], "members:"+name)
		peers[0].await(func(v desk.Desk) bool {
			m, err := desk.FindMember(v.State, name)
			return err == nil && m.Status == member.StatusMember
		})
		tellers += "," + name
	}
	b.decide(peers, tellers)
	for _, p := range peers {
		p.await(func(v desk.Desk) bool { return len(v.State.Minuted.People.Tellers) == len(peers) })
	}
}
