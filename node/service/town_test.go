package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/sync/replica"
)

const oneDay = 24 * time.Hour

// town is an in-memory co-op whose computers all hold the same records. It checks and
// signs commands as a node does, without a disk or a network.
type town struct {
	t     *testing.T
	coop  *coop.Coop
	held  []*record.Record
	now   time.Time
	still bool // no teller receives anything, so nothing is committed
	all   []*person
	keys  byte
}

// person is a member at one of their computers.
type person struct {
	*town
	name         string
	key          *record.Private
	root         *record.Private
	words        string // recovery phrase, or empty if it is not on this computer
	alone        bool   // no peer is reachable
	joinRequests []view.PendingJoin
	clockDoubt   *reason.Reason // why this computer's clock is suspect
}

// found returns a co-op on the latest rules that uses hours and euros. Its founder Ana is the only teller.
func found(t *testing.T) (w *town, ana *person) {
	t.Helper()
	return foundWith(t, "hour", "euro")
}

// foundWith is like found for a co-op with the given units, each with two decimals.
func foundWith(t *testing.T, codes ...string) (w *town, ana *person) {
	t.Helper()
	var units []member.Unit
	for _, code := range codes {
		units = append(units, member.Unit{Code: code, Scale: 2})
	}
	w = &town{t: t, now: time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)}
	w.coop = coop.New(func(ref history.Ref) *record.Record { return w.held[ref] })
	ana = w.person("Ana")
	f := member.Founding{
		Name: "Willow Street", Units: units,
		Founders: []member.Founder{{Name: "Ana", Root: ana.root.Public(), Device: ana.key.Public(), DeviceName: "laptop"}},
	}
	body, err := member.NewFounding(f, []member.FounderSig{f.Sign(ana.root, ana.key)})
	if err != nil {
		t.Fatal(err)
	}
	w.add(record.Header{Seq: 1, Depth: 1, Kind: member.KindFound, Time: w.now.UnixMilli()}, body, ana.key)
	ana.decides(fmt.Sprintf("rules:%d", member.Rules))
	return w, ana
}

// willow returns Ana and the other named people, all members of one co-op.
func willow(t *testing.T, others ...string) (ana *person, rest []*person) {
	t.Helper()
	w, ana := found(t)
	for _, name := range others {
		rest = append(rest, w.join(ana, name))
	}
	ana.decides(fmt.Sprintf("members:%s", strings.Join(others, ",")))
	return ana, rest
}

// newKey returns the next key of a deterministic sequence.
func (w *town) newKey() *record.Private {
	w.keys++
	return record.NewPrivate([32]byte{w.keys})
}

func (w *town) person(name string) *person {
	phrase := keys.NewPhrase()
	p := &person{town: w, name: name, key: w.newKey(), root: phrase.Root(), words: phrase.String()}
	w.all = append(w.all, p)
	return p
}

// join has a sponsor admit a new guest.
func (w *town) join(sponsor *person, name string) *person {
	w.t.Helper()
	p, request := w.newcomer(sponsor, name)
	sponsor.sign(member.KindAdmit, member.Admit(request, sponsor.key))
	w.commitAll()
	return p
}

// newcomer returns an invited person and their join request.
func (w *town) newcomer(sponsor *person, name string) (*person, member.JoinRequest) {
	w.t.Helper()
	p, invite := w.person(name), w.newKey()
	sponsor.sign(member.KindInvite, member.NewInvite(invite.Public(), 1, 0, false))
	terms := member.JoinRequestTerms{Coop: w.coop.History().Coop(), Name: name, DeviceName: "laptop"}
	request, err := member.NewJoinRequest(terms, invite, p.root, p.key)
	if err != nil {
		w.t.Fatal(err)
	}
	return p, request
}

// receiveJoinRequest delivers a join request to p's computer.
func (p *person) receiveJoinRequest(c member.JoinRequest) {
	words := func() string { return view.WordsOf(c.Encode()) }
	p.joinRequests = append(p.joinRequests, view.PendingJoin{Request: c, Bytes: c.Encode(), Seen: p.now, Words: words})
}

// addDevice returns another computer of p, without the recovery phrase.
func (p *person) addDevice(name string) *person {
	p.t.Helper()
	o := &person{town: p.town, name: p.name, key: p.newKey(), root: p.root}
	grant, err := member.SignDeviceGrant(member.DeviceTerms{Coop: p.coop.History().Coop(), Name: name}, p.root, o.key)
	if err != nil {
		p.t.Fatal(err)
	}
	p.all = append(p.all, o)
	p.sign(member.KindDeviceAdd, grant.Encode())
	p.commitAll()
	return o
}

func (w *town) add(h record.Header, body []byte, key *record.Private) record.ID {
	w.t.Helper()
	r, err := record.New(h, body, key)
	if err != nil {
		w.t.Fatal(err)
	}
	w.held = append(w.held, r)
	if _, _, err := w.coop.Add(r); err != nil {
		w.t.Fatal(err)
	}
	return r.ID
}

