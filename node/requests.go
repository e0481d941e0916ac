package node

import (
	"bytes"
	"sync"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/keys"
	"coop/sync/replica"
)

// card remembers a newcomer at the door. Another computer of this person, with a code that this
// node made, gets its device card at once.
func (n *Node) card(e replica.Event) {
	if req, err := member.ParseDeviceRequest(e.Card); err == nil {
		n.addDevice(req)
		return
	}
	card, err := member.ParseCard(e.Card)
	if err != nil || n.refusals.has(card) { // the refusal may be newer than the event
		return
	}
	c := n.cards[e.Device]
	fresh := !bytes.Equal(c.Bytes, e.Card) // also who took another code meanwhile, with the keys it had
	if fresh {
		m, _ := n.coop.People().Members.Get(card.Recovers)
		c = desk.Card{Card: card, Bytes: e.Card, Root: m.Root}
		c.Words = sync.OnceValue(func() string { return keys.CardWords(card.Root, card.Device) })
	}
	c.Seen, c.Session = n.cfg.Now(), e.Session
	n.cards[e.Device] = c
	desk.DropCards(n.cards, n.replica.Peers(), n.coop.Introduced)
	if fresh {
		n.events.announce(n.desk().Wants(c), e.Device)
	}
}

// addDevice signs the card of another computer of this person, which came with a code that
// this node made.
func (n *Node) addDevice(req member.DeviceRequest) {
	phrase, err := keys.ParsePhrase(n.cfg.Home.Secrets().Words)
	if err != nil || n.vigil.Blocked() != nil {
		return // nothing can be signed here: the code stays good
	}
	for _, inv := range n.cfg.Home.DeviceInvites() {
		if n.clock.Trusted() != nil {
			return // whether it has ended cannot be said
		}
		if n.cfg.Now().UnixMilli() > inv.Expires {
			continue
		}
		card, err := req.Grant(n.coop.History().Coop(), inv.Key, phrase.Root())
		if err != nil {
			continue
		}
		if err := n.cfg.Home.DropDeviceInvite(inv.Key); err != nil {
			n.cfg.Log.Error("device code not struck off", "error", err)
			return
		}
		if _, err := n.replica.Write(n.cfg.Now(), member.KindDeviceAdd, card.Encode()); err != nil {
			n.events.say(reason.New("device/not-added", err))
		}
		return
	}
}
