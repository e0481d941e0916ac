package member

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

const MaxFounders = 7

type Founder struct {
	_          struct{} `cbor:",toarray"`
	Name       string
	Root       record.Key
	Device     record.Key
	DeviceName string
}

// Founding holds the terms that the founders signed. Its encoding is the same in format 1.
type Founding struct {
	_         struct{} `cbor:",toarray"`
	Name      string
	Purpose   string
	Units     []Unit
	Bylaws    Bylaws
	Agreement [32]byte
	Founders  []Founder
	Nonce     [32]byte
	Succeeds  Succession
	Opening   []Opening
}

type FounderSig struct {
	_            struct{} `cbor:",toarray"`
	Root, Device record.Sig
}

type foundBody struct {
	_     struct{} `cbor:",toarray"`
	Terms Founding
	Sigs  []FounderSig
}

func ParseFounding(body []byte) (Founding, error) {
	b, err := parse[foundBody]("founding record", body)
	return b.Terms, err
}

func (b foundBody) check() error {
	if err := b.Terms.check(); err != nil {
		return err
	}
	if len(b.Sigs) != len(b.Terms.Founders) {
		return fmt.Errorf("%d founders, but %d signed", len(b.Terms.Founders), len(b.Sigs))
	}
	terms := record.Marshal(b.Terms)
	for i, f := range b.Terms.Founders {
		if !f.Root.Verify(record.DomainFounder, terms, b.Sigs[i].Root) || !f.Device.Verify(record.DomainFounder,
			terms, b.Sigs[i].Device) {
			return fmt.Errorf("the signature of %s is not over these terms: all founders must sign the same", f.Name)
		}
	}
	return nil
}

func (f Founding) check() error {
	if err := checkName("the co-op's name", f.Name); err != nil {
		return err
	}
	if err := checkText("the purpose", f.Purpose, MaxTextLen); err != nil {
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
		if err := s.check(f.Units); err != nil {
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
		return fmt.Errorf("%d units, not 1 to %d", len(units), MaxUnits)
	}
	for i, u := range units {
		if err := u.check(); err != nil {
			return err
		}
		if slices.ContainsFunc(units[:i], func(o Unit) bool { return o.Code == u.Code }) {
			return fmt.Errorf("the unit %s is there twice", u.Code)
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
		if err := checkPerson("a founder's name", p.Name); err != nil {
			return err
		}
		if err := checkName("the device's name", p.DeviceName); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
		keys = append(keys, p.Root, p.Device)
		if err := checkKeys(keys...); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
	}
	return nil
}

// Found returns the state after a founding record.
func Found(r *record.Record) (*State, error) {
	if !r.Founding() || r.Kind != KindFound {
		return nil, fmt.Errorf("a %s founds no co-op", r.Kind)
	}
	f, err := ParseFounding(r.Body)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(f.Founders, func(p Founder) bool { return p.Device == r.Device }) {
		return nil, errors.New("founding record: it is not signed by a founder's device")
	}
	s := New()
	s.Coop = r.ID
	s.Name = f.Name
	s.Agreement = f.Agreement
	s.Units = f.Units
	s.Bylaws = f.Bylaws
	s.Succeeds = f.Succeeds
	if f.Purpose != "" {
		s.Bylaws = s.Bylaws.with(Setting{Name: Purpose, Text: f.Purpose})
	}
	s.Strangers.Put(r.Device, Device{Key: r.Device, LastSeq: r.Seq})
	for _, p := range f.Founders {
		id := MemberID(r.ID, p.Root)
		s.Persons.Put(id, id)
		s.addDevice(Member{ID: id, Name: p.Name, Status: StatusMember, Offices: Offices(), Root: p.Root,
			Admitted: r.ID}, p.Device, p.DeviceName)
		s.Tellers = append(s.Tellers, p.Device)
	}
	s.expect(f.Opening)
	return s, nil
}

// Introduces returns the people and devices whose keys a record introduces.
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
		c, err := ParseCard(r.Body)
		if err != nil || c.Recovers != (record.ID{}) {
			return nil
		}
		return c.introduces(r.Coop)
	case KindDeviceAdd:
		c, err := ParseDeviceCard(r.Body)
		if err != nil || c.Coop != r.Coop {
			return nil
		}
		return []history.Introduction{{Member: MemberID(r.Coop, c.Root), Device: c.Device, SignedBy: c.Root}}
	}
	return nil
}

func CardIntroduces(coop record.ID, card []byte) []history.Introduction {
	c, err := ParseCard(card)
	if err != nil || c.Recovers == (record.ID{}) {
		return nil
	}
	return c.introduces(coop)
}

func (c Card) introduces(coop record.ID) []history.Introduction {
	if c.Coop != coop {
		return nil
	}
	return []history.Introduction{{Member: MemberID(coop, c.Root), Device: c.Device, Root: c.Root}}
}
