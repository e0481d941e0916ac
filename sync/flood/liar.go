// Package flood has what one person of a co-op can write to make the others work. Tests, the simulator and the bench
// try each of Floods; the program does not have this package.
package flood

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/record"
)

// Pen writes the chain of one device, whatever the rules say. A copy of it forks.
type Pen struct {
	Key  *record.Private
	Last *record.Record // nil: it wrote nothing yet
}

// Write signs the next record. The first one needs a parent.
func (p *Pen) Write(kind string, body []byte, parents ...*record.Record) *record.Record {
	h := record.Header{Seq: 1, Kind: kind}
	if p.Last != nil {
		h.Seq, h.Prev = p.Last.Seq+1, p.Last.ID
		parents = append(slices.Clip(parents), p.Last)
	}
	for _, on := range parents {
		h.Coop, h.Depth, h.Time = on.CoopID(), max(h.Depth, on.Depth+1), max(h.Time, on.Time)
		if on.ID != h.Prev {
			h.Parents = append(h.Parents, on.ID)
		}
	}
	h.Parents = record.SortIDs(h.Parents)
	p.Last = must(record.New(h, body, p.Key))
	return p.Last
}

// Key returns the key of a name, the same in every run.
func Key(name ...any) *record.Private {
	return record.NewPrivate(sha256.Sum256(fmt.Appendln(nil, name...)))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic("flood: " + err.Error())
	}
	return v
}

// Size is how much a flood has. It ends soon after the first of the two is reached.
type Size struct{ Records, Bytes int }

// liar is who writes a flood.
type liar struct {
	*coop.State
	pen   *Pen
	first *record.Record // that the device wrote
	root  *record.Private
	left  Size
	wrote []*record.Record
	keys  int
}

// Write returns a flood, parents first, by a device that has written something which the co-op holds.
func (f Flood) Write(c *coop.Coop, root, device *record.Private, size Size) []*record.Record {
	h := c.History()
	tip := h.TipsOf(device.Public())[0]
	l := &liar{State: c.State(), pen: &Pen{device, c.Record(tip)}, first: c.Record(h.Back(tip, h.At(tip).Seq-1)),
		root: root, left: size}
	f.write(l)
	return l.wrote
}

// more counts from 0 while there is more to write.
func (l *liar) more(yield func(int) bool) {
	for i := 0; l.left.Records > 0 && l.left.Bytes > 0 && yield(i); i++ {
	}
}

// half is more, for half of what is left.
func (l *liar) half(yield func(int) bool) {
	rest := Size{l.left.Records / 2, l.left.Bytes / 2}
	l.left = rest
	l.more(yield)
	l.left = rest
}

// by writes with a pen. A body that is not bytes is encoded.
func (l *liar) by(p *Pen, kind string, body any, parents ...*record.Record) *record.Record {
	b, encoded := body.([]byte)
	if !encoded && body != nil {
		b = record.Marshal(body)
	}
	r := p.Write(kind, b, parents...)
	l.wrote, l.left = append(l.wrote, r), Size{l.left.Records - 1, l.left.Bytes - len(r.Encode())}
	return r
}

func (l *liar) write(kind string, body any, parents ...*record.Record) *record.Record {
	return l.by(l.pen, kind, body, parents...)
}

// vouch names records, as many at a time as one can.
func (l *liar) vouch(p *Pen, rs []*record.Record) {
	for some := range slices.Chunk(rs, record.MaxParents) {
		l.by(p, coop.KindAck, nil, some...)
	}
}

func (l *liar) me() record.ID { return member.MemberID(l.People.Coop, l.root.Public()) }

// other returns somebody else, where there is one.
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

func (l *liar) deviceCard(device *record.Private) member.DeviceCard {
	return must(member.SignDeviceCard(member.DeviceTerms{Coop: l.People.Coop, Name: "tablet"}, l.root, device))
}

// tablet returns a further device.
func (l *liar) tablet() *Pen {
	p := &Pen{Key: l.key()}
	l.by(p, coop.KindAck, nil, l.write(member.KindDeviceAdd, l.deviceCard(p.Key)))
	return p
}

func (l *liar) invite(uses uint32) *record.Private {
	key := l.key()
	l.write(member.KindInvite, member.NewInvite(key.Public(), uses, 0, false))
	return key
}

// card returns the join card of somebody who does not exist, and their device.
func (l *liar) card(invite *record.Private) (member.Card, *Pen) {
	p := &Pen{Key: l.key()}
	terms := member.CardTerms{Coop: l.People.Coop, Name: fmt.Sprint("No. ", l.keys), DeviceName: "none",
		Agreement: l.People.Agreement}
	return must(member.NewCard(terms, invite, l.key(), p.Key)), p
}

// ghost admits somebody who does not exist, who writes one record.
func (l *liar) ghost(invite *record.Private, kind string, body any) *Pen {
	card, p := l.card(invite)
	l.by(p, kind, body, l.write(member.KindAdmit, member.Admit(card, l.pen.Key)))
	return p
}

// forks writes into one slot again and again. Another device vouches for all of it.
func (l *liar) forks(behind *record.Record, kind string, body func(i int) any) {
	tablet := l.tablet()
	var tips []*record.Record
	for i := range l.more {
		tips = append(tips, l.by(&Pen{l.pen.Key, behind}, kind, body(i), tablet.Last))
	}
	l.vouch(tablet, tips)
}
