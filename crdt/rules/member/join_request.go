package member

import (
	"errors"

	"coop/crdt/record"
)

// JoinRequestTerms is the signed part of a [JoinRequest]. Every key that it names must sign it.
type JoinRequestTerms struct {
	_          struct{} `cbor:",toarray"`
	Coop       record.ID
	Recovers   record.ID  // the member who lost their keys, or zero for a newcomer
	Invite     record.Key // the invite's public key, or zero for a recovery
	Root       record.Key
	Device     record.Key
	Name       string
	DeviceName string
	Agreement  [32]byte // SHA-256 of the accepted agreement, or zero if none
}

// JoinRequest is a signed join request or, if Recovers is set, a recovery request (docs/protocol/invites.md 16.2). All
// signatures cover the encoded [JoinRequestTerms].
type JoinRequest struct {
	_ struct{} `cbor:",toarray"`
	JoinRequestTerms
	InviteSig record.Sig // zero for a recovery
	RootSig   record.Sig
	DeviceSig record.Sig
}

// Member returns the ID that a newcomer with this request will have.
func (c JoinRequestTerms) Member() record.ID { return MemberID(c.Coop, c.Root) }

// NewJoinRequest fills in the keys of t and signs it as a join request.
func NewJoinRequest(t JoinRequestTerms, invite, root, device *record.Private) (JoinRequest, error) {
	t.Invite, t.Root, t.Device = invite.Public(), root.Public(), device.Public()
	c := t.sign(root, device)
	c.InviteSig = invite.Sign(record.DomainJoinRequest, record.Marshal(t))
	return c, c.check()
}

// NewRecoveryRequest fills in the keys of t and signs it as a request by the member t.Recovers to
// continue with a new root and device.
func NewRecoveryRequest(t JoinRequestTerms, root, device *record.Private) (JoinRequest, error) {
	t.Invite, t.Root, t.Device = record.Key{}, root.Public(), device.Public()
	c := t.sign(root, device)
	return c, c.check()
}

func (t JoinRequestTerms) sign(root, device *record.Private) JoinRequest {
	b := record.Marshal(t)
	return JoinRequest{
		JoinRequestTerms: t, RootSig: root.Sign(record.DomainJoinRequest, b),
		DeviceSig: device.Sign(record.DomainJoinRequest, b),
	}
}

// Encode returns the canonical encoding of c, which is the body of a [KindIntroduce] operation.
func (c JoinRequest) Encode() []byte { return record.Marshal(c) }

// ParseJoinRequest decodes and validates a join request, including its signatures.
func ParseJoinRequest(b []byte) (JoinRequest, error) {
	return parse[JoinRequest](KindIntroduce, b)
}

func (c JoinRequest) check() error {
	if err := c.JoinRequestTerms.check(); err != nil {
		return err
	}
	terms := record.Marshal(c.JoinRequestTerms)
	signed := func(k record.Key, sig record.Sig) bool { return k.Verify(record.DomainJoinRequest, terms, sig) }
	if c.Recovers != (record.ID{}) && c.InviteSig != (record.Sig{}) {
		return errors.New("a recovery needs no invite, yet one signed it")
	}
	if c.Recovers == (record.ID{}) && !signed(c.Invite, c.InviteSig) {
		return errors.New("the key of the invite did not sign it")
	}
	if !signed(c.Root, c.RootSig) || !signed(c.Device, c.DeviceSig) {
		return errors.New("its own keys did not sign it")
	}
	return nil
}

