package sample

import (
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/node/command"
	"coop/node/seal"
	"coop/node/service"
	"coop/node/view"
)

// A person is someone with a device.
type person struct {
	name    string
	device  *record.Private
	keyring *seal.Keyring
}

func newKey() *record.Private {
	var seed [32]byte
	rand.Read(seed[:]) // never fails
	return record.NewPrivate(seed)
}

// addPerson adds someone whose device has no recovery phrase stored.
func (c *Coop) addPerson(name string, device *record.Private) {
	noRoot := func() *record.Private { return nil }
	c.people = append(c.people, &person{name, device, seal.NewKeyring(c.state, device, noRoot, c.random)})
}

// view returns what a person's node would show.
func (c *Coop) view(name string) (*view.View, *person) {
	for _, p := range c.people {
		if p.name != name {
			continue
		}
		v := &view.View{
			Subjects: service.Subjects, Coop: c.state, State: c.state.State(), Device: p.device.Public(),
			Now: c.now, Load: c.load,
			Keyring: p.keyring, Cache: &view.Cache{},
			Local: view.Local{
				Joined: true, Known: true, Synced: c.now,
				HasPhoto:      func(record.ID) bool { return true },
				HasAttachment: func(attachment.File) bool { return true },
			},
		}
		v.Me, _ = v.State.People.Author(v.Device)
		return v, p
	}
	panic("sample: nobody is called " + name)
}

// do executes a command as a person, and has the teller confirm it. It returns the ID of the command's last record.
func (c *Coop) do(name string, cmd command.Command) string {
	if c.err != nil {
		return ""
	}
	c.now = c.now.Add(c.pace)
	v, p := c.view(name)
	held := func(record.ID) int64 { return c.now.UnixMilli() }
	records, err := (&command.Author{View: v, Effects: service.AllEffects, Key: p.device, Held: held}).Permitted(cmd)
	if err != nil {
		c.err = fmt.Errorf("%T by %s on %s: %w", cmd, name, c.now.Format(time.DateOnly), err)
	}
	var id record.ID
	for _, s := range records {
		if s.Naming != nil {
			s.Body = s.Naming(id)
		}
		id = c.sign(p, s.Kind, s.Body)
	}
	c.confirm()
	return id.String()
}

// sign adds a record that descends from all others.
func (c *Coop) sign(p *person, kind string, body []byte) record.ID {
	if c.err != nil {
		return record.ID{}
	}
	h := c.state.History()
	latest := h.At(history.Ref(h.Len() - 1))
	header := record.Header{Coop: h.Coop(), Seq: 1, Depth: latest.Depth + 1, Kind: kind, Time: c.now.UnixMilli()}
	if tips := h.TipsOf(p.device.Public()); len(tips) > 0 {
		own := h.At(tips[0])
		header.Seq = own.Seq + 1
		header.Prev = own.ID
	}
	if header.Prev != latest.ID {
		header.Parents = []record.ID{latest.ID}
	}
	r, err := record.New(header, body, p.device)
	if err == nil {
		err = c.add(r)
	}
	if err != nil {
		c.err = err
		return record.ID{}
	}
	return r.ID
}

func (c *Coop) add(r *record.Record) error {
	c.Records = append(c.Records, r)
	_, _, err := c.state.Add(r)
	return err
}

// confirm writes the teller's acknowledgements until no act is pending.
func (c *Coop) confirm() {
	teller := c.people[0]
	for c.err == nil && c.state.Provisional() > 0 {
		if _, due := c.state.Log().Due(teller.device.Public()); !due {
			return
		}
		c.sign(teller, coop.KindAck, c.state.AckBody())
	}
}

// closeDue writes the automatic records about the deadlines and periods that have passed. They are those of the teller,
// and of a second member as the witness that a sole teller needs.
func (c *Coop) closeDue() { c.writeDue(2) }

// writeDue writes the automatic records of the first n people.
func (c *Coop) writeDue(n int) {
	for _, p := range c.people[:min(n, len(c.people))] {
		due, _ := c.state.DueWithKey(p.device, c.now)
		for _, r := range due {
			c.sign(p, r.Kind, r.Body)
		}
		c.confirm()
	}
}

// acknowledgeAll has every device confirm that it has synced today. A node would otherwise do so when it starts.
func (c *Coop) acknowledgeAll() {
	for _, p := range slices.Backward(c.people) {
		device := p.device.Public()
		if c.err != nil || !c.state.Stands(device) {
			continue
		}
		body := c.state.AckBody()
		if checkpoint, due := c.state.CheckpointDue(device); due {
			body = checkpoint.Body
		}
		c.sign(p, coop.KindAck, body)
	}
}
