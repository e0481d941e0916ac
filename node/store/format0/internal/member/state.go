// Package member holds the frozen format-0 rules for founding, membership, devices and bylaws.
// Its error texts are those of release 3a2c32c, because they are part of the results.
package member

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/table"
)

const (
	MaxNameLen = 64
	MaxDevices = 64
	MaxTellers = 10
	MinRemain  = 3
)

type Status uint8

const (
	StatusAssociate Status = iota + 1
	StatusMember
	StatusResting
	StatusLeft
	StatusExpelled
)

func (s Status) String() string {
	return [...]string{"nobody", "associate", "member", "resting", "left", "expelled"}[s]
}

const (
	Sponsor   = "sponsor"
	Treasurer = "treasurer"
	Moderator = "moderator"
)

func Offices() []string { return []string{Moderator, Sponsor, Treasurer} }

type Member struct {
	_           struct{} `cbor:",toarray"`
	ID          record.ID
	Name        string
	Status      Status
	Offices     []string
	Root        record.Key
	Devices     []record.Key
	SponsoredBy record.ID
	Admitted    record.ID
}

func (m Member) Holds(office string) bool { return slices.Contains(m.Offices, office) }

func (m Member) Gone() bool { return m.Status == StatusLeft || m.Status == StatusExpelled }

func (m Member) full() bool { return m.Status == StatusMember || m.Status == StatusResting }

type Device struct {
	_       struct{} `cbor:",toarray"`
	Key     record.Key
	Member  record.ID
	Name    string
	Revoked bool
	Forked  bool
	Second  record.ID
	LastSeq uint64
}

func (d Device) out() bool { return d.Revoked || d.Forked }

type Invitation struct {
	_       struct{} `cbor:",toarray"`
	Key     record.Key
	By      record.ID
	Uses    uint32
	Used    uint32
	Expires int64
	Revoked bool
}

type Waiting struct {
	_      struct{} `cbor:",toarray"`
	Card   Card
	By     record.ID
	Record record.ID
}

// State is the membership at one position in the order.
type State struct {
	Coop      record.ID
	Name      string
	Agreement [32]byte
	Units     []Unit
	Bylaws    Bylaws
	Succeeds  Succession
	Members   table.Table[record.ID, Member]
	Devices   table.Table[record.Key, Device]
	Strangers table.Table[record.Key, Device]
	Invites   table.Table[record.Key, Invitation]
	Waiting   table.Table[record.ID, Waiting]
	Awaited   table.Table[record.ID, Awaited]
	Persons   table.Table[record.ID, record.ID]
	Tellers   []record.Key
	Seating   uint64
	Removals  uint64

	Lenient bool
}

func MemberID(coop record.ID, root record.Key) record.ID {
	return record.DomainMember.Hash(coop[:], root[:])
}

func (s *State) Clone() *State {
	c := *s
	c.Members, c.Devices, c.Strangers = table.Clone(s.Members), table.Clone(s.Devices), table.Clone(s.Strangers)
	c.Invites, c.Waiting, c.Awaited, c.Persons = table.Clone(s.Invites), table.Clone(s.Waiting), table.Clone(s.Awaited),
		table.Clone(s.Persons)
	return &c
}

func (s *State) Person(owner record.ID) (Member, bool) {
	id, ok := s.Persons.Get(owner)
	if !ok {
		return Member{}, false
	}
	return s.Members.Get(id)
}

func (s *State) Unit(code string) (Unit, bool) {
	i := slices.IndexFunc(s.Units, func(u Unit) bool { return u.Code == code })
	if i < 0 {
		return Unit{}, false
	}
	return s.Units[i], true
}

func (s *State) CreditLimit(unit string) int64 { return s.perUnit(CreditLimit, unit) }

func (s *State) perUnit(clause, unit string) int64 {
	u, ok := s.Unit(unit)
	if !ok {
		return 0
	}
	return s.Bylaws.Number(clause+"/"+unit) * u.Minor()
}

// Author returns the person for whom a device may act, or why it may not.
func (s *State) Author(device record.Key) (Member, error) {
	d, ok := s.Devices.Get(device)
	if !ok {
		return Member{}, fmt.Errorf("nobody of the co-op has a device %s: it must be admitted first", device.Short())
	}
	m, err := s.present(d.Member)
	switch {
	case err != nil:
		return Member{}, err
	case d.Revoked:
		return Member{}, fmt.Errorf("%s's device %s was revoked: go on with another device", m.Name, d.label())
	case d.Forked:
		return Member{}, s.Forked(d)
	}
	return m, nil
}

func (s *State) AuthorOf(r *record.Record) (Member, error) {
	if r.Kind != KindDeviceAdd || s.Devices.Has(r.Device) {
		return s.Author(r.Device)
	}
	card, err := ParseDeviceCard(r.Body)
	if err != nil {
		return Member{}, err
	}
	if card.Device != r.Device {
		return s.Author(r.Device)
	}
	return s.rootOwner(card.Root)
}

