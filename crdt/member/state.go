// Package member says who belongs to a co-op: how it is founded, who invites
// and admits whom, which devices speak for whom, who votes, who holds which
// office, who the tellers are, and what the bylaws say.
//
// A person has a root key, which adds devices and passes a teller's seat, and
// devices, each with its own key and chain of records. The id of a member is
//
//	SHA-256("coop/1 member\0" ‖ id of the co-op ‖ first root key)
//
// so nobody is admitted twice. What a person signs before they have a record of
// their own is a card: a join card (Card), or a device card (DeviceCard).
//
// State is the state of all this at one place in the order of acts. Apply takes
// one act to the next state, or says why it has no effect; nothing here looks at
// the graph, reads a content, or reads a clock.
//
// A person who was recovered has a new root. What history knows of their new
// devices is the id of a person with that first root (history knows no
// decisions, and one member's proposal must not let a device write in another's
// name): State.Person finds the member behind either id.
package member

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/crdt/text"
)

// Limits of what a person can make grow. They are constants of the protocol.
const (
	MaxNameLen = 64 // bytes; a name fits a line
	MaxDevices = 64 // of one person, revoked ones too: a new one a year for a lifetime
	MaxTellers = 10 // the order of acts is made for so few
	MaxFormer  = 16 // names that one person had before: people knew them by each, so none is forgotten
	MaxCarried = 64 // cards that one person brought and nobody admitted: more than come to a door in a season
	MaxSeated  = 8  // how often a seat is passed to one device: each time begins an epoch, which all keep for ever
	MinRemain  = 3  // members besides one who is expelled: two never expel the third
)

// Status is where a person stands in the co-op.
type Status uint8

// The statuses.
const (
	StatusAssociate Status = iota + 1 // admitted: trades and comments, has no vote
	StatusMember                      // votes
	StatusResting                     // a member out of electorates until they act again
	StatusLeft
	StatusExpelled
	StatusArchive // no person: a computer that stores and serves, and whose acts have no effect
)

// String returns the word for a status.
func (s Status) String() string {
	return [...]string{"nobody", "associate", "member", "resting", "left", "expelled", "archive"}[s]
}

// The offices a member may hold.
const (
	Sponsor   = "sponsor"   // invites and admits
	Treasurer = "treasurer" // pays from budget lines
	Moderator = "moderator"
)

// Offices lists every office, sorted.
func Offices() []string { return []string{Moderator, Sponsor, Treasurer} }

// Member is a person of the co-op, whether they vote or not, also after they
// are gone.
type Member struct {
	_         struct{} `cbor:",toarray"`
	ID        record.ID
	Name      string
	Status    Status
	Offices   []string   // sorted; must not be changed
	Root      record.Key // the current one
	Spare     record.ID  // MemberID of the root that may follow it; zero: none was named
	Rotations uint8      // since they came, or a decision gave them new keys
	// all they ever had, since they were recovered, in the order in which they came; must not be
	// changed
	Devices     []record.Key
	SponsoredBy record.ID   // zero for founders
	Invite      record.Key  // by which they came; zero for founders
	Admitted    record.ID   // the record that admitted them, last if they came back
	Since       int64       // unix milliseconds, by the clock of who signed that: for people, no rule reads it
	Stirred     uint64      // how many Acts there were with their last one; 0: they wrote none
	Former      []Former    // what they were called before, in that order; must not be changed
	Carries     []record.ID // whose cards they brought last, in that order; must not be changed
}

// Former is a name that somebody had.
type Former struct {
	_     struct{} `cbor:",toarray"`
	Name  string
	Until int64     // unix milliseconds, by the clock of who signed Act: for people, no rule reads it
	Act   record.ID // which ended it
}

// Holds reports whether the member holds an office.
func (m Member) Holds(office string) bool { return slices.Contains(m.Offices, office) }

// Gone reports whether the person left or was expelled.
func (m Member) Gone() bool { return m.Status.Gone() }

// Gone reports whether it is that of who left or was expelled.
func (s Status) Gone() bool { return s == StatusLeft || s == StatusExpelled }

// Names returns what people know somebody by: their name, and those they had.
func (m Member) Names() []string {
	names := []string{m.Name}
	for _, f := range m.Former {
		names = append(names, f.Name)
	}
	return names
}

// Full reports whether the person is a member and no mere associate.
func (m Member) Full() bool { return m.Status == StatusMember || m.Status == StatusResting }

