// Package flood generates denial-of-service workloads: records that one member of a co-op can sign to make the other
// nodes do a lot of work. Tests, the simulator and the benchmark use it to check that this work stays bounded. It is
// not linked into the program.
//
// [Floods] lists the workloads and [Flood.Write] generates one. A [Village] is a ready-made co-op to apply it to. All
// keys are derived from names, and any unexpected error panics.
package flood

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Pen signs the chain of one device without checking any rule. Writing with a copy of a Pen equivocates.
type Pen struct {
	Key  *record.Private
	Last *record.Record // the last record written, or nil
}

// Write signs and returns the next record of the chain. The first record needs at least one parent.
func (p *Pen) Write(kind string, body []byte, parents ...*record.Record) *record.Record {
	h := record.Header{Seq: 1, Kind: kind}
	if p.Last != nil {
		h.Seq, h.Prev = p.Last.Seq+1, p.Last.ID
		parents = append(slices.Clip(parents), p.Last)
	}
	for _, on := range parents {
		h.Coop = on.CoopID()
		h.Depth = max(h.Depth, on.Depth+1)
		h.Time = max(h.Time, on.Time)
		if on.ID != h.Prev {
			h.Parents = append(h.Parents, on.ID)
		}
	}
	h.Parents = record.SortIDs(h.Parents)
	p.Last = must(record.New(h, body, p.Key))
	return p.Last
}

// Key derives a private key from a name. The same name always gives the same key.
func Key(name ...any) *record.Private {
	return record.NewPrivate(sha256.Sum256(fmt.Appendln(nil, name...)))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic("flood: " + err.Error())
	}
	return v
}

// Size is the budget of a flood. The flood ends soon after it reaches either limit.
type Size struct{ Records, Bytes int }

// liar is the Byzantine member who writes a flood.
type liar struct {
	*coop.State
	coop  *coop.Coop
	pen   *Pen
	first *record.Record // the device's first record
	root  *record.Private
	left  Size
	wrote []*record.Record
	keys  int
}

// Write generates the flood and returns its records, parents first. c must hold at least one record of device.
func (f Flood) Write(c *coop.Coop, root, device *record.Private, size Size) []*record.Record {
	h := c.History()
	tip := h.TipsOf(device.Public())[0]
	l := &liar{State: c.State(), pen: &Pen{device, c.Record(tip)}, first: c.Record(h.Back(tip, h.At(tip).Seq-1)),
		root: root, left: size, coop: c}
	f.write(l)
	return l.wrote
}

// more yields 0, 1, 2, … until the budget is used up.
func (l *liar) more(yield func(int) bool) {
	for i := 0; l.left.Records > 0 && l.left.Bytes > 0 && yield(i); i++ {
	}
}

// half is like more, but uses only half of the remaining budget.
func (l *liar) half(yield func(int) bool) {
	rest := Size{l.left.Records / 2, l.left.Bytes / 2}
	l.left = rest
	l.more(yield)
	l.left = rest
}

// writeWith signs a record with p and charges it to the budget. It encodes body unless that is already a []byte.
func (l *liar) writeWith(p *Pen, kind string, body any, parents ...*record.Record) *record.Record {
	b, encoded := body.([]byte)
	if !encoded && body != nil {
		b = record.Marshal(body)
	}
	r := p.Write(kind, b, parents...)
	l.wrote, l.left = append(l.wrote, r), Size{l.left.Records - 1, l.left.Bytes - len(r.Encode())}
	return r
}

func (l *liar) write(kind string, body any, parents ...*record.Record) *record.Record {
	return l.writeWith(l.pen, kind, body, parents...)
}

// vouch acknowledges rs with as few records as the limit on parents allows.
func (l *liar) vouch(p *Pen, rs []*record.Record) {
	for some := range slices.Chunk(rs, record.MaxParents) {
		l.writeWith(p, coop.KindAck, nil, some...)
	}
}

func (l *liar) me() record.ID { return member.MemberID(l.People.Coop, l.root.Public()) }

// other returns the ID of another member, if there is one.
func (l *liar) other() (id record.ID) {
	for id = range l.People.Members.All() {
		if id != l.me() {
			break
		}
	}
	return id
}

func (l *liar) key() *record.Private {
	l.keys++
	return Key(l.root.Public(), l.Records, l.keys)
}

func (l *liar) deviceGrant(device *record.Private) member.DeviceGrant {
	return must(member.SignDeviceGrant(member.DeviceTerms{Coop: l.People.Coop, Name: "tablet"}, l.root, device))
}

// addDevice adds another device of the liar and returns its pen.
func (l *liar) addDevice() *Pen {
	p := &Pen{Key: l.key()}
	l.writeWith(p, coop.KindAck, nil, l.write(member.KindDeviceAdd, l.deviceGrant(p.Key)))
	return p
}

func (l *liar) invite(uses uint32) *record.Private {
	key := l.key()
	l.write(member.KindInvite, member.NewInvite(key.Public(), uses, 0, false))
	return key
}

// joinRequest returns the join request of a fake person, and the pen of that person's device.
func (l *liar) joinRequest(invite *record.Private) (member.JoinRequest, *Pen) {
	p := &Pen{Key: l.key()}
	terms := member.JoinRequestTerms{Coop: l.People.Coop, Name: fmt.Sprint("No. ", l.keys), DeviceName: "none",
		Agreement: l.People.Agreement}
	return must(member.NewJoinRequest(terms, invite, l.key(), p.Key)), p
}

// addFakePerson admits a fake person, who then writes one record.
func (l *liar) addFakePerson(invite *record.Private, kind string, body any) *Pen {
	request, p := l.joinRequest(invite)
	l.writeWith(p, kind, body, l.write(member.KindAdmit, member.Admit(request, l.pen.Key)))
	return p
}

// forks signs many records with the same sequence number. A second device acknowledges all of them.
func (l *liar) forks(behind *record.Record, kind string, body func(i int) any) {
	tablet := l.addDevice()
	var tips []*record.Record
	for i := range l.more {
		tips = append(tips, l.writeWith(&Pen{l.pen.Key, behind}, kind, body(i), tablet.Last))
	}
	l.vouch(tablet, tips)
}
