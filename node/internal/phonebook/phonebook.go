// Package phonebook holds a phone's switch for syncing from home, and the addresses that only a phone keeps: the phone
// addresses of computers with an open port, and those on the poster that it scanned last. They are stored apart from
// the remembered peers, so they reach no backup, address list or invitation. See docs/protocol/phones.md.
package phonebook

import (
	"encoding/json"
	"slices"
	"sync"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/phoneaddr"
)

const (
	// MaxComputers is the number of phone addresses in a book, and in an [Answer].
	MaxComputers = 8

	// keepFor is how long an address is dialled after it was last named. By then it may be a stranger's.
	keepFor = 60 * 24 * time.Hour

	// refreshAfter keeps an address that is named again and again from causing a write each time.
	refreshAfter = 24 * time.Hour
)

// A Computer is a device with its phone address.
type Computer struct {
	Device record.Key `json:"device,omitzero"` // zero if the address came from a code
	Addr   string     `json:"addr"`
}

// An Answer is a computer's response to a phone that asks for open ports.
type Answer struct {
	Open []Computer   `json:"open,omitempty"`
	Off  []record.Key `json:"off,omitempty"` // devices that are known to have the switch off
}

// An entry is an address with the time at which it was last named, in Unix milliseconds.
type entry struct {
	Computer
	Named int64 `json:"named"`
}

func (e entry) age(now time.Time) time.Duration { return now.Sub(time.UnixMilli(e.Named)).Abs() }

// contents is the stored form of a book. Later versions of the program read its JSON.
type contents struct {
	On        bool    `json:"on"`
	Computers []entry `json:"computers,omitempty"` // the most recently named comes last; empty unless On
	Poster    []entry `json:"poster,omitempty"`
}

// A Book is safe for concurrent use.
type Book struct {
	save func([]byte) error

	mu       sync.Mutex
	contents contents
	saved    []byte
}

// Open returns the book that save was last given. If that is missing or damaged, the switch is off.
func Open(saved []byte, save func([]byte) error) *Book {
	b := &Book{save: save}
	if json.Unmarshal(saved, &b.contents) != nil {
		b.contents = contents{}
	}
	b.saved = b.encode()
	return b
}

func (b *Book) encode() []byte {
	encoded, _ := json.Marshal(b.contents) // plain data cannot fail
	return encoded
}

// change applies f and saves the result if it differs. The change also holds if that fails.
func (b *Book) change(f func(*contents)) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	f(&b.contents)
	encoded := b.encode()
	if slices.Equal(encoded, b.saved) {
		return nil
	}
	if err := b.save(encoded); err != nil {
		return err
	}
	b.saved = encoded
	return nil
}

// On reports whether the phone syncs from home.
func (b *Book) On() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.contents.On
}

// Switch turns syncing from home on or off. Turning it off forgets all phone addresses.
func (b *Book) Switch(on bool) error {
	return b.change(func(c *contents) {
		c.On = on
		if !on {
			c.Computers = nil
		}
	})
}

// Computers returns the computers whose phone address may be dialled.
func (b *Book) Computers() (all []Computer) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range b.contents.Computers {
		all = append(all, e.Computer)
	}
	return all
}

// Addrs returns all addresses to dial.
func (b *Book) Addrs() (addrs []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range slices.Concat(b.contents.Poster, b.contents.Computers) {
		addrs = append(addrs, e.Addr)
	}
	return addrs
}

// AddCode takes the phone address in a code, if there is one and the switch is on.
func (b *Book) AddCode(code member.Invite, now time.Time) error {
	return b.change(func(c *contents) { c.add(Computer{Addr: phoneaddr.In(code)}, now) })
}

// SetPoster replaces the ordinary addresses that came from a code, and at which nobody has answered yet.
func (b *Book) SetPoster(addrs []string, now time.Time) error {
	return b.change(func(c *contents) {
		c.Poster = nil
		for _, addr := range phoneaddr.Without(addrs) {
			c.Poster = append(c.Poster, entry{Computer{Addr: addr}, now.UnixMilli()})
		}
	})
}

// Learn applies a computer's answer. Addresses that it does not mention stay, because their computers may be off only
// for now.
func (b *Book) Learn(a Answer, authorized func(record.Key) bool, now time.Time) error {
	return b.change(func(c *contents) {
		c.Computers = slices.DeleteFunc(c.Computers, func(e entry) bool { return slices.Contains(a.Off, e.Device) })
		for _, computer := range slices.Backward(a.Open[:min(len(a.Open), MaxComputers)]) {
			if authorized(computer.Device) {
				c.add(computer, now)
			}
		}
	})
}

// Tidy forgets old addresses, and those of removed devices. The map met has the device of each connected peer ID, which
// tells whose an address from a code is.
func (b *Book) Tidy(met map[string]record.Key, isOut func(record.Key) bool, now time.Time) error {
	return b.change(func(c *contents) {
		for i, e := range c.Computers {
			if device, ok := met[phoneaddr.PeerID(e.Addr)]; ok {
				c.Computers[i].Device = device
			}
		}
		c.Computers = slices.DeleteFunc(c.Computers, func(e entry) bool {
			return e.age(now) > keepFor || (e.Device != record.Key{} && isOut(e.Device))
		})
		c.Poster = slices.DeleteFunc(c.Poster, func(e entry) bool { return e.age(now) > keepFor })
	})
}

// add gives a computer a new address, and drops the oldest one if the book is full.
func (c *contents) add(computer Computer, now time.Time) {
	if !c.On || !phoneaddr.Valid(computer.Addr) {
		return
	}
	isFresh := func(e entry) bool { return e.Computer == computer && e.age(now) < refreshAfter }
	if slices.ContainsFunc(c.Computers, isFresh) {
		return
	}
	others := slices.DeleteFunc(c.Computers, func(e entry) bool {
		sameDevice := e.Device == computer.Device && e.Device != record.Key{}
		return sameDevice || phoneaddr.PeerID(e.Addr) == phoneaddr.PeerID(computer.Addr)
	})
	c.Computers = append(others[max(0, len(others)+1-MaxComputers):], entry{computer, now.UnixMilli()})
}
