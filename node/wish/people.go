package wish

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/keys"
)

// Admit admits a newcomer at the door, or, where this member is no sponsor, carries the card
// to the co-op so that a sponsor can.
type Admit struct {
	Who  string `json:"who"`           // the four words of the card, a name, or the beginning of the card's id
	Sure bool   `json:"yes,omitempty"` // although they could be taken for somebody else, or were here before
}

func (w Admit) Statements(a *Author) ([]Statement, error) {
	if !a.Me.Holds(member.Sponsor) {
		c, err := a.FindCard(w.Who)
		return []Statement{{Kind: member.KindIntroduce, Body: c.Bytes}}, err
	}
	card, err := w.findCard(a)
	if err != nil {
		return nil, err
	}
	s := a.admission(card)
	if why := desk.Doubts(a.State, card); why != nil && !w.Sure && a.checkStatement(s) == nil {
		return nil, reason.New("newcomer/doubted", why, card.Device)
	}
	return []Statement{s}, nil
}

// card returns the card that is meant. Four words are those of a card at the door, and nobody's name. Nobody stands in
// for another of their name who cannot be admitted.
func (w Admit) findCard(a *Author) (member.Card, error) {
	if _, byWords := keys.ParseCardWords(w.Who); byWords {
		c, err := a.FindCard(w.Who)
		return c.Card, err
	}
	return desk.OneCard(w.Who, a.pendingCards(), func(c member.Card) member.Card { return c })
}

// waiting returns one card of each device that waits at this door, or was carried to the co-op: the carried one of a
// device only where that at the door cannot be admitted.
func (a *Author) pendingCards() (all []member.Card) {
	for _, c := range a.AtDoor() {
		all = append(all, c.Card)
	}
	for _, w := range a.State.People.Carried.All() {
		i := slices.IndexFunc(all, func(c member.Card) bool { return c.Device == w.Card.Device })
		if i < 0 {
			all = append(all, w.Card)
		} else if a.checkStatement(a.admission(all[i])) != nil {
			all[i] = w.Card
		}
	}
	return all
}

func (a *Author) admission(c member.Card) Statement {
	return Statement{Kind: member.KindAdmit, Body: member.Admit(c, a.Key)}
}

// Rename gives this member another name.
type Rename struct {
	Name string `json:"name"`
	Sure bool   `json:"yes,omitempty"` // although they could be taken for somebody else
}

func (w Rename) Statements(a *Author) ([]Statement, error) {
	name, err := member.TidyName(w.Name)
	if err != nil {
		return nil, err
	}
	s := Statement{Kind: member.KindRename, Body: member.NewRename(name)}
	if why := desk.Resembles(a.State, a.Me, name); why != nil && !w.Sure && a.checkStatement(s) == nil {
		return nil, reason.New("rename/doubted", why)
	}
	return []Statement{s}, nil
}

// Leave takes this member out of the co-op.
type Leave struct {
	Coop string `json:"name"` // its name, by which they show that they mean it
}

func (w Leave) Statements(a *Author) ([]Statement, error) {
	people := a.State.People
	if w.Coop != people.Name {
		return nil, reason.New("leave/name", people.Name)
	}
	if people.IsTeller(a.Me.ID) {
		return nil, reason.New("leave/teller", a.ChangeTellers(a.Me.ID))
	}
	return []Statement{{Kind: member.KindLeave}}, nil
}

// TakeBackInvite takes back an invite that is not used up.
type TakeBackInvite struct {
	Invite string `json:"invite"` // its code, or the beginning of its key
}

func (w TakeBackInvite) Statements(a *Author) ([]Statement, error) {
	i, err := desk.FindInvite(a.State, w.Invite)
	if err != nil {
		return nil, err
	}
	return []Statement{{Kind: member.KindUninvite, Body: member.NewUninvite(i.Key)}}, nil
}

// RevokeDevice takes one of this member's devices out.
type RevokeDevice struct {
	Device string `json:"device"`
	SeatTo string `json:"seat_to,omitempty"` // which other one gets its teller's seat in the same act; "": it has none
	Words  string `json:"words,omitempty"`   // as for PassSeat
	Here   bool   `json:"here,omitempty"`    // yes, even if it is this very computer
}

func (w RevokeDevice) Statements(a *Author) ([]Statement, error) {
	from, err := desk.FindDevice(a.State.People, a.Me, w.Device)
	if err != nil {
		return nil, err
	}
	seated := slices.Contains(a.State.People.Tellers, from.Key)
	switch {
	case w.SeatTo != "" && !seated:
		return nil, reason.New("device/no-seat", from.Key)
	case w.SeatTo == "" && seated:
		return nil, reason.New("device/has-seat", from.Key, a.SeatAdvice(from.Key))
	case from.Key == a.Device && !w.Here:
		return nil, reason.New("device/this-one", from.Key)
	case seated:
		return a.passSeat(from.Key, w.SeatTo, w.Words, true)
	}
	return []Statement{{Kind: member.KindRevoke, Body: member.NewRevoke(from.Key)}}, nil
}

// PassSeat lets another of this member's devices keep the minutes in place of the one that
// does.
type PassSeat struct {
	To    string `json:"to"`
	Words string `json:"words,omitempty"` // the 24 words; "": this computer has the seat, or the words
}

func (w PassSeat) Statements(a *Author) ([]Statement, error) {
	for _, key := range a.Me.Devices {
		if slices.Contains(a.State.People.Tellers, key) {
			return a.passSeat(key, w.To, w.Words, false)
		}
	}
	return nil, reason.New("device/none-has-seat")
}

func (a *Author) passSeat(from record.Key, to, words string, revoke bool) ([]Statement, error) {
	next, err := desk.FindDevice(a.State.People, a.Me, to)
	if err != nil {
		return nil, err
	}
	var root *record.Private
	if from != a.Device {
		if root, err = a.Root(words); err != nil {
			return nil, err
		}
	}
	return []Statement{{Kind: member.KindSeatPass, Body: a.State.People.NewSeatPass(from, next.Key, revoke, root)}}, nil
}

// NameSpare says which 24 words follow this member's, should those be stolen or lost.
type NameSpare struct {
	Spare string `json:"spare"`           // as they stand on paper; no computer keeps them
	Words string `json:"words,omitempty"` // the present ones; "": they are on this computer
}

func (w NameSpare) Statements(a *Author) ([]Statement, error) {
	spare, err := keys.ParsePhrase(w.Spare)
	if err != nil {
		return nil, err
	}
	root, err := a.Root(w.Words)
	if err != nil {
		return nil, err
	}
	body := member.NewSpare(a.State.People.Coop, root, spare.Root().Public())
	return []Statement{{Kind: member.KindSpare, Body: body}}, nil
}

// Root returns the root key of this member, of the words that were typed or of those on this
// computer.
func (a *Author) Root(words string) (*record.Private, error) {
	if words == "" {
		words = a.Words
	}
	if words == "" {
		return nil, reason.New("words/needed")
	}
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		return nil, err
	}
	if phrase.Root().Public() != a.Me.Root {
		return nil, reason.New("words/of-another", a.Me.Name)
	}
	return phrase.Root(), nil
}
