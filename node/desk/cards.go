package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/keys"
	"coop/sync/replica"
)

// Card is a signed join or recovery request that a device has presented to this node.
type Card struct {
	Card    member.Card
	Bytes   []byte    // the request as it was signed
	Seen    time.Time // when it was first presented
	Session replica.SessionID
	Root    record.Key    // for a recovery, the member's root key when the request was first seen
	Words   func() string // returns the verification code, see [WordsOf]; the first call takes about 10 ms
	InFile  bool          // whether it came in a sync file, and so outlasts sessions and restarts
}

// Recovers reports whether c asks to recover the account of a member who lost their keys.
func (c Card) Recovers() bool { return c.Card.Recovers != (record.ID{}) }

// Earlier orders requests by arrival.
func (c Card) Earlier(o Card) int {
	return cmp.Or(c.Seen.Compare(o.Seen), cmp.Compare(c.Session, o.Session), c.Card.Device.Compare(o.Card.Device))
}

// maxJoinCards is how many join requests a node remembers.
const maxJoinCards = 64

// DropCards bounds the requests that a node remembers. It drops recovery requests whose session has ended, because
// anyone can present one without an invitation. The function in reports whether a device has been admitted.
//
// If there are too many join requests, it drops one from the invitation with the most requests, so that a public
// invitation cannot crowd out the holders of others. Among those it prefers the oldest that is no longer waiting, and
// otherwise the newest. Recovery requests from sync files have no session, and count as those of one invitation.
func DropCards(cards map[record.Key]Card, peers []replica.Peer, in func(record.Key) bool) {
	open, with := map[replica.SessionID]bool{}, map[record.Key]int{}
	for _, p := range peers {
		open[p.Session] = true
	}
	var joins []Card
	for device, card := range cards {
		switch {
		case !card.Recovers() || card.InFile:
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

// WordsOf returns the four-word verification code of an encoded join or recovery request, which people compare by
// voice. It returns "" for other input, and takes about 10 ms.
func WordsOf(card []byte) string {
	c, err := member.ParseCard(card)
	if err != nil {
		return ""
	}
	return keys.CardWords(c.Root, c.Device)
}

// AtDoor returns the pending join and recovery requests, oldest first. It leaves out devices that were admitted, and
// recoveries of members whose root key has changed since.
func (d *Desk) AtDoor() []Card {
	cards := slices.DeleteFunc(slices.Clone(d.Cards), func(c Card) bool {
		m, _ := d.State.People.Members.Get(c.Card.Recovers)
		return d.State.People.Devices.Has(c.Card.Device) || m.Root != c.Root
	})
	slices.SortFunc(cards, Card.Earlier)
	return cards
}

// maxRecoveriesShown is how many recovery requests for one member are shown.
const maxRecoveriesShown = 4

// Shown limits the recovery requests per member, and returns how many it left out. An expelled person can present any
// number of them in any member's name, so the real one may be among those left out. [Desk.FindCard] still finds it by
// its verification code.
func Shown(all []Card) (shown []Card, hidden int) {
	of := map[record.ID]int{}
	for _, c := range all {
		who := c.Card.Recovers
		if c.Recovers() {
			of[who]++
			if of[who] > maxRecoveriesShown {
				hidden++
				continue
			}
		}
		shown = append(shown, c)
	}
	return shown, hidden
}

// Wants describes a join or recovery request and how to answer it.
func (d *Desk) Wants(c Card) *reason.Reason {
	if !c.Recovers() {
		if doubts := Doubts(d.State, c.Card); doubts != nil {
			return reason.New("newcomer/joins-doubted", c.Card.Name, c.Card.Device, doubts)
		}
		return reason.New("newcomer/joins", c.Card.Name, c.Card.Device)
	}
	return reason.New("newcomer/recovers", c.Card.Recovers, d.NewKeys(c.Card))
}

// NewKeys says how to propose the recovery that c requests. If the member is a teller, the same proposal must name
// other tellers.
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

// FindCard returns the pending request that has a verification code, a name or an ID prefix.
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

// OneCard returns the only element of cards whose request has a name or an ID prefix. If several match, the error
// lists their IDs.
func OneCard[T any](typed string, cards []T, card func(T) member.Card) (found T, err error) {
	typed = strings.TrimSpace(typed)
	var keys []record.Key
	for _, t := range cards {
		c := card(t)
		if text.Same(c.Name, typed) || parse.MatchesID(c.Device, typed) {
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