// Device is a signing key, and how far its chain has been folded.
type Device struct {
	_       struct{} `cbor:",toarray"`
	Key     record.Key
	Member  record.ID
	Name    string
	Revoked bool      // by its owner, or when its owner was recovered
	Forked  bool      // it wrote two records into one slot
	Second  record.ID // the record by which it forked: the later in the order
	Last    record.ID // the last that was counted before that
	LastSeq uint64
	Seated  uint64 // how often it got a teller's seat
}

func (d Device) excluded() bool { return d.Revoked || d.Forked }

// Invitation is an invite as the co-op knows it.
type Invitation struct {
	_       struct{} `cbor:",toarray"`
	Key     record.Key
	By      record.ID // the issuer
	Uses    uint32
	Used    uint32
	Expires int64 // unix milliseconds, 0: never; nodes hold to it, the fold reads no clock
	Revoked bool
	Asks    bool // a person decides about everybody who comes with it
}

// Carried is somebody whose join card was carried to the co-op.
type Carried struct {
	_      struct{} `cbor:",toarray"`
	Card   Card
	By     record.ID // who carried it
	Record record.ID
}

// Head is what of a state is in no table.
type Head struct {
	_         struct{} `cbor:",toarray"`
	Coop      record.ID
	Name      string
	Agreement [32]byte // SHA-256 of the text newcomers accept; zeros: none
	Units     []Unit
	Bylaws    Bylaws
	Tellers   []record.Key // in the order in which they lead
	Seating   uint64       // how often Tellers changed
	Removals  uint64       // how often devices were put out
	Succeeds  Succession   // zero: no co-op
	Turnover  uint64       // how often who votes changed
	Acts      uint64       // how many acts people of the co-op wrote, with effect or without
	Rules     int64        // the version by which acts are judged, see Rules
}

// State is everything about people at one place in the order. Use Clone to
// keep one while another goes on. What callers read they must not change.
type State struct {
	Head
	Members   table.Table[record.ID, Member]
	Devices   table.Table[record.Key, Device] // of somebody, standing or not
	Strangers table.Table[record.Key, Device] // nobody's so far, but there are records of them in the order
	Invites   table.Table[record.Key, Invitation]
	Carried   table.Table[record.ID, Carried]    // by the id the person would have
	Awaited   table.Table[record.ID, Awaited]    // by the id the person will have
	Persons   table.Table[record.ID, record.ID]  // MemberID of every root there ever was → the member
	Amended   table.Table[ClauseName, record.ID] // of the clauses that were decided on: the proposal that set each last
	Register  table.Table[Row, Change]           // every change of somebody's standing, in the order of acts
	Called    table.Table[pair, bool]            // hash of a folded name, and who has or had it or is awaited by it
	Issued    table.Table[pair, bool]            // a person, and an invite of theirs since they last got new keys

	voters []record.ID // see Voters; not written

	act, decision record.ID // by which things change now, see Advance and Decides; not written

	// Lenient puts nobody and no device out: acts that would have no such
	// effect. It is for judging what to take from peers, and is not written.
	Lenient bool
}

func (s *State) tables() []table.Any {
	return []table.Any{
		&s.Members, &s.Devices, &s.Strangers, &s.Invites, &s.Carried, &s.Awaited, &s.Persons, &s.Amended, &s.Register,
		&s.Called, &s.Issued,
	}
}

// MemberID returns the id of the person whose first root key is root.
func MemberID(coop record.ID, root record.Key) record.ID {
	return record.DomainMember.Hash(coop[:], root[:])
}

// Clone returns a copy; a change to one is not seen in the other.
func (s *State) Clone() *State {
	c := *s // slices are replaced, never changed in place
	table.Part(c.tables())
	return &c
}

// KeyBeginning returns the key that begins so, of those that a newcomer's card can
// be about: an invite's, or somebody's id or root key.
func (s *State) KeyBeginning(begins [8]byte) (key [32]byte, ok bool) {
	copy(key[:], begins[:])
	for k := range s.Invites.From(key) {
		if [8]byte(k[:8]) == begins {
			return k, true
		}
		break
	}
	for id, m := range s.Members.All() {
		if [8]byte(id[:8]) == begins {
			return id, true
		}
		if [8]byte(m.Root[:8]) == begins {
			return m.Root, true
		}
	}
	return key, false
}

// Person returns the member who has this id, or whose devices history knows
// under it (history.Vertex.Owner). Neither: false.
func (s *State) Person(owner record.ID) (Member, bool) {
	id, ok := s.Persons.Get(owner)
	if !ok {
		return Member{}, false
	}
	return s.Members.Get(id)
}

