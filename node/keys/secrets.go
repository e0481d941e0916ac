package keys

import (
	"encoding/hex"
	"errors"
	"slices"

	"coop/crdt/record"
)

// Secret is 32 bytes that only this computer knows, or only the co-op. Printing
// it does not show it.
type Secret [32]byte

func (s Secret) String() string { return "(secret)" }

// MarshalText writes 64 hexadecimal digits.
func (s Secret) MarshalText() ([]byte, error) { return []byte(hex.EncodeToString(s[:])), nil }

// UnmarshalText reads what MarshalText wrote.
func (s *Secret) UnmarshalText(text []byte) error {
	b, err := hex.DecodeString(string(text))
	if err != nil || len(b) != len(s) {
		return errors.New("a secret is not 64 hexadecimal digits")
	}
	*s = Secret(b)
	return nil
}

// Secrets is what a home keeps to itself.
type Secrets struct {
	Coop          record.ID      `json:"coop"`
	Device        Secret         `json:"device"`    // secret bytes of the device's key
	Transport     Secret         `json:"transport"` // of the transport key
	Network       Secret         `json:"network"`   // the co-op's network secret
	Words         string         `json:"words"`     // of the root key; "": not on this computer
	Invite        string         `json:"invite"`    // the code this home was made with; "": it needs none
	Card          []byte         `json:"card"`      // the join card that goes with it
	DeviceInvites []DeviceInvite `json:"device_invites"`
	Port          int            `json:"port"`            // chosen once, so that firewalls can be told
	Relay         bool           `json:"relay,omitempty"` // its person has made the node one
	Kept          Kept           `json:"kept"`
}

// String keeps the words out of logs.
func (Secrets) String() string { return "(secrets)" }

// Kept is what a node must still know should its store be lost, or put back from
// a backup: it is no secret, but is kept like one.
type Kept struct {
	Joined  bool        `json:"joined"`  // the node is in its co-op
	Back    bool        `json:"back"`    // its person was in it, is gone, and asks to come back
	Anchors []record.ID `json:"anchors"` // of the minutes, as they were last known
	Copied  bool        `json:"copied"`  // another copy of this home has signed
	Reseat  []byte      `json:"reseat"`  // the terms of the re-seating this node signed, encoded; nil: none
	// the two records, encoded, that prove that this device forked; nil: there is no such proof
	Fork [][]byte `json:"fork"`
}

// DeviceInvite is a code this node made for another computer of its person.
type DeviceInvite struct {
	Key     record.Key `json:"key"`
	Expires int64      `json:"expires"` // unix milliseconds
}

// Secrets returns what the home keeps. Its slices must not be changed.
func (h *Home) Secrets() Secrets {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.secrets
}

// Device returns the device's key, nil in an empty home.
func (h *Home) Device() *record.Private {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.device
}

// ForgetWords takes the root key off this computer. Of who says what stands on paper, the words that Phrase.Asked names
// must be right; "" asks for none.
func (h *Home) ForgetWords(paper string) error {
	if words := h.Secrets().Words; paper != "" && words != "" {
		p, err := ParsePhrase(words)
		if err == nil {
			err = p.stands(paper)
		}
		if err != nil {
			return err
		}
	}
	return h.change(func(s *Secrets) { s.Words = "" })
}

// TakeCode gives the home of a newcomer another code and the card that goes with
// it. Its keys stay.
func (h *Home) TakeCode(invite string, network Secret, card []byte) error {
	return h.change(func(s *Secrets) { s.Invite, s.Network, s.Card = invite, network, card })
}

// DropCode forgets the code that this home was made with, of a node that is in and found
// somebody: who made it may be put out later, and would be called for ever.
func (h *Home) DropCode() error {
	if h.Secrets().Invite == "" {
		return nil
	}
	return h.change(func(s *Secrets) { s.Invite = "" })
}

// SetPort remembers the port this node listens on.
func (h *Home) SetPort(port int) error { return h.change(func(s *Secrets) { s.Port = port }) }

// SetRelay keeps whether the node is a relay at each start.
func (h *Home) SetRelay(on bool) error { return h.change(func(s *Secrets) { s.Relay = on }) }

// Keep changes what the home keeps for the node.
func (h *Home) Keep(change func(*Kept)) error {
	return h.change(func(s *Secrets) { change(&s.Kept) })
}

// DeviceInvites returns the codes for further computers that were not used.
func (h *Home) DeviceInvites() []DeviceInvite { return h.Secrets().DeviceInvites }

// AddDeviceInvite remembers a code for a further computer.
func (h *Home) AddDeviceInvite(i DeviceInvite) error {
	if slices.ContainsFunc(h.DeviceInvites(), func(has DeviceInvite) bool { return has.Key == i.Key }) {
		return nil
	}
	return h.change(func(s *Secrets) { s.DeviceInvites = append(slices.Clone(s.DeviceInvites), i) })
}

// DropDeviceInvite strikes off a code that was used.
func (h *Home) DropDeviceInvite(key record.Key) error {
	return h.change(func(s *Secrets) {
		used := func(i DeviceInvite) bool { return i.Key == key }
		s.DeviceInvites = slices.DeleteFunc(slices.Clone(s.DeviceInvites), used)
	})
}
