package node

import (
	"bytes"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/node/keys"
	"coop/sync/replica"
)

// handleRequest adds a join or recovery request to the pending ones and
// announces it. A request from another device of the user goes to
// [Node.addDevice] instead.
func (n *Node) handleRequest(e replica.Event) {
	// A device card also parses as a device request, so it is tried first.
	if card, err := member.ParseDeviceCard(e.Card); err == nil && e.Session == 0 {
		n.addRecovering(card)
		return
	}
	if req, err := member.ParseDeviceRequest(e.Card); err == nil {
		n.addDevice(req)
		return
	}
	card, err := member.ParseCard(e.Card)
	if err != nil || n.refusals.has(card) { // the refusal may be newer than the event
		return
	}
	c := n.cards[e.Device]
	fresh := !bytes.Equal(c.Bytes, e.Card) // also true if a known device returns with a new invitation
	if fresh {
		m, _ := n.coop.People().Members.Get(card.Recovers)
		c = newRequest(card, e.Card, m.Root)
	}
	c.Seen, c.Session = n.cfg.Now(), e.Session
	c.InFile = c.InFile || e.Session == 0
	n.cards[e.Device] = c
	desk.DropCards(n.cards, n.replica.Peers(), n.coop.Introduced)
	if e.Session == 0 {
		n.saveFileRequests()
	}
	if fresh {
		n.events.announce(n.view().Wants(c), e.Device)
	}
}

func newRequest(card member.Card, encoded []byte, root record.Key) desk.Card {
	words := sync.OnceValue(func() string { return keys.CardWords(card.Root, card.Device) })
	return desk.Card{Card: card, Bytes: encoded, Root: root, Words: words}
}

// addDevice authorizes another device of the user, if its request matches an
// unexpired invitation that this node created. The invitation is used up.
func (n *Node) addDevice(req member.DeviceRequest) {
	phrase, err := keys.ParsePhrase(n.cfg.Home.Secrets().Words)
	if err != nil || n.vigil.Blocked() != nil {
		return // the node cannot sign, so the invitation stays valid
	}
	for _, inv := range n.cfg.Home.DeviceInvites() {
		if n.clock.Trusted() != nil {
			return // expiry cannot be judged with a suspect clock
		}
		if n.cfg.Now().UnixMilli() > inv.Expires {
			continue
		}
		card, err := req.Grant(n.coop.History().Coop(), inv.Key, phrase.Root())
		if err != nil {
			continue
		}
		if err := n.cfg.Home.DropDeviceInvite(inv.Key); err != nil {
			n.cfg.Log.Error("cannot mark the device invitation as used", "error", err)
			return
		}
		if err = n.coop.TryAutomatic(n.cfg.Home.Device().Public(), member.KindDeviceAdd, card.Encode()); err == nil {
			_, err = n.replica.Write(n.cfg.Now(), member.KindDeviceAdd, card.Encode())
		}
		if err != nil {
			n.events.say(reason.New("device/not-added", err))
		}
		return
	}
}