// OwnerOf returns the id under which history will know the person of a device
// that has written nothing yet: MemberID of the root that introduced it.
func (s *State) OwnerOf(device record.Key) record.ID {
	d, _ := s.Devices.Get(device)
	m, _ := s.Members.Get(d.Member)
	return MemberID(s.Coop, m.Root)
}

// Unit returns the unit with this code, or false.
func (s *State) Unit(code string) (Unit, bool) {
	i := slices.IndexFunc(s.Units, func(u Unit) bool { return u.Code == code })
	if i < 0 {
		return Unit{}, false
	}
	return s.Units[i], true
}

// CreditLimit returns the credit limit of new members, in minor units; 0 for
// a unit there is not.
func (s *State) CreditLimit(unit string) int64 { return s.perUnit(CreditLimit, unit) }

// OfflineLimit returns how much a member may pay before the minutes confirm
// it, in minor units; 0 for a unit there is not.
func (s *State) OfflineLimit(unit string) int64 { return s.perUnit(OfflineLimit, unit) }

func (s *State) perUnit(clause, unit string) int64 {
	u, ok := s.Unit(unit)
	if !ok {
		return 0
	}
	return s.Bylaws.Number(clause+"/"+unit) * u.Minor()
}

// Author returns the person for whom a device may act now, or why it may not.
func (s *State) Author(device record.Key) (Member, error) {
	d, ok := s.Devices.Get(device)
	if !ok {
		return Member{}, reason.New("device/unknown", device)
	}
	m, err := s.currentMember(d.Member)
	switch {
	case err != nil:
		return Member{}, err
	case d.Revoked:
		return Member{}, reason.New("device/revoked", device)
	case d.Forked:
		return Member{}, Forked(device)
	}
	return m, nil
}

// AuthorOf is Author for the device of r, except that the own device card of a
// device the co-op does not know speaks for the person whose root signed it.
func (s *State) AuthorOf(r *record.Record) (Member, error) {
	if r.Kind != KindDeviceAdd || s.Devices.Has(r.Device) {
		return s.Author(r.Device)
	}
	card, err := record.Parse(r, ParseDeviceCard)
	if err != nil {
		return Member{}, err
	}
	if card.Device != r.Device {
		return s.Author(r.Device) // says that it is unknown
	}
	return s.rootOwner(card.Root)
}

// rootOwner returns the person whose root this is now.
func (s *State) rootOwner(root record.Key) (Member, error) {
	m, ok := s.Person(MemberID(s.Coop, root))
	switch {
	case !ok:
		return Member{}, reason.New("device/unknown-root", root)
	case m.Root != root && !s.Lenient:
		return Member{}, reason.New("member/new-root", m.ID)
	}
	return s.currentMember(m.ID)
}

// present returns a person who is in the co-op, or says what became of them.
func (s *State) currentMember(id record.ID) (Member, error) {
	m, ok := s.Members.Get(id)
	switch {
	case !ok:
		return Member{}, reason.New("member/unknown", id)
	case m.Status == StatusLeft:
		return Member{}, reason.New("member/left", id)
	case m.Status == StatusExpelled:
		return Member{}, reason.New("member/expelled", id)
	}
	return m, nil
}

// Forked says that a device signed two records in one slot.
func Forked(device record.Key) error { return reason.New("device/forked", device) }

// Stands reports whether a device may act now.
func (s *State) Stands(device record.Key) bool {
	_, err := s.Author(device)
	return err == nil
}

// Advance counts the slot of one record, of whatever kind: every act but
// the founding one, and every record of a device that forks, must pass here, in order, before it is
// applied: what changes from here on is by it. It returns an error if the device has forked; the second
// record in a slot puts it out.
func (s *State) Advance(id record.ID, device record.Key, seq uint64) error {
	s.act, s.decision = id, record.ID{}
	t := s.Devices
	d, ok := t.Get(device)
	if !ok {
		t = s.Strangers
		d, _ = t.Get(device)
		d.Key = device
	}
	if !d.Forked && seq > d.LastSeq {
		d.Last, d.LastSeq = id, seq
		t.Put(device, d)
		return nil
	}
	if !d.Forked && !s.Lenient {
		d.Forked, d.Second = true, id
		t.Put(device, d)
		s.Removals++
	}
	return Forked(device)
}

// Slots returns a device with what Advance has counted of it, be it somebody's or not.
func (s *State) Slots(device record.Key) Device {
	d, ok := s.Devices.Get(device)
	if !ok {
		d, _ = s.Strangers.Get(device)
	}
	return d
}

