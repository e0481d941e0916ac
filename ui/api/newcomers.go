package api

import (
	"context"
	"time"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// Newcomer is who shows a card at this node's door.
	Newcomer struct {
		ID     record.Key `json:"id"` // of the card: the key of the computer that shows it
		Name   string     `json:"name"`
		Device string     `json:"device"`
		Of     *Who       `json:"of,omitempty"` // whose keys are lost, by what the card says
		Seen   time.Time  `json:"seen"`
		// of the card, for people to compare by voice with what the other computer shows
		Words string `json:"words"`
		Asks  *Said  `json:"asks"` // what for, and what to do
		// whom they could be taken for, or who they were
		Doubts []*Said `json:"doubts,omitempty"`
		By     *Who    `json:"by,omitempty"` // who carried the card to the sponsors, and saw its words
	}

	// NewcomersA is an answer.
	NewcomersA struct {
		Newcomers []Newcomer `json:"newcomers"`
		Hidden    int        `json:"hidden,omitempty"`  // more cards that ask for the recovery of somebody
		Carried   []Newcomer `json:"carried,omitempty"` // who waits at another member's node
	}

	// RefuseQ refuses a join request on this computer.
	RefuseQ struct {
		Who string `json:"who"` // the request's verification code, the name in it, or a prefix of its ID
	}

	// RefuseA identifies the join request that was refused.
	RefuseA struct {
		ID   record.Key `json:"id"`
		Name string     `json:"name"`
	}
)

func (v *View) newcomers(Nothing) (NewcomersA, error) {
	cards, hidden := desk.Shown(v.AtDoor())
	out := NewcomersA{Newcomers: []Newcomer{}, Hidden: hidden}
	for _, c := range cards {
		out.Newcomers = append(out.Newcomers, v.card(c))
	}
	out.Carried = v.carried()
	return out, nil
}

// carried are some of the newcomers who wait at the doors of members that are no sponsors, and not here.
func (v *View) carried() (all []Newcomer) {
	for _, w := range v.Forwarded() {
		all = append(all, v.carriedCard(w))
	}
	return all
}

func (v *View) carriedCard(w member.Carried) Newcomer {
	by, card := v.who(w.By), desk.Card{Card: w.Card}
	out := Newcomer{
		ID: w.Card.Device, Name: w.Card.Name, Device: w.Card.DeviceName,
		Seen: time.UnixMilli(v.recordTime(w.Record)).UTC(),
		Asks: v.say(v.Wants(card)), By: &by,
	}
	for _, why := range desk.Doubts(v.State, w.Card) {
		out.Doubts = append(out.Doubts, v.say(why))
	}
	return out
}

func (v *View) card(c desk.Card) Newcomer {
	out := Newcomer{
		ID: c.Card.Device, Name: c.Card.Name, Device: c.Card.DeviceName, Seen: c.Seen.UTC(), Words: c.Words(),
		Asks: v.say(v.Wants(c)),
	}
	if c.Recovers() {
		of := v.who(c.Card.Recovers)
		out.Of = &of
		return out
	}
	for _, why := range desk.Doubts(v.State, c.Card) {
		out.Doubts = append(out.Doubts, v.say(why))
	}
	return out
}

func (s *Server) refuse(ctx context.Context, q RefuseQ) (RefuseA, error) {
	card, err := s.node.Refuse(ctx, q.Who)
	return RefuseA{ID: card.Device, Name: card.Name}, err
}
