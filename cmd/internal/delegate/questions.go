package delegate

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/seal"
	"coop/node/service/messages"
	"coop/node/view"
)

// relayQuestions writes the last two of the messages that package outside describes.
func (p *pass) relayQuestions(done map[record.ID]bool) {
	approved := func(m *messages.Message) bool {
		question, _ := p.home.State.Sealed.Get(m.About)
		return m.From == p.home.Me.ID && question.Header.About == outside.Topic
	}
	for _, m := range p.unseal(p.home, done, approved) {
		text := strings.TrimPrefix(m.text, outside.Approved)
		peers := outside.Peers(p.hub.State.Committed)
		if at, _, err := peers.ReadQuestion(text); err == nil {
			peer, _ := peers.Find(at)
			done[m.ID] = p.send(p.hub, peer.ID, outside.Relayed(p.hub.Me.ID, m.About), text)
		}
	}
	// The delegates take turns, because two who are online would both deliver it.
	turn := time.Duration(slices.Index(p.link.Terms.Delegates, p.home.Me.ID)) * grace
	received := func(m *messages.Message) bool {
		return m.To == p.hub.Me.ID && m.About != record.ID{} && p.hub.Now.Sub(m.Time).Abs() >= turn
	}
	for _, m := range p.unseal(p.hub, done, received) {
		at, text, err := outside.Peers(p.hub.State.Committed).ReadQuestion(m.text)
		owner, known := outside.Owner(&p.home.State.Acts, at.Code())
		if err != nil || !known { // it can never be delivered
			done[m.ID] = true
			continue
		}
		text = view.NameOf(p.hub.State, m.From) + " · " + text
		done[m.ID] = p.send(p.home, owner, outside.Relayed(m.From, m.About), text)
	}
}

type message struct {
	messages.Message
	text string
}

// unseal opens those of the user's recent messages that are wanted and not done.
func (p *pass) unseal(on side, done map[record.ID]bool, wanted func(*messages.Message) bool) (all []message) {
	if on.State.Sealed.Len() == 0 {
		return nil
	}
	_ = on.node.Read(p.ctx, func(v *view.View) { // the next pass reports a node that has stopped
		from := map[record.ID]int{}
		for _, m := range messages.Messages(v, record.ID{}) {
			if v.Now.Sub(m.Time).Abs() > outside.QuestionsLast || !wanted(m) {
				continue
			}
			from[m.From]++
			if from[m.From] > maxBatch || done[m.ID] {
				continue
			}
			if text, err := v.Unseal(m.ID); err == nil {
				all = append(all, message{*m, text})
			}
		}
	})
	return all
}

// send writes a private message, unless there is one about the same ID or nobody could read it. It reports whether
// that is settled.
func (p *pass) send(on side, to, about record.ID, text string) bool {
	err := p.do(on, func(a *command.Author) ([]command.Unsigned, error) {
		for _, t := range a.State.Sealed.All() {
			if t.Header.About == about {
				return nil, nil
			}
		}
		readers, err := messages.Readers(a.View, to, nil)
		if (err != nil && to != a.Me.ID) || len([]rune(text)) > sealed.MaxLen {
			return nil, nil
		}
		body, err := seal.Text(a.Coop, a.Device, sealed.Address{
			Purpose: sealed.Message, To: to, About: about, People: readers,
			Roles: messages.Roles(a.View, to, nil),
		}, text)
		return []command.Unsigned{{Kind: document.KindCreate, Body: body}}, err
	})
	return err == nil
}
