package desk

import (
	"strings"
	"time"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/lookalike"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Labels say what people are called wherever they could be taken for somebody else, and who
// of them is gone.
type Labels struct {
	Word  func(string) string // in the language of who reads, for what is no name; nil: as it stands
	state *coop.State
	alike lookalike.Names[member.Member] // nil until somebody is asked for
}

// NewLabels returns the labels of the people in a state.
func NewLabels(s *coop.State) *Labels { return &Labels{state: s} }

// Of returns what to call the owner of an account: as Name does, and that they left or were
// expelled.
func (l *Labels) Of(id record.ID) string { return l.label(id, true) }

// Name returns what a sentence calls the owner of an account, which says itself if they are
// gone: the name, and behind it in brackets the beginning of the id, of who has the name of
// another, or one that looks like it or like the treasury's.
func (l *Labels) Name(id record.ID) string { return l.label(id, false) }

func (l *Labels) label(id record.ID, gone bool) string {
	name := NameOf(l.state, id)
	if id == l.state.People.Coop {
		return l.translate(name)
	}
	m, ok := l.state.People.Person(id)
	if !ok {
		return name
	}
	var marks []string
	if l.Alike(m) != nil || l.likeTreasury(m.Name) {
		marks = append(marks, m.ID.Short())
	}
	if gone && m.Gone() {
		marks = append(marks, l.translate(m.Status.String()))
	}
	if marks == nil {
		return name
	}
	return name + " (" + strings.Join(marks, ", ") + ")"
}

// likeTreasury reports whether a name can be taken for the treasury's, by who reads this language or
// English.
func (l *Labels) likeTreasury(name string) bool {
	own := l.translate(member.Treasury)
	return lookalike.Contains(name, member.Treasury) || own != member.Treasury && lookalike.Contains(name, own)
}

func (l *Labels) translate(english string) string {
	if l.Word == nil {
		return english
	}
	return l.Word(english)
}

// Alike returns the other people who have or had a person's name, or one that looks like it, or are
// awaited by such a name. Who is gone is mistaken for nobody who is there.
func (l *Labels) Alike(m member.Member) (others []member.Member) {
	if l.alike == nil {
		l.alike = lookalike.Names[member.Member]{}
		for _, o := range l.state.People.Members.All() {
			for _, name := range o.Names() {
				l.alike.Add(name, o)
			}
		}
		for _, a := range l.state.People.Awaited.All() {
			l.alike.Add(a.Name, member.Member{ID: a.ID, Name: a.Name})
		}
	}
	seen := map[record.ID]bool{m.ID: true}
	for _, o := range l.alike.Like(m.Name) {
		if !seen[o.ID] && (m.Gone() || !o.Gone()) {
			others = append(others, o)
		}
		seen[o.ID] = true
	}
	return others
}

// NameOf returns the name of the owner of an account.
func NameOf(s *coop.State, id record.ID) string {
	if id == s.People.Coop {
		return member.Treasury
	}
	if m, ok := s.People.Person(id); ok {
		return m.Name
	}
	if a, ok := s.People.Awaited.Get(id); ok {
		return a.Name
	}
	return id.Short()
}

// Typed is how somebody is typed so that they alone are meant: by name where that is
// enough, and a shell reads nothing more in it.
func Typed(s *coop.State, id record.ID) string {
	m, _ := s.People.Members.Get(id)
	if found, err := FindMember(s, m.Name); err != nil || found.ID != m.ID {
		return id.Short()
	}
	return shellSafeName(m.Name, id.Short())
}

// TypedDevice is how a device is typed so that it alone of its person's is meant.
func TypedDevice(people *member.State, key record.Key) string {
	d, _ := people.Devices.Get(key)
	m, _ := people.Members.Get(d.Member)
	if found := devicesNamed(people, m, d.Name); len(found) != 1 || found[0].Key != key {
		return key.Short()
	}
	return shellSafeName(d.Name, key.Short())
}

// TypedSeat is how a device is typed that is to keep the minutes: its person, and itself
// where they have another that would be taken.
func TypedSeat(s *coop.State, key record.Key) string {
	d, _ := s.People.Devices.Get(key)
	m, _ := s.People.Members.Get(d.Member)
	if usual, _ := TellerDevice(s.People, m); usual == key {
		return Typed(s, m.ID)
	}
	return Typed(s, m.ID) + "/" + TypedDevice(s.People, key)
}

func shellSafeName(name, id string) string {
	odd := func(c rune) bool { return c != '-' && !unicode.In(c, unicode.L, unicode.M, unicode.Nd) }
	if strings.ContainsFunc(name, odd) || strings.HasPrefix(name, "-") {
		return id
	}
	return name
}

// Units are the codes of the units that the co-op counts in.
func Units(s *coop.State) (codes []string) {
	for _, u := range s.People.Units {
		codes = append(codes, u.Code)
	}
	return codes
}

// Owes returns what somebody's accounts are below zero.
func Owes(s *coop.State, id record.ID) (debts []reason.Amount) {
	for _, u := range s.People.Units {
		if a := s.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}); a.Balance < 0 {
			debts = append(debts, reason.Amount{N: -a.Balance, Unit: u.Code})
		}
	}
	return debts
}

// tellApart says of a person what others can tell them by who have the same name.
func distinguish(s *coop.State, m member.Member) *reason.Reason {
	if m.Gone() {
		return reason.New("member/apart-gone", m.ID, m.Name, describeDeparture(s, m))
	}
	if m.SponsoredBy != (record.ID{}) {
		return reason.New("member/apart", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since), m.SponsoredBy)
	}
	return reason.New("member/apart-founder", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since))
}

// howGone says how somebody went, and what they left behind.
func describeDeparture(s *coop.State, m member.Member) *reason.Reason {
	code := "gone/left"
	if m.Status == member.StatusExpelled {
		code = "gone/expelled"
	}
	if debts := Owes(s, m.ID); debts != nil {
		return reason.New(code+"-owing", debts)
	}
	return reason.New(code)
}

// Doubts says what a sponsor should know of who shows a join card: whom they could be taken
// for, or who they were. None: they are new, and so is the name.
func Doubts(s *coop.State, c member.Card) (all []*reason.Reason) {
	for _, m := range replica.Namesakes(s.People, c) {
		switch {
		case m.ID == s.People.Coop:
			all = append(all, reason.New("newcomer/like-treasury", c.Name))
		case m.Root == c.Root:
			all = append(all, reason.New("newcomer/was-here", c.Name, m.Name, describeDeparture(s, m)))
		case m.Gone():
			all = append(all, reason.New("newcomer/like-gone", m.Name, describeDeparture(s, m), m.ID))
		case !lookalike.Alike(m.Name, c.Name):
			all = append(all, reason.New("newcomer/like-former", m.Name, distinguish(s, m)))
		default:
			all = append(all, reason.New("newcomer/like-member", m.Name, distinguish(s, m)))
		}
	}
	return all
}

// Resembles says whom people could take somebody for who took another name.
func Resembles(s *coop.State, m member.Member, name string) (all []*reason.Reason) {
	m.Name = name
	for _, o := range NewLabels(s).Alike(m) {
		all = append(all, reason.New("rename/like-member", name, o.ID))
	}
	if lookalike.Contains(name, member.Treasury) {
		all = append(all, reason.New("newcomer/like-treasury", name))
	}
	return all
}
