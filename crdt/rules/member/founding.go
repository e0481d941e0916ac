package member

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// MaxFounders is the maximum number of founders. They all become the first tellers.
const MaxFounders = 7

// Founder is one founder's name and keys.
type Founder struct {
	_          struct{} `cbor:",toarray"`
	Name       string
	Root       record.Key
	Device     record.Key
	DeviceName string
}

// Founding holds the terms of a new co-op, which every founder signs (docs/protocol/people.md 12.2).
type Founding struct {
	_         struct{} `cbor:",toarray"`
	Name      string
	Purpose   string    // at most MaxTextLen bytes; may be empty
	Units     []Unit    // 1 to MaxUnits, with distinct codes
	Bylaws    Bylaws    // overrides of the defaults, sorted by name, without the purpose
	Agreement [32]byte  // SHA-256 of the agreement that newcomers accept, or zero if none
	Founders  []Founder // 1 to MaxFounders, in leader order
	Nonce     [32]byte  // random, so that co-ops with equal terms have different IDs
	Succeeds  Succession
	Opening   []Opening // sorted by root, without duplicates; empty unless Succeeds is set
}

// FounderSig holds one founder's signatures of the [Founding].
type FounderSig struct {
	_            struct{} `cbor:",toarray"`
	Root, Device record.Sig
}

// FoundBody is the body of a founding record. Sigs[i] belongs to Terms.Founders[i].
type FoundBody struct {
	_     struct{} `cbor:",toarray"`
	Terms Founding
	Sigs  []FounderSig
}

// Sign signs f with a founder's root and device keys.
func (f Founding) Sign(root, device *record.Private) FounderSig {
	terms := record.Marshal(f)
	return FounderSig{Root: root.Sign(record.DomainFounder, terms), Device: device.Sign(record.DomainFounder, terms)}
}

// NewFounding returns the body of a founding record, which a founder's device must then sign. sigs
// are in the order of f.Founders.
func NewFounding(f Founding, sigs []FounderSig) ([]byte, error) {
	body := FoundBody{Terms: f, Sigs: sigs}
	if err := body.check(); err != nil {
		return nil, err
	}
	b := record.Marshal(body)
	if n := len(f.Opening); len(b) > record.MaxBodyLen && n > 0 {
		return nil, reason.New("opening/too-many", n, n*record.MaxBodyLen/len(b))
	}
	return b, nil
}

// ParseFounding decodes and validates the body of a founding record, including its signatures.
func ParseFounding(body []byte) (Founding, error) {
	b, err := parse[FoundBody](KindFound, body)
	return b.Terms, err
}

func (b FoundBody) check() error {
	if err := b.Terms.check(); err != nil {
		return err
	}
	if len(b.Sigs) != len(b.Terms.Founders) {
		return fmt.Errorf("%d founders, but %d signed", len(b.Terms.Founders), len(b.Sigs))
	}
	terms := record.Marshal(b.Terms)
	for i, f := range b.Terms.Founders {
		if !f.Root.Verify(record.DomainFounder, terms, b.Sigs[i].Root) ||
			!f.Device.Verify(record.DomainFounder, terms, b.Sigs[i].Device) {
			return fmt.Errorf("the signature of %s is not over these terms: all founders must sign the same", f.Name)
		}
	}
	return nil
}

func (f Founding) check() error {
	if err := checkName(nameOfCoop, f.Name); err != nil {
		return err
	}
	if err := checkText(Purpose, f.Purpose, MaxTextLen); err != nil {
		return err
	}
	if err := checkUnits(f.Units); err != nil {
		return err
	}
	for i, s := range f.Bylaws {
		if i > 0 && f.Bylaws[i-1].Name >= s.Name {
			return errors.New("the bylaws are not sorted by name, each once")
		}
		if s.Name == Purpose {
			return errors.New("the purpose stands beside the bylaws, not in them")
		}
		if err := s.check(f.Units, f.Bylaws, 1); err != nil {
			return err
		}
	}
	if err := f.checkOpening(); err != nil {
		return err
	}
	return f.checkFounders()
}

func checkUnits(units []Unit) error {
	if len(units) == 0 || len(units) > MaxUnits {
		return reason.New("unit/number", len(units), MaxUnits)
	}
	for i, u := range units {
		if err := u.check(); err != nil {
			return err
		}
		if slices.ContainsFunc(units[:i], func(o Unit) bool { return o.Code == u.Code }) {
			return reason.New("unit/twice", u.Code)
		}
	}
	return nil
}