// sign appends a record that depends on all others, without checking it.
func (p *person) sign(kind string, body []byte) record.ID {
	p.t.Helper()
	return p.add(p.header(kind), body, p.key)
}

func (p *person) header(kind string) record.Header {
	h := p.coop.History()
	head := record.Header{Coop: h.Coop(), Seq: 1, Kind: kind, Time: p.now.UnixMilli()}
	prev := history.None
	if tips := h.TipsOf(p.key.Public()); len(tips) > 0 {
		prev = tips[0]
		head.Seq, head.Prev, head.Depth = h.At(prev).Seq+1, h.ID(prev), h.At(prev).Depth
	}
	for _, ref := range h.Heads() {
		if ref != prev {
			head.Parents, head.Depth = append(head.Parents, h.ID(ref)), max(head.Depth, h.At(ref).Depth)
		}
	}
	head.Parents = record.SortIDs(head.Parents)
	head.Depth++
	return head
}

// commitAll has the tellers acknowledge records until all are committed.
func (w *town) commitAll() {
	for waits := true; waits && !w.still; {
		waits = false
		for _, p := range w.all {
			if w.coop.Provisional() == 0 {
				return
			}
			if _, due := w.coop.Log().Due(p.key.Public()); due {
				p.sign(coop.KindAck, nil)
				waits = true
			}
		}
	}
}

// view returns the read view of p's node.
func (p *person) view() *view.View {
	v := &view.View{
		Subjects: service.Subjects, Load: func(ref history.Ref) *record.Record { return p.held[ref] },
		Coop: p.coop, State: p.coop.State(), Device: p.key.Public(), Now: p.now, Since: p.now.Add(-time.Hour), Joins: p.joinRequests,
		Local: view.Local{Joined: true, Known: true, Words: p.words != "", Clock: p.clockDoubt, ClockBlocked: p.clockDoubt != nil},
	}
	v.Me, _ = v.State.People.Author(v.Device)
	for _, o := range p.all {
		if o != p && !p.alone {
			v.Peers = append(v.Peers, replica.Peer{Device: o.key.Public(), Live: true})
		}
	}
	return v
}

// state returns the state that all computers share.
func (w *town) state() *coop.State { return w.coop.State() }

func (p *person) id() record.ID { return p.view().Me.ID }

// author returns the Author for p's computer.
func (p *person) author() *command.Author {
	h := p.coop.History()
	held := func(id record.ID) int64 {
		ref, _ := h.Find(id)
		return h.At(ref).Time
	}
	return &command.Author{View: p.view(), Effects: service.AllEffects, Key: p.key, Words: p.words, Held: held}
}

// tryRun signs the statements of a command, or returns why it is refused.
func (p *person) tryRun(cmd command.Command) (ids []record.ID, err error) {
	p.t.Helper()
	records, err := p.author().Permitted(cmd)
	if err != nil {
		return nil, err
	}
	for _, s := range records {
		if s.Naming != nil {
			s.Body = s.Naming(ids[len(ids)-1])
		}
		ids = append(ids, p.sign(s.Kind, s.Body))
	}
	for _, id := range ids {
		if problem, is := p.state().Problem(id); is {
			p.t.Errorf("%s's %T was permitted, and has no effect: %v", p.name, cmd, problem.Reason)
		}
	}
	p.commitAll()
	return ids, nil
}

// mustRun runs a command that must succeed, and returns the id of its last record.
func (p *person) mustRun(cmd command.Command) record.ID {
	p.t.Helper()
	ids, err := p.tryRun(cmd)
	if err != nil || len(ids) == 0 {
		p.t.Fatalf("%s's %#v: %d records, %v", p.name, cmd, len(ids), err)
	}
	return ids[len(ids)-1]
}

// refused checks that a command is refused with the code, that the error's log form
// contains each of says, and that nothing was signed.
func (p *person) refused(cmd command.Command, code string, says ...string) {
	p.t.Helper()
	before := len(p.held)
	_, err := p.tryRun(cmd)
	if !reason.Is(err, code) {
		p.t.Errorf("%s's %#v: got %v, want %s", p.name, cmd, err, code)
		return
	}
	for _, word := range says {
		if !strings.Contains(err.Error(), word) {
			p.t.Errorf("%s's %#v: got %v, want it to say %q", p.name, cmd, err, word)
		}
	}
	if n := len(p.held) - before; n > 0 {
		p.t.Errorf("%s's %#v was refused, and %d records were written", p.name, cmd, n)
	}
}

// decides has p propose the effects and all others vote yes.
func (p *person) decides(effects ...string) record.ID {
	p.t.Helper()
	id := p.mustRun(decide.OpenProposal{Title: "Let us", Effects: effects})
	for _, o := range p.all {
		if p, _ := p.state().Proposals.Proposals.Get(id); p.Status == "open" && slices.Contains(p.Voters, o.id()) {
			o.mustRun(decide.Vote{Proposal: id.String(), Option: "yes"})
		}
	}
	return id
}
