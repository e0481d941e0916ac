package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/p2p"
)

// peer is a node with its data directory, store and network.
type peer struct {
	dir     string
	dataDir *keys.DataDir
	store   *store.Store
	node    *node.Node
	net     *p2p.Net // nil while offline

	news     <-chan struct{} // change notifications, always subscribed as with an open web UI
	listen   []string
	unlisted bool
}

// openPeer opens, offline, the node of a data directory that has a co-op or is joining one.
func openPeer(dir string) (p *peer, err error) {
	p = &peer{dir: dir}
	if p.dataDir, err = keys.Open(dir); err != nil {
		return nil, err
	}
	return p, p.open()
}

func (p *peer) open() (err error) {
	if p.store, err = openStore(p.dataDir.StoreDir(), true); err != nil {
		return err
	}
	cfg := node.Config{DataDir: p.dataDir, Store: p.store, Now: time.Now, Log: quietLog(), Agent: "bench",
		Unlisted: p.unlisted}
	if _, err := rand.Read(cfg.Seed[:]); err != nil {
		return err
	}
	if p.node, err = node.Open(cfg); err == nil {
		p.news, err = p.node.Follow(context.Background())
	}
	return err
}

// found creates a co-op with the number of listings that the workload expects to start with.
func (b *bench) found() *peer {
	dir := b.home()
	dataDir, err := keys.Open(dir)
	check(err)
	s, err := store.Open(dataDir.StoreDir())
	check(err)
	append := func(r *record.Record) error { return s.Append([]*record.Record{r}) }
	_, err = start.Found(dataDir, append, start.FoundAs{Name: "Willow Street", As: "Ana"}, time.Now())
	check(err)
	check(s.Close())
	p := &peer{dir: dir, dataDir: dataDir}
	check(p.open())
	b.fill(p, b.held)
	return p
}

// joiner prepares a node that will join with a code.
func joiner(dir, code, name string) *peer { return (&peer{dir: dir}).joining(code, name) }

func (p *peer) joining(code, name string) *peer {
	var err error
	p.dataDir, err = keys.Open(p.dir)
	check(err)
	_, err = start.Join(p.dataDir, start.JoinAs{Code: code, As: name}, time.Now())
	check(err)
	check(p.open())
	return p
}

// online starts the peer's network.
func (p *peer) online() {
	p.plug()
	p.start()
}

func (p *peer) start() {
	check(p.net.Start())
	if p.listen == nil { // keep the same port across restarts
		for _, a := range p.net.Addrs() {
			a, _, _ = strings.Cut(a, "/p2p/")
			p.listen = append(p.listen, a)
		}
	}
}

// plug creates the peer's network without listening or dialling yet.
func (p *peer) plug() {
	listen := p.listen
	if listen == nil {
		listen = []string{"127.0.0.1:0"}
	}
	secrets := p.dataDir.Secrets()
	var err error
	p.net, err = p2p.New(context.Background(), p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: p.node, Listen: listen,
		Log: quietLog(), Addrs: p.node.KnownAddrs,
	})
	check(err)
	check(p.node.Attach(p.net))
}

// invite brings the peer online and returns an invitation code for one person.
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
	p.dataDir.Close()
}

func closeAll(peers []*peer) {
	for _, p := range peers {
		p.close()
	}
}

// view returns a copy of the node's read view. Callers must not use the parts that the event loop owns.
func (p *peer) view() (limited view.View) {
	check(p.node.Read(context.Background(), func(v *view.View) { limited = *v }))
	limited.Coop, limited.Load = nil, nil
	return limited
}

// does runs a command on the peer and returns the ID of the resulting record.
func (p *peer) does(cmd command.Command) record.ID {
	ids, err := p.node.Do(context.Background(), cmd)
	check(err)
	return ids[len(ids)-1]
}

// maxWait limits how long any measured step may take.
const maxWait = 2 * time.Minute

// await blocks until the peer's read view satisfies wanted. It exits the program after maxWait.
func (p *peer) await(wanted func(view.View) bool) {
	over := time.After(maxWait)
	for tick := time.NewTicker(10 * time.Millisecond); !wanted(p.view()); {
		select {
		case <-p.news:
		case <-tick.C: // poll for changes that send no notification, such as being admitted
		case <-over:
			check(fmt.Errorf("%s did not come to it in %s", p.dir, maxWait))
		}
	}
}

// awaitSame waits until all peers hold the same records.
func awaitSame(peers []*peer) {
	want := func() [32]byte { return peers[0].view().State.Frontier }
	for _, p := range peers[1:] {
		p.await(func(v view.View) bool { return v.State != nil && v.State.Frontier == want() })
	}
}

// group creates a co-op of n people whose nodes are all connected to each other.
func (b *bench) group(n int) []*peer {
	peers := []*peer{b.found()}
	for i := 1; i < n; i++ {
		p := joiner(b.home(), peers[0].invite(), fmt.Sprint("Bo ", i))
		p.online()
		p.await(func(v view.View) bool { return v.Joined && v.Me.ID != (record.ID{}) })
		for _, q := range peers[1:] {
			check(p.net.Connect(b.ctx, q.net.Addrs()[0]))
		}
		peers = append(peers, p)
	}
	awaitSame(peers)
	for _, p := range peers {
		p.await(func(v view.View) bool {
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

// decide has the first member propose an effect, and the members vote yes until it passes.
func (b *bench) decide(members []*peer, effect string) {
	id := members[0].does(decide.OpenProposal{Title: "Go on", Effects: []string{effect}})
	for _, p := range members {
		p.await(func(v view.View) bool { return v.State.Proposals.Proposals.Has(id) })
		if _, err := p.node.Do(b.ctx, decide.Vote{Proposal: id.String(), Option: "yes"}); err != nil {
			break // already passed
		}
	}
}

// seat makes all peers members and tellers.
func (b *bench) seat(peers []*peer) {
	tellers := "tellers:Ana"
	for i := range peers[1:] {
		name := fmt.Sprint("Bo ", i+1)
		b.decide(peers[:i+1], "members:"+name)
		peers[0].await(func(v view.View) bool {
			m, err := view.FindMember(v.State, name)
			return err == nil && m.Status == member.StatusMember
		})
		tellers += "," + name
	}
	b.decide(peers, tellers)
	for _, p := range peers {
		p.await(func(v view.View) bool { return len(v.State.Committed.People.Tellers) == len(peers) })
	}
}