func (s *State) rootOwner(root record.Key) (Member, error) {
	m, ok := s.Person(MemberID(s.Coop, root))
	switch {
	case !ok:
		return Member{}, fmt.Errorf("nobody of the co-op has the root key %s that signed the device card", root.Short())
	case m.Root != root && !s.Lenient:
		return Member{}, fmt.Errorf("%s has a new root key since the recovery: sign the device card with that "+
			"one", m.Name)
	}
	return s.present(m.ID)
}

func (s *State) present(id record.ID) (Member, error) {
	m, ok := s.Members.Get(id)
	switch {
	case !ok:
		return Member{}, fmt.Errorf("nobody of the co-op has the id %s", id.Short())
	case m.Status == StatusLeft:
		return Member{}, fmt.Errorf("%s has left the co-op: to come back, ask for a new invite", m.Name)
	case m.Status == StatusExpelled:
		return Member{}, fmt.Errorf("%s was expelled from the co-op", m.Name)
	}
	return m, nil
}

func (d Device) label() string {
	if d.Name == "" {
		return d.Key.Short()
	}
	return fmt.Sprintf("%q", d.Name)
}

func (s *State) Forked(d Device) error {
	owner, ok := s.Members.Get(d.Member)
	if !ok {
		owner.Name = "a stranger"
	}
	return fmt.Errorf("%s's device %s signed two records in one slot, so nobody can tell which to believe: go on "+
		"with another device", owner.Name, d.label())
}

// Advance counts a record's sequence number. It fails for a device that used one twice.
func (s *State) Advance(id record.ID, device record.Key, seq uint64) error {
	t := s.Devices
	d, ok := t.Get(device)
	if !ok {
		t = s.Strangers
		d, _ = t.Get(device)
		d.Key = device
	}
	if !d.Forked && seq == d.LastSeq+1 {
		d.LastSeq = seq
		t.Put(device, d)
		return nil
	}
	if !d.Forked && !s.Lenient {
		d.Forked, d.Second = true, id
		t.Put(device, d)
		s.Removals++
	}
	return s.Forked(d)
}

func (s *State) IsTeller(id record.ID) bool {
	return slices.ContainsFunc(s.Tellers, func(k record.Key) bool {
		d, _ := s.Devices.Get(k)
		return d.Member == id
	})
}

func (s *State) Voters() []record.ID {
	var ids []record.ID
	for id, m := range s.Members.All() {
		if m.Status == StatusMember {
			ids = append(ids, id)
		}
	}
	return ids
}

// Roll returns the hash of an electorate.
func Roll(ids []record.ID) [32]byte {
	var all []byte
	for _, id := range ids {
		all = append(all, id[:]...)
	}
	return record.DomainRoll.Hash(all)
}

func New() *State {
	return &State{
		Members: table.New[record.ID, Member](), Devices: table.New[record.Key, Device](),
		Strangers: table.New[record.Key, Device](), Invites: table.New[record.Key, Invitation](),
		Waiting: table.New[record.ID, Waiting](), Awaited: table.New[record.ID, Awaited](),
		Persons: table.New[record.ID, record.ID](),
	}
}

func checkName(what, name string) error {
	if name == "" || strings.TrimSpace(name) != name || strings.ContainsAny(name, "\n\t") {
		return fmt.Errorf("%s %q is empty, begins or ends with a space, or is more than one line", what, name)
	}
	return checkText(what, name, MaxNameLen)
}

func checkPerson(what, name string) error {
	if strings.ContainsAny(name, ",/:") {
		return fmt.Errorf("%s %q has a comma, a slash or a colon, which commands need between names", what, name)
	}
	if strings.EqualFold(name, Treasury) {
		return fmt.Errorf("%s cannot be %q: so the account of the co-op itself is called", what, name)
	}
	return checkName(what, name)
}

const Treasury = "treasury"

func checkKeys(keys ...record.Key) error {
	for i, k := range keys {
		if err := k.Check(); err != nil {
			return err
		}
		if slices.Contains(keys[:i], k) {
			return fmt.Errorf("key %s is there twice", k.Short())
		}
	}
	return nil
}

func parse[T interface{ check() error }](what string, b []byte) (T, error) {
	var v, none T
	err := record.Unmarshal(b, &v)
	if err == nil {
		err = v.check()
	}
	if err != nil {
		return none, fmt.Errorf("%s: %w", what, err)
	}
	return v, nil
}

func checkText(what, text string, maxLen int) error {
	if len(text) > maxLen {
		return fmt.Errorf("%s is %d bytes, more than %d", what, len(text), maxLen)
	}
	for _, c := range text {
		control := (c < ' ' && c != '\n' && c != '\t') || (c >= 0x7f && c <= 0x9f)
		turning := (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069) || c == 0x2028 || c == 0x2029
		if control || turning {
			return fmt.Errorf("%s has the invisible character %U", what, c)
		}
	}
	return nil
}