func (t JoinRequestTerms) check() error {
	if err := checkPerson(t.Name); err != nil {
		return err
	}
	if err := checkName(nameOfDevice, t.DeviceName); err != nil {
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

// Admission is the body of a [KindAdmit] operation, with which a sponsor admits a newcomer.
type Admission struct {
	_       struct{}    `cbor:",toarray"`
	Request JoinRequest `name:"card"`
	Sig     record.Sig  // the sponsor's signature of the [record.Certificate] for the newcomer's device
}

// Admit returns the body with which the sponsor's device by admits the author of c.
func Admit(c JoinRequest, by *record.Private) []byte {
	return record.Marshal(Admission{Request: c, Sig: by.Certify(c.certified()).Sig})
}

// ParseAdmission decodes and validates the body of a [KindAdmit] operation, including its
// signatures.
func ParseAdmission(r *record.Record) (Admission, error) {
	a, err := parse[Admission](KindAdmit, r.Body)
	if err == nil && !a.certificate(r.Device).Good() {
		return Admission{}, unreadable(r.Kind, errors.New("who admits did not sign for the device"))
	}
	return a, err
}

func (a Admission) check() error { return a.Request.check() }

func (a Admission) certificate(by record.Key) record.Certificate {
	return record.Certificate{CertificateTerms: a.Request.certified(), By: by, Sig: a.Sig}
}

func (t JoinRequestTerms) certified() record.CertificateTerms {
	return record.CertificateTerms{Coop: t.Coop, Owner: MemberID(t.Coop, t.Root), Device: t.Device}
}

// DeviceTerms is the part of a [DeviceGrant] that the new device signs. The root signs only a
// certificate, which omits the name.
type DeviceTerms struct {
	_      struct{} `cbor:",toarray"`
	Coop   record.ID
	Root   record.Key
	Device record.Key
	Name   string
}

// DeviceGrant adds a device to an existing person (docs/protocol/invites.md 16.3).
type DeviceGrant struct {
	_ struct{} `cbor:",toarray"`
	DeviceTerms
	RootSig   record.Sig // signature of the grant's [DeviceGrant.Certificate]
	DeviceSig record.Sig
}

// SignDeviceGrant fills in the keys of t and signs it, for callers that have both private keys.
// Others use a [DeviceRequest].
func SignDeviceGrant(t DeviceTerms, root, device *record.Private) (DeviceGrant, error) {
	t.Root, t.Device = root.Public(), device.Public()
	return t.certifiedBy(root, device.Sign(record.DomainDevice, record.Marshal(t)))
}

func (t DeviceTerms) certifiedBy(root *record.Private, device record.Sig) (DeviceGrant, error) {
	c := DeviceGrant{DeviceTerms: t, RootSig: root.Certify(t.certified()).Sig, DeviceSig: device}
	return c, c.check()
}

// Certificate returns the root's certificate for the device, which omits the device's name.
func (c DeviceGrant) Certificate() record.Certificate {
	return record.Certificate{CertificateTerms: c.certified(), By: c.Root, Sig: c.RootSig}
}

func (t DeviceTerms) certified() record.CertificateTerms {
	return record.CertificateTerms{Coop: t.Coop, Owner: MemberID(t.Coop, t.Root), Device: t.Device}
}

// Encode returns the canonical encoding of c, which is the body of a [KindDeviceAdd] operation.
func (c DeviceGrant) Encode() []byte { return record.Marshal(c) }

// ParseDeviceGrant decodes and validates a device grant, including its signatures.
func ParseDeviceGrant(b []byte) (DeviceGrant, error) {
	return parse[DeviceGrant](KindDeviceAdd, b)
}

func (c DeviceGrant) check() error {
	if err := c.DeviceTerms.check(); err != nil {
		return err
	}
	if !c.Certificate().Good() {
		return errors.New("the owner's root key did not sign it")
	}
	if !c.Device.Verify(record.DomainDevice, record.Marshal(c.DeviceTerms), c.DeviceSig) {
		return errors.New("the device did not sign it")
	}
	return nil
}

func (t DeviceTerms) check() error {
	if err := checkName(nameOfDevice, t.Name); err != nil {
		return err
	}
	return checkKeys(t.Root, t.Device)
}

// DeviceRequest is a new device's request for a [DeviceGrant], sent to the device that issued its
// invite code. It is signed by the invite's key and by the new device.
type DeviceRequest struct {
	_ struct{} `cbor:",toarray"`
	DeviceTerms
	InviteSig record.Sig
	DeviceSig record.Sig
}

// NewDeviceRequest signs a request using i, which must be an invite for a device.
func NewDeviceRequest(i Invite, name string, device *record.Private) (DeviceRequest, error) {
	t := DeviceTerms{Coop: i.Coop, Root: i.Root, Device: device.Public(), Name: name}
	if !i.ForDevice() {
		return DeviceRequest{}, errors.New("the invite is not for a device")
	}
	terms := record.Marshal(t)
	r := DeviceRequest{DeviceTerms: t, InviteSig: i.Key().Sign(record.DomainDevice, terms),
		DeviceSig: device.Sign(record.DomainDevice, terms)}
	return r, t.check()
}

// Encode returns the canonical encoding of r.
func (r DeviceRequest) Encode() []byte { return record.Marshal(r) }

// ParseDeviceRequest decodes a request. It does not check the signatures; [DeviceRequest.Grant]
// does.
func ParseDeviceRequest(b []byte) (DeviceRequest, error) {
	return parse[DeviceRequest](KindDeviceAdd, b)
}

func (r DeviceRequest) check() error { return r.DeviceTerms.check() }

// Grant checks that r was made with the invite whose public key is invite, and returns the device
// grant signed by root.
func (r DeviceRequest) Grant(coop record.ID, invite record.Key, root *record.Private) (DeviceGrant, error) {
	terms := record.Marshal(r.DeviceTerms)
	switch {
	case r.Coop != coop || r.Root != root.Public():
		return DeviceGrant{}, errors.New("the request is for another co-op or another member")
	case !invite.Verify(record.DomainDevice, terms, r.InviteSig):
		return DeviceGrant{}, errors.New("the request was not made with this invite")
	}
	return r.certifiedBy(root, r.DeviceSig)
}
