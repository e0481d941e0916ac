package networks

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/node/outside"
	"coop/node/service/messages"
	"coop/node/view"
)

// deliveredToSelf reports whether m is a question from another co-op that the user must answer. Their own computer
// wrote it, so it does not count as unread.
func deliveredToSelf(v *view.View, m *messages.Message) bool {
	people := v.State.People
	me := v.Me.ID
	return m.From == me && (m.To == me || (people.WithoutDevice(m.To) && people.ActsFor(me, m.To))) && isRelayed(v, m)
}

// isRelayed reports whether m is a question from another co-op. Such a message is about nothing that this co-op has.
func isRelayed(v *view.View, m *messages.Message) bool {
	_, isRecord := v.Coop.History().Find(m.About)
	return !isRecord && m.About != record.ID{} && m.About != outside.Topic && v.State.TradeParties(m.About) == nil
}

// ReplyWarning warns that a reply to a person would not reach the member of another co-op whose question is their
// latest message. It returns nil for any other conversation.
func ReplyWarning(v *view.View, to record.ID) *reason.Reason {
	if _, linked := v.State.Network.Link(); !linked {
		return nil
	}
	all := messages.Messages(v, to)
	latest := slices.IndexFunc(all, func(m *messages.Message) bool { return m.From == to })
	if latest < 0 || !isRelayed(v, all[latest]) || v.Now.Sub(all[latest].Time) >= outside.QuestionsLast {
		return nil
	}
	return reason.New("caution/network-reply", to)
}

// NetworkQuestions returns the latest questions for other co-ops that the user can pass on as a delegate.
func NetworkQuestions(v *view.View) (all []*messages.Message) {
	if link, _ := v.State.Network.Link(); !link.IsDelegate(v.State.People, v.Me) {
		return nil
	}
	about := messages.InboxOf(v).About
	for _, m := range about[outside.Topic] {
		if about[m.ID] == nil && v.Now.Sub(m.Time) < outside.QuestionsLast {
			all = append(all, m)
		}
	}
	all = view.Interleave(all, func(m *messages.Message) record.ID { return m.From })
	return all[:min(len(all), network.MaxListed)]
}