func (f Founding) checkFounders() error {
	if len(f.Founders) == 0 || len(f.Founders) > MaxFounders {
		return fmt.Errorf("%d founders, not 1 to %d", len(f.Founders), MaxFounders)
	}
	var keys []record.Key
	for _, p := range f.Founders {
		if err := checkPerson(p.Name); err != nil {
			return err
		}
		if err := checkName(nameOfDevice, p.DeviceName); err != nil {
			return err
		}
		keys = append(keys, p.Root, p.Device)
		if err := checkKeys(keys...); err != nil {
			return err
		}
	}
	return nil
}

// Found returns the initial state for a founding record. The founders are members with every role,
// and their devices are the tellers.
func Found(r *record.Record) (*State, error) {
	if !r.Founding() || r.Kind != KindFound {
		return nil, unreadable(KindFound, fmt.Errorf("it is a %s", r.Kind))
	}
	f, err := ParseFounding(r.Body)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(f.Founders, func(p Founder) bool { return p.Device == r.Device }) {
		return nil, unreadable(r.Kind, errors.New("no founder's device signed it"))
	}
	s := New()
	s.Coop = r.ID
	s.Name = f.Name
	s.Agreement = f.Agreement
	s.Units = f.Units
	s.Bylaws = f.Bylaws
	s.Succeeds = f.Succeeds
	if f.Purpose != "" {
		s.Bylaws = s.Bylaws.With(Setting{Name: Purpose, Text: f.Purpose})
	}
	s.act = r.ID
	s.Strangers.Put(r.Device, Device{Key: r.Device, Last: r.ID, LastSeq: r.Seq})
	for _, p := range f.Founders {
		id := MemberID(r.ID, p.Root)
		s.Persons.Put(id, id)
		m := Member{ID: id, Name: p.Name, Offices: Offices(), Root: p.Root, Admitted: r.ID, Since: r.Time}
		s.addDevice(s.setStatus(m, StatusMember), p.Device, p.DeviceName)
		s.Tellers = append(s.Tellers, p.Device)
	}
	s.awaitOpening(f.Opening)
	return s, nil
}

// Introduces returns the people and devices that a founding, admission, rotation or device grant
// introduces, for [history.Rules]. It depends on r alone, and returns nil if any signature in the
// body is invalid. For requests in proposals, see [JoinRequestIntroduces].
func Introduces(r *record.Record) []history.Introduction {
	switch r.Kind {
	case KindFound:
		f, err := ParseFounding(r.Body)
		if err != nil || !r.Founding() {
			return nil
		}
		var all []history.Introduction
		for _, p := range f.Founders {
			all = append(all, history.Introduction{Member: MemberID(r.ID, p.Root), Device: p.Device, Root: p.Root})
		}
		return all
	case KindAdmit:
		a, err := ParseAdmission(r)
		if err != nil || a.Request.Recovers != (record.ID{}) {
			return nil
		}
		return a.Request.introduces(r.Coop)
	case KindRotate:
		return JoinRequestIntroduces(r.Coop, r.Body)
	case KindDeviceAdd:
		c, err := ParseDeviceGrant(r.Body)
		if err != nil || c.Coop != r.Coop {
			return nil
		}
		return []history.Introduction{{Member: MemberID(r.Coop, c.Root), Device: c.Device, SignedBy: c.Root}}
	}
	return nil
}

// Certificate returns the device certificate in an admission or a device grant. It returns false for
// any other record. A founder needs no certificate, because every node has the founding record.
func Certificate(r *record.Record) (record.Certificate, bool) {
	switch r.Kind {
	case KindAdmit:
		a, err := ParseAdmission(r)
		return a.certificate(r.Device), err == nil
	case KindDeviceAdd:
		c, err := ParseDeviceGrant(r.Body)
		return c.Certificate(), err == nil
	}
	return record.Certificate{}, false
}

// JoinRequestIntroduces returns the introduction made by a recovery request, or nil if the request is invalid or
// for another co-op.
//
// The new keys are introduced under the ID derived from the new root, not under the ID of the
// member being recovered. Otherwise a mere proposal would let a device write in someone else's
// name.
func JoinRequestIntroduces(coop record.ID, request []byte) []history.Introduction {
	c, err := ParseJoinRequest(request)
	if err != nil || c.Recovers == (record.ID{}) {
		return nil
	}
	return c.introduces(coop)
}

func (c JoinRequest) introduces(coop record.ID) []history.Introduction {
	if c.Coop != coop {
		return nil
	}
	return []history.Introduction{{Member: MemberID(coop, c.Root), Device: c.Device, Root: c.Root}}
}
