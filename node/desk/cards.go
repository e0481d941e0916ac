package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/keys"
	"coop/sync/replica"
)

// Card is a join or recovery card that a newcomer shows at this node's door.
type Card struct {
	Card    member.Card
	Bytes   []byte
	Seen    time.Time
	Session replica.SessionID
	Root    record.Key    // of who is to be recovered, when the card was first seen
	Words   func() string // see WordsOf; the first call takes some 10 ms
}

// Recovers reports whether it is the card of somebody whose keys are lost.
func (c Card) Recovers() bool { return c.Card.Recovers != (record.ID{}) }

// Earlier puts first who came first.
func (c Card) Earlier(o Card) int {
	return cmp.Or(c.Seen.Compare(o.Seen), cmp.Compare(c.Session, o.Session), c.Card.Device.Compare(o.Card.Device))
}

// cardsMost is how many newcomers with a code are remembered at the door.
const maxJoinCards = 64

// DropCards forgets the cards for recoveries whose sessions are over, which take no code to show, and one of too many
// others. That one came with the code that most have, such as one on a wall: so they push nobody out who has another.
// Of these go first who does not wait here any more, the earliest first, and then who came last.
func DropCards(cards map[record.Key]Card, peers []replica.Peer, in func(record.Key) bool) {
	open, with := map[replica.SessionID]bool{}, map[record.Key]int{}
	for _, p := range peers {
		open[p.Session] = true
	}
	var joins []Card
	for device, card := range cards {
		switch {
		case !card.Recovers():
			joins = append(joins, card)
			with[card.Card.Invite]++
		case !open[card.Session]:
			delete(cards, device)
		}
	}
	if len(joins) <= maxJoinCards {
		return
	}
	waits := func(card Card) bool { return open[card.Session] && !in(card.Card.Device) }
	first := slices.MinFunc(joins, func(a, b Card) int {
		switch most := cmp.Compare(with[b.Card.Invite], with[a.Card.Invite]); {
		case most != 0:
			return most
		case waits(a) && waits(b):
			return b.Earlier(a)
		case waits(a):
			return 1
		case waits(b):
			return -1
		}
		return a.Earlier(b)
	})
	delete(cards, first.Card.Device)
}

// WordsOf returns the four words of a join or recovery card, for people to compare by voice;
// "" of any other. It takes some 10 ms.
func WordsOf(card []byte) string {
	c, err := member.ParseCard(card)
	if err != nil {
		return ""
	}
	return keys.CardWords(c.Root, c.Device)
}

// AtDoor returns the cards that still ask for something, the longest here first: none of
// who is in, and none of who has other keys since.
func (d *Desk) AtDoor() []Card {
	cards := slices.DeleteFunc(slices.Clone(d.Cards), func(c Card) bool {
		m, _ := d.State.People.Members.Get(c.Card.Recovers)
		return d.State.People.Devices.Has(c.Card.Device) || m.Root != c.Root
	})
	slices.SortFunc(cards, Card.Earlier)
	return cards
}

// recoveriesShown is how many cards for the recovery of one person are shown.
const maxRecoveriesShown = 4

// Shown leaves out what is too much for one person, and says how many cards that are. Whoever
// was put out can show any number, in any member's name, and hold a place with each; so the
// true one need not be among those shown, and is found by its words.
func Shown(all []Card) (shown []Card, hidden int) {
	of := map[record.ID]int{}
	for _, c := range all {
		if who := c.Card.Recovers; c.Recovers() {
			if of[who]++; of[who] > maxRecoveriesShown {
				hidden++
				continue
			}
		}
		shown = append(shown, c)
	}
	return shown, hidden
}

// Wants says what who shows a card wants, and what to do.
func (d *Desk) Wants(c Card) *reason.Reason {
	if !c.Recovers() {
		if doubts := Doubts(d.State, c.Card); doubts != nil {
			return reason.New("newcomer/joins-doubted", c.Card.Name, c.Card.Device, doubts)
		}
		return reason.New("newcomer/joins", c.Card.Name, c.Card.Device)
	}
	return reason.New("newcomer/recovers", c.Card.Recovers, d.NewKeys(c.Card))
}

// NewKeys says how to propose the new keys of a card for somebody. Who keeps the minutes
// gives up the seat in the same decision.
func (d *Desk) NewKeys(c member.Card) *reason.Reason {
	people := d.State.People
	if !people.IsTeller(c.Recovers) {
		return reason.New("recover/propose", c.Recovers, c.Device)
	}
	var away []record.Key
	for _, key := range d.State.Minuted.People.Tellers {
		if device, _ := people.Devices.Get(key); device.Member == c.Recovers && !d.Reached(key) {
			away = append(away, key)
		}
	}
	if len(d.State.Minuted.People.Tellers)-len(away) < d.Needs() {
		return reason.New("recover/tellers-first", c.Recovers, d.replaceTellers(away))
	}
	seats := d.Suggest(But(c.Recovers))
	if seats == nil {
		return reason.New("tellers/nobody-else")
	}
	return reason.New("recover/propose-seat", c.Recovers, c.Device, seats)
}

// FindCard returns the card of a newcomer at this node's door, by its words, by name or by
// the beginning of its id.
func (d *Desk) FindCard(typed string) (Card, error) {
	all := d.AtDoor()
	if words, ok := keys.ParseCardWords(typed); ok {
		if i := slices.IndexFunc(all, func(c Card) bool { return c.Words() == words }); i >= 0 {
			return all[i], nil
		}
		return Card{}, reason.New("card/no-such-words", words)
	}
	return OneCard(typed, all, func(c Card) member.Card { return c.Card })
}

// OneCard returns the card that a name or the beginning of its id means. Two with one name
// are told apart by the id.
func OneCard[T any](typed string, cards []T, card func(T) member.Card) (found T, err error) {
	typed = strings.TrimSpace(typed)
	var keys []record.Key
	for _, t := range cards {
		c := card(t)
		begins := len(typed) >= minPrefix && strings.HasPrefix(c.Device.String(), strings.ToLower(typed))
		if text.Same(c.Name, typed) || begins {
			found = t
			keys = append(keys, c.Device)
		}
	}
	switch len(keys) {
	case 0:
		return found, reason.New("card/none", typed)
	case 1:
		return found, nil
	}
	return found, reason.New("card/several", typed, len(keys), keys)
}
