package member

import (
	"errors"
	"fmt"

	"coop/crdt/record"
)

type CardTerms struct {
	_          struct{} `cbor:",toarray"`
	Coop       record.ID
	Recovers   record.ID
	Invite     record.Key
	Root       record.Key
	Device     record.Key
	Name       string
	DeviceName string
	Agreement  [32]byte
}

// Card is a signed request to join, or to recover an account.
type Card struct {
	_ struct{} `cbor:",toarray"`
	CardTerms
	InviteSig record.Sig
	RootSig   record.Sig
	DeviceSig record.Sig
}

func (c CardTerms) Member() record.ID { return MemberID(c.Coop, c.Root) }

func ParseCard(b []byte) (Card, error) {
	return parse[Card]("join card", b)
}

func (c Card) check() error {
	if err := c.CardTerms.check(); err != nil {
		return err
	}
	terms := record.Marshal(c.CardTerms)
	signed := func(k record.Key, sig record.Sig) bool { return k.Verify(record.DomainJoinRequest, terms, sig) }
	if c.Recovers != (record.ID{}) && c.InviteSig != (record.Sig{}) {
		return errors.New("a recovery needs no invite, yet one signed it")
	}
	if c.Recovers == (record.ID{}) && !signed(c.Invite, c.InviteSig) {
		return fmt.Errorf("%s did not sign it with the key of the invite", c.Name)
	}
	if !signed(c.Root, c.RootSig) || !signed(c.Device, c.DeviceSig) {
		return fmt.Errorf("%s did not sign it with their own keys", c.Name)
	}
	return nil
}

func (t CardTerms) check() error {
	if err := checkPerson("the name", t.Name); err != nil {
		return err
	}
	if err := checkName("the device's name", t.DeviceName); err != nil {
		return err
	}
	if t.Recovers == (record.ID{}) {
		return checkKeys(t.Root, t.Device, t.Invite)
	}
	if t.Invite != (record.Key{}) {
		return errors.New("it recovers somebody and uses an invite, but can only do one")
	}
	return checkKeys(t.Root, t.Device)
}

type DeviceTerms struct {
	_      struct{} `cbor:",toarray"`
	Coop   record.ID
	Root   record.Key
	Device record.Key
	Name   string
}

// DeviceCard adds a device to the person whose root key signed it.
type DeviceCard struct {
	_ struct{} `cbor:",toarray"`
	DeviceTerms
	RootSig   record.Sig
	DeviceSig record.Sig
}

func ParseDeviceCard(b []byte) (DeviceCard, error) {
	return parse[DeviceCard]("device card", b)
}

func (c DeviceCard) check() error {
	if err := c.DeviceTerms.check(); err != nil {
		return err
	}
	terms := record.Marshal(c.DeviceTerms)
	if !c.Root.Verify(record.DomainDevice, terms, c.RootSig) {
		return errors.New("the owner's root key did not sign it")
	}
	if !c.Device.Verify(record.DomainDevice, terms, c.DeviceSig) {
		return errors.New("the device did not sign it")
	}
	return nil
}

func (t DeviceTerms) check() error {
	if err := checkName("the device's name", t.Name); err != nil {
		return err
	}
	return checkKeys(t.Root, t.Device)
}
