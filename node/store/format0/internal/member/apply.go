package member

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/record"
)

const (
	KindFound     = "coop/found"
	KindInvite    = "member/invite"
	KindUninvite  = "member/uninvite"
	KindIntroduce = "member/introduce"
	KindAdmit     = "member/admit"
	KindLeave     = "member/leave"
	KindDeviceAdd = "device/add"
	KindRevoke    = "device/revoke"
	KindSeatPass  = "seat/pass"
)

const MaxUses = 1000

// inviteBody has three fields. Format 1 added a fourth.
type inviteBody struct {
	_       struct{} `cbor:",toarray"`
	Key     record.Key
	Uses    uint32
	Expires int64
}

type keyBody struct {
	_   struct{} `cbor:",toarray"`
	Key record.Key
}

// passTerms is the message that a root key signs to pass a teller's seat. Format 1 signs another counter.
type passTerms struct {
	_        struct{} `cbor:",toarray"`
	Coop     record.ID
	From, To record.Key
	Revoke   bool
	Seating  uint64
}

type passBody struct {
	_        struct{} `cbor:",toarray"`
	From, To record.Key
	Revoke   bool
	RootSig  record.Sig
}

func (s *State) passTerms(b passBody) []byte {
	return record.Marshal(passTerms{Coop: s.Coop, From: b.From, To: b.To, Revoke: b.Revoke, Seating: s.Seating})
}

// Apply applies one membership operation. After an error the state is unchanged.
func (s *State) Apply(by Member, r *record.Record) error {
	by, err := s.present(by.ID)
	if err != nil {
		return err
	}
	switch r.Kind {
	case KindInvite:
		return s.invite(by, r)
	case KindUninvite:
		return s.uninvite(by, r)
	case KindIntroduce:
		return s.introduce(by, r)
	case KindAdmit:
		return s.admit(by, r)
	case KindLeave:
		return s.leave(by, r)
	case KindDeviceAdd:
		return s.deviceAdd(by, r)
	case KindRevoke:
		return s.revokeOwn(by, r)
	case KindSeatPass:
		return s.seatPass(by, r)
	}
	return fmt.Errorf("this version does not know what %q means", r.Kind)
}

func unmarshal(r *record.Record, body any) error {
	if err := record.Unmarshal(r.Body, body); err != nil {
		return fmt.Errorf("%s: %w", r.Kind, err)
	}
	return nil
}

func (s *State) invite(by Member, r *record.Record) error {
	var b inviteBody
	if err := unmarshal(r, &b); err != nil {
		return err
	}
	if !s.sponsors(by) {
		return fmt.Errorf("%s is not a sponsor: ask a sponsor for an invite", by.Name)
	}
	if err := b.Key.Check(); err != nil {
		return fmt.Errorf("invite: %w", err)
	}
	if b.Uses == 0 || b.Uses > MaxUses {
		return fmt.Errorf("invite: %d uses, not 1 to %d", b.Uses, MaxUses)
	}
	if b.Expires < 0 {
		return errors.New("invite: it expired before 1970")
	}
	if s.Invites.Has(b.Key) {
		return errors.New("this invite was issued before: make a new one")
	}
	s.Invites.Put(b.Key, Invitation{Key: b.Key, By: by.ID, Uses: b.Uses, Expires: b.Expires})
	return nil
}

func (s *State) sponsors(m Member) bool { return m.full() && m.Holds(Sponsor) }

func (s *State) uninvite(by Member, r *record.Record) error {
	var b keyBody
	if err := unmarshal(r, &b); err != nil {
		return err
	}
	i, ok := s.Invites.Get(b.Key)
	switch {
	case !ok:
		return fmt.Errorf("the co-op knows no invite %s", b.Key.Short())
	case i.By != by.ID && !s.sponsors(by):
		return fmt.Errorf("%s neither issued this invite nor is a sponsor: ask a sponsor to revoke it", by.Name)
	case i.Revoked:
		return errors.New("this invite was revoked before")
	}
	i.Revoked = true
	s.Invites.Put(b.Key, i)
	return nil
}

