package view

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/lookalike"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/sync/replica"
)

// Labels gives people display names that cannot be mistaken for one another, and marks former members.
type Labels struct {
	Word     func(string) string // translates words that are not names; nil leaves them in English
	state    *coop.State
	roster   lazyRoster
	nominees map[record.ID]Nominee // built on first use
}

// NewLabels returns the labels for the people in s.
func NewLabels(s *coop.State) *Labels { return &Labels{state: s, roster: newLazyRoster(s.People)} }

// Of is like [Labels.Name], but also notes if the person left or was expelled.
func (l *Labels) Of(id record.ID) string { return l.label(id, true) }

// Name returns the name of an account's owner, for a sentence. If the name equals or resembles another person's or the
// treasury's, an ID prefix follows in brackets.
func (l *Labels) Name(id record.ID) string { return l.label(id, false) }

func (l *Labels) label(id record.ID, gone bool) string {
	if name, ok := l.roster.get().plain[id]; ok && !l.likeOwnTreasury(name) {
		return name
	}
	name := NameOf(l.state, id)
	if id == l.state.People.Coop {
		return l.translate(name)
	}
	m, ok := l.state.People.Person(id)
	if !ok {
		if l.state.Ledger != nil && l.state.Ledger.KindOf(id) == ledger.OwnerCapital {
			return l.translate("share capital") + " (" + name + ")"
		}
		if l.state.Ledger != nil && l.state.Ledger.KindOf(id) == ledger.OwnerPay {
			return l.payAccount(name)
		}
		if l.nominees == nil {
			l.nominees = ProposedWithoutDevice(l.state)
		}
		return cmp.Or(l.nominees[id].Name, name)
	}
	var marks []string
	if l.Alike(m) != nil || lookalike.Contains(m.Name, member.Treasury) || l.likeOwnTreasury(m.Name) {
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

// likeOwnTreasury reports whether a name resembles the treasury's in the reader's language, unless that is English.
func (l *Labels) likeOwnTreasury(name string) bool {
	own := l.translate(member.Treasury)
	return own != member.Treasury && lookalike.Contains(name, own)
}

func (l *Labels) translate(english string) string {
	if l.Word == nil {
		return english
	}
	return l.Word(english)
}

// Alike returns the other people, including awaited ones, whose current or former name equals or resembles that of m.
// Former members are left out unless m is one.
func (l *Labels) Alike(m member.Member) (others []member.Member) {
	return l.roster.get().like(m)
}

// NameOf returns the plain name of an account's owner.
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
	if o, ok := s.Ledger.Owners.Get(id); ok {
		return o.Name
	}
	return id.Short()
}

// Typed returns the command-line argument that identifies a person: their name if it is unambiguous and needs no
// quoting, and otherwise an ID prefix.
func Typed(s *coop.State, id record.ID) string {
	m, _ := s.People.Members.Get(id)
	if found, err := FindMember(s, m.Name); err != nil || found.ID != m.ID {
		return id.Short()
	}
	return shellSafeName(m.Name, id.Short())
}

// TypedDevice is like [Typed] for a device among those of its owner.
func TypedDevice(people *member.State, key record.Key) string {
	d, _ := people.Devices.Get(key)
	m, _ := people.Members.Get(d.Member)
	if found := devicesNamed(people, m, d.Name); len(found) != 1 || found[0].Key != key {
		return key.Short()
	}
	return shellSafeName(d.Name, key.Short())
}

// TypedSeat returns the command-line argument that proposes a device as a teller: its owner, followed by the device if
// they have several.
func TypedSeat(s *coop.State, key record.Key) string {
	d, _ := s.People.Devices.Get(key)
	m, _ := s.People.Members.Get(d.Member)
	isOther := func(other record.Key) bool { return other != key && s.People.Stands(other) }
	if !slices.ContainsFunc(m.Devices, isOther) {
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

// Units returns the codes of the co-op's units.
func Units(s *coop.State) (codes []string) {
	for _, u := range s.People.Units {
		codes = append(codes, u.Code)
	}
	return codes
}

// Owes returns the negative balances of an account's owner, as positive amounts.
func Owes(s *coop.State, id record.ID) (debts []reason.Amount) {
	for _, u := range s.People.Units {
		if a := s.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}); a.Balance < 0 {
			debts = append(debts, reason.Amount{N: -a.Balance, Unit: u.Code})
		}
	}
	return debts
}

// distinguish describes a person so that they can be told from others with the same name.
func distinguish(s *coop.State, m member.Member) *reason.Reason {
	if m.Gone() {
		return reason.New("member/apart-gone", m.ID, m.Name, describeDeparture(s, m))
	}
	if m.WithoutDevice() {
		return reason.New("deviceless/apart", m.ID, m.Name)
	}
	if m.SponsoredBy != (record.ID{}) {
		return reason.New("member/apart", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since), m.SponsoredBy)
	}
	return reason.New("member/apart-founder", m.ID, m.Name, m.Status.String(), time.UnixMilli(m.Since))
}

// describeDeparture says whether a former member left or was expelled, and what they owe unless the
// bylaws keep balances private.
func describeDeparture(s *coop.State, m member.Member) *reason.Reason {
	code := "gone/left"
	if m.Status == member.StatusExpelled {
		code = "gone/expelled"
	}
	if debts := Owes(s, m.ID); debts != nil && s.People.Bylaws.Text(member.Privacy) != member.PrivacyBalances {
		return reason.New(code+"-owing", debts)
	}
	return reason.New(code)
}

// Doubts returns the warnings that a sponsor should see before approving a join request: whom the applicant could be
// mistaken for, or who they used to be.
func Doubts(s *coop.State, c member.JoinRequest) (all []*reason.Reason) {
	for _, m := range replica.Namesakes(s.People, c) {
		switch {
		case m.ID == s.People.Coop:
			all = append(all, reason.New("newcomer/like-treasury", c.Name))
		case s.People.Linked(m.ID):
		case m.WithoutDevice() && !m.Gone():
			all = append(all, reason.New("deviceless/namesake", m.Name))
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

// Resembles returns warnings about whom m could be mistaken for after taking a new name.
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