// IsTeller reports whether one of the person's devices has a teller's seat.
func (s *State) IsTeller(id record.ID) bool {
	return slices.ContainsFunc(s.Tellers, func(k record.Key) bool {
		d, _ := s.Devices.Get(k)
		return d.Member == id
	})
}

// IsArchive reports whether a device stands, and is that of an archive.
func (s *State) IsArchive(device record.Key) bool {
	m, _ := s.Author(device)
	return m.Status == StatusArchive
}

// MayWrite says that an archive does nothing but change its computers and leave, or nil.
func (m Member) MayWrite(kind string) error {
	if m.Status == StatusArchive && kind != KindLeave && kind != KindDeviceAdd && kind != KindRevoke {
		return reason.New("member/archive", m.ID)
	}
	return nil
}

// WriteTo writes the state in the deterministic encoding of package record:
// equal states write equal bytes.
func (s *State) WriteTo(w io.Writer) (int64, error) {
	k, err := w.Write(record.Marshal(s.Head))
	if err != nil {
		return int64(k), err
	}
	n, err := table.Write(w, s.tables())
	return int64(k) + n, err
}

// Read fills an empty state (New) from what WriteTo wrote and returns the bytes
// behind it. It is for caches this node wrote itself: after an error the cache
// must be thrown away. For the owner see table.Table.Read.
func (s *State) Read(b []byte, owner any) (rest []byte, err error) {
	if b, err = record.UnmarshalFirst(b, &s.Head); err != nil {
		return nil, fmt.Errorf("people: %w", err)
	}
	defer s.Recount()
	return table.Read(b, owner, s.tables())
}

// New returns a state without people, to Read into. A co-op begins with Found.
func New() *State {
	s := &State{Head: Head{Rules: 1}}
	table.Make(s.tables())
	return s
}

// The codes of a name that cannot be one. Why not is in them.
const (
	nameOfCoop   = "coop/name"
	nameOfPerson = "member/name"
	nameOfDevice = "device/name"
)

// checkName holds what a name of a co-op, a person or a device may be.
func checkName(of, name string) error {
	if len(name) > MaxNameLen {
		return nameError(of, reason.New("name/too-long", len(name), MaxNameLen))
	}
	if err := text.CheckName(name); err != nil {
		return nameError(of, err)
	}
	return nil
}

// nameError wraps why in the reason code of, which says whose name is invalid.
func nameError(of string, why error) error { return reason.New(of, why) }

// checkPerson holds what a name of a person may be besides: commands put names
// into lists, behind a device or an effect, know one account that is nobody's, and
// take the beginning of an id as well.
func checkPerson(name string) error {
	if strings.ContainsAny(name, ",/:") {
		return reason.New(nameOfPerson, reason.New("name/separator", name))
	}
	if strings.ContainsAny(name, brackets) {
		return reason.New(nameOfPerson, reason.New("name/bracket", name))
	}
	words := strings.FieldsFunc(text.Fold(name), func(r rune) bool { return r < 'a' || r > 'z' })
	if slices.Contains(words, Treasury) {
		return reason.New(nameOfPerson, reason.New("name/treasury", name, Treasury))
	}
	if text.LooksLikeID(name) {
		return reason.New(nameOfPerson, reason.New("name/like-an-id", name))
	}
	return checkName(nameOfPerson, name)
}

// brackets are round ones and what people take for them: behind a name stands in brackets whom it
// means, where that is in doubt, and nobody can be called so.
const brackets = "()❨❩❪❫❲❳⟮⟯⦅⦆⸨⸩〔〕﴾﴿"

// Treasury is how the account of the co-op itself is called.
const Treasury = "treasury"

// checkKeys refuses keys that must not enter, and one in two roles.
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

// parse reads foreign bytes, which are or become a body of this kind, and checks
// everything in them.
func parse[T interface{ check() error }](kind string, b []byte) (T, error) {
	var v, none T
	err := record.Unmarshal(b, &v)
	if err == nil {
		err = v.check()
	}
	if err != nil {
		return none, unreadable(kind, err)
	}
	return v, nil
}

// checkText refuses what is too long for a clause, and characters that could make a
// text show as something other than what was signed.
func checkText(clause, t string, maxLen int) error {
	if len(t) > maxLen {
		return reason.New("clause/too-long", clause, len(t), maxLen)
	}
	return text.CheckLines(t)
}