func (s *State) introduce(by Member, r *record.Record) error {
	c, err := ParseCard(r.Body)
	if err != nil {
		return err
	}
	if err := s.newcomer(c); err != nil {
		return err
	}
	if s.Invites.Has(c.Invite) {
		if err := s.usable(c); err != nil {
			return err
		}
	}
	s.Waiting.Put(c.Member(), Waiting{Card: c, By: by.ID, Record: r.ID})
	return nil
}

func (s *State) newcomer(c Card) error {
	switch {
	case c.Coop != s.Coop:
		return fmt.Errorf("the join card of %s is for another co-op", c.Name)
	case c.Recovers != record.ID{}:
		return fmt.Errorf("the card of %s recovers a member: it needs a proposal, not an admission", c.Name)
	case c.Agreement != s.Agreement:
		return fmt.Errorf("%s accepted another agreement than this co-op's: ask them to join again with a new "+
			"code", c.Name)
	}
	if m, ok := s.Person(c.Member()); ok {
		return fmt.Errorf("%s was admitted before, as %s", c.Name, m.Name)
	}
	return s.free(c.Device)
}

func (s *State) free(device record.Key) error {
	if d, ok := s.Devices.Get(device); ok {
		m, _ := s.Members.Get(d.Member)
		return fmt.Errorf("the device %s was added before, as %s's: make a new device key", device.Short(), m.Name)
	}
	if d, _ := s.Strangers.Get(device); d.Forked {
		return s.Forked(d)
	}
	return nil
}

func (s *State) usable(c Card) error {
	i, ok := s.Invites.Get(c.Invite)
	if !ok {
		return fmt.Errorf("%s has an invite that the co-op does not know: ask a sponsor for a new one", c.Name)
	}
	issuer, _ := s.Members.Get(i.By)
	switch {
	case i.Revoked:
		return fmt.Errorf("the invite of %s was revoked: ask a sponsor for a new one", c.Name)
	case i.Used >= i.Uses:
		return fmt.Errorf("the invite of %s was used up (%d of %d uses): ask a sponsor for a new one", c.Name,
			i.Used, i.Uses)
	case !s.sponsors(issuer):
		return fmt.Errorf("the invite of %s counts no more, because %s, who issued it, is no sponsor now: ask a "+
			"sponsor for a new one", c.Name, issuer.Name)
	}
	return nil
}

func (s *State) CheckInvite(c Card) error {
	if err := s.newcomer(c); err != nil {
		return err
	}
	return s.usable(c)
}

// admit admits a newcomer. The body is the bare card; format 1 added the sponsor's signature.
func (s *State) admit(by Member, r *record.Record) error {
	c, err := ParseCard(r.Body)
	if err != nil {
		return err
	}
	if !s.sponsors(by) {
		return fmt.Errorf("%s is not a sponsor: ask a sponsor to admit %s", by.Name, c.Name)
	}
	if err := s.CheckInvite(c); err != nil {
		return err
	}
	i, _ := s.Invites.Get(c.Invite)
	i.Used++
	s.Invites.Put(c.Invite, i)
	id := c.Member()
	s.Waiting.Delete(id)
	s.Persons.Put(id, id)
	s.addDevice(Member{ID: id, Name: c.Name, Status: s.arrive(id), Root: c.Root, SponsoredBy: by.ID,
		Admitted: r.ID}, c.Device, c.DeviceName)
	return nil
}

func (s *State) addDevice(m Member, device record.Key, name string) {
	d, _ := s.Strangers.Get(device)
	s.Strangers.Delete(device)
	s.Devices.Put(device, Device{Key: device, Member: m.ID, Name: name, LastSeq: d.LastSeq})
	m.Devices = append(slices.Clone(m.Devices), device)
	s.Members.Put(m.ID, m)
}

func (s *State) leave(by Member, r *record.Record) error {
	if len(r.Body) > 0 {
		return fmt.Errorf("%s has a body", r.Kind)
	}
	if s.IsTeller(by.ID) {
		return fmt.Errorf("%s is a teller and cannot leave before the co-op has decided on other tellers", by.Name)
	}
	s.remove(by, StatusLeft)
	return nil
}

func (s *State) remove(m Member, status Status) {
	if !s.Lenient {
		m.Status, m.Offices = status, nil
		s.Members.Put(m.ID, m)
		s.Removals++
	}
}

func (s *State) deviceAdd(by Member, r *record.Record) error {
	c, err := ParseDeviceCard(r.Body)
	if err != nil {
		return err
	}
	owner, err := s.CheckDeviceCard(c)
	if err != nil {
		return err
	}
	if owner.ID != by.ID {
		return fmt.Errorf("%s cannot add a device of %s: only their own devices can, and the new one itself",
			by.Name, owner.Name)
	}
	s.addDevice(owner, c.Device, c.Name)
	return nil
}

func (s *State) CheckDeviceCard(c DeviceCard) (Member, error) {
	if c.Coop != s.Coop {
		return Member{}, fmt.Errorf("the card of device %q is for another co-op", c.Name)
	}
	owner, err := s.rootOwner(c.Root)
	if err != nil {
		return Member{}, err
	}
	if len(owner.Devices) >= MaxDevices {
		return Member{}, fmt.Errorf("%s has had %d devices and can have no more", owner.Name, MaxDevices)
	}
	return owner, s.free(c.Device)
}

func (s *State) revokeOwn(by Member, r *record.Record) error {
	var b keyBody
	if err := unmarshal(r, &b); err != nil {
		return err
	}
	d, err := s.ownDevice(by, b.Key)
	if err != nil {
		return err
	}
	return s.revokeSeatless(by, d)
}

func (s *State) revokeSeatless(by Member, d Device) error {
	switch {
	case d.Revoked:
		return fmt.Errorf("%s's device %s was revoked before", by.Name, d.label())
	case slices.Contains(s.Tellers, d.Key):
		return fmt.Errorf("%s's device %s has a teller's seat: pass the seat to another device, or to it and "+
			"revoke this one in one act", by.Name, d.label())
	}
	s.revoke(d)
	return nil
}

func (s *State) ownDevice(m Member, device record.Key) (Device, error) {
	d, ok := s.Devices.Get(device)
	if !ok || d.Member != m.ID {
		return Device{}, fmt.Errorf("%s has no device %s: a person can only dispose of their own", m.Name,
			device.Short())
	}
	return d, nil
}

func (s *State) revoke(d Device) {
	if !d.Revoked && !s.Lenient {
		d.Revoked = true
		s.Devices.Put(d.Key, d)
		s.Removals++
	}
}

func (s *State) seatPass(by Member, r *record.Record) error {
	var b passBody
	if err := unmarshal(r, &b); err != nil {
		return err
	}
	from, err := s.ownDevice(by, b.From)
	if err != nil {
		return err
	}
	to, err := s.ownDevice(by, b.To)
	if err != nil {
		return err
	}
	seat := slices.Index(s.Tellers, b.From)
	switch {
	case seat < 0 && b.Revoke:
		return s.revokeSeatless(by, from)
	case seat < 0:
		return fmt.Errorf("%s's device %s has no teller's seat", by.Name, from.label())
	case slices.Contains(s.Tellers, b.To):
		return fmt.Errorf("%s's device %s has a teller's seat already", by.Name, to.label())
	case to.out():
		return fmt.Errorf("%s's device %s is revoked or forked: pass the seat to one that stands", by.Name, to.label())
	case b.RootSig == (record.Sig{}) && r.Device != b.From:
		return fmt.Errorf("the seat of %s can be passed by the device %s itself or with the root key", by.Name,
			from.label())
	case b.RootSig != (record.Sig{}) && !by.Root.Verify(record.DomainSeat, s.passTerms(b), b.RootSig):
		return fmt.Errorf("the root key of %s did not sign this passing of the seat, or the tellers have changed "+
			"since: sign it again", by.Name)
	}
	tellers := slices.Clone(s.Tellers)
	tellers[seat] = b.To
	s.seat(tellers)
	if b.Revoke {
		s.revoke(from)
	}
	return nil
}

func (s *State) seat(tellers []record.Key) {
	s.Tellers = tellers
	s.Seating++
}
