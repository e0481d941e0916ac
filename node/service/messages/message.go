package messages

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/node/view"
)

// Message is the unencrypted header of a private message that names the user as a reader. [view.View.Unseal] has its
// text.
type Message struct {
	ID, From, To, About record.ID

	// With says whose conversation it is in: the recipient of the user's own message, and otherwise its author. A
	// helper's reply is in the same conversation as the message that it answers.
	With record.ID
	Time time.Time // by the author's clock

	place   int       // its position in this node's order of arrival, from 1
	settled bool      // whether it is the user's, was answered, needs no attention, or is older than this device
	onSlip  bool      // whether it is the note that came with a slip
	sentFor record.ID // see [sentFor]
}

// Inbox caches the user's messages, without their texts. All its lists are newest first.
type Inbox struct {
	accounts    []record.ID // see [findMessages]
	all         []*Message
	people      []record.ID
	with, About map[record.ID][]*Message
}

// InboxOf returns the index of the user's own messages. It is cached and must not be modified.
func InboxOf(v *view.View) *Inbox {
	v = v.Own()
	s := v.State
	if s.Sealed.Len() == 0 || v.Cache == nil {
		return &Inbox{}
	}
	accounts := s.People.HelpedBy(v.Me)
	if v.Me.Holds(member.Treasurer) || v.Me.Holds(member.Auditor) {
		accounts = append(accounts, s.People.Coop)
	}
	type version struct {
		sizes    [5]int
		user     record.Key
		accounts string
	}
	sizes := [...]int{s.Sealed.Len(), s.Erased.Len(), s.Erasures.Len(), s.People.Register.Len(), s.People.Persons.Len()}
	now := version{sizes, v.Me.Root, string(record.Marshal(accounts))}
	return view.Derive(v, "inbox", now, func() *Inbox { return scanMessages(v, accounts) })
}

// findMessages returns the messages that name the user or any root key which they have had, and those that they read
// through a role of one of accounts.
func findMessages(v *view.View, accounts []record.ID) (refs []history.Ref) {
	found := map[record.ID]bool{}
	add := func(id record.ID) {
		if ref, held := v.Coop.History().Find(id); held && !found[id] && !v.State.Erasures.Has(id) {
			refs, found[id] = append(refs, ref), true
		}
	}
	for root, person := range v.State.People.Persons.All() {
		if person == v.Me.ID {
			for id := range v.State.SealedNaming(sealed.Message, root) {
				add(id)
			}
		}
	}
	for _, account := range accounts {
		for id := range v.State.SealedNaming(sealed.Message, account) {
			if t, _ := v.State.Sealed.Get(id); v.Reads(t) {
				add(id)
			}
		}
	}
	return refs
}

// isSlipNote reports whether a message is the note that came with a slip.
func isSlipNote(v *view.View, t sealed.Text, ref history.Ref) bool {
	h := v.Coop.History()
	p, _ := v.State.Ledger.Payments.Get(t.Header.About)
	slip, held := h.Find(p.ID)
	return held && v.State.Ledger.StatedDay(p) != 0 && h.At(slip).Device == t.Device &&
		h.At(slip).Depth+1 == h.At(ref).Depth
}

// scanMessages arranges the result of [findMessages].
func scanMessages(v *view.View, accounts []record.ID) *Inbox {
	in := &Inbox{accounts: accounts, with: map[record.ID][]*Message{}, About: map[record.ID][]*Message{}}
	h, refs := v.Coop.History(), findMessages(v, accounts)
	slices.SortStableFunc(refs, func(a, b history.Ref) int { return int(h.At(b).Depth) - int(h.At(a).Depth) })
	came, _ := h.IntroducedBy(v.Device)
	replies := map[record.ID]history.Ref{} // the user's latest in each conversation, apart from notes
	helped := pastHelpers(v, refs)
	for _, ref := range refs {
		t, _ := v.State.Sealed.Get(h.ID(ref))
		from, known := v.State.People.Persons.Get(t.Owner)
		to, addressed := v.State.People.Person(t.Header.To)
		if !known || !addressed {
			continue
		}
		m := &Message{ID: t.ID, From: from, To: to.ID, About: t.Header.About, With: from,
			Time: time.UnixMilli(t.Created), place: int(ref) + 1, onSlip: isSlipNote(v, t, ref)}
		m.sentFor = sentFor(v, m, t, helped)
		ours := from == v.Me.ID || (to.ID != v.Me.ID && (m.sentFor == v.Me.ID || slices.Contains(accounts, m.sentFor)))
		m.With = cmp.Or(m.sentFor, from)
		if ours {
			m.With = to.ID
			if replies[to.ID] == 0 && m.About == (record.ID{}) {
				replies[to.ID] = ref
			}
		}
		onlyByRole := len(t.Header.Roles) > 0 && !slices.Contains(t.Header.Roots, v.Me.Root)
		m.settled = ours || h.InPast(ref, came) || h.InPast(ref, replies[m.With]) || onlyByRole || m.onSlip
		if len(in.with[m.With]) == 0 {
			in.people = append(in.people, m.With)
		}
		in.all, in.with[m.With] = append(in.all, m), append(in.with[m.With], m)
		in.About[m.About] = append(in.About[m.About], m)
	}
	return in
}

// Correspondents returns the people with whom the user has a conversation, the latest first.
func Correspondents(v *view.View) []record.ID { return InboxOf(v).people }

// Messages returns the user's conversation with a person, or all their messages if that is zero, newest first. The
// caller must not modify them.
func Messages(v *view.View, with record.ID) []*Message {
	if with == (record.ID{}) {
		return InboxOf(v).all
	}
	return InboxOf(v).with[with]
}

// HasConversation reports whether the user's messages with a person are more than the notes on slips.
func HasConversation(v *view.View, with record.ID) bool {
	return slices.ContainsFunc(Messages(v, with), func(m *Message) bool { return !m.onSlip })
}

// TradeMessages returns what the parties of a payment or a deal, and their helpers, have written about it for the user
// to read, oldest first. A payment also has the messages about the request that it settles, and a slip has those
// of whoever entered it.
func TradeMessages(v *view.View, trade record.ID) []*Message {
	about := InboxOf(v).About
	if len(about) == 0 {
		return nil
	}
	all := slices.Clone(about[trade])
	if p, _ := v.State.Ledger.Payments.Get(trade); !p.Asked && p.Request != (record.ID{}) {
		all = append(all, about[p.Request]...)
	}
	slices.Reverse(all)
	return slices.DeleteFunc(all, func(m *Message) bool {
		t, _ := v.State.Sealed.Get(m.ID)
		return !v.State.IsHelpersNote(t) && !actsForAny(v, m.From, v.State.TradeParties(trade))
	})
}

// ConversationThread returns the ID under which a person's messages are muted. See [view.View.Hears].
func ConversationThread(with record.ID) record.ID {
	return view.DismissKey(TaskMessage, "thread", with)
}

func readUpTo(v *view.View, with record.ID) int {
	if i := slices.IndexFunc(v.ReadMarks, func(r view.ReadMark) bool { return r.With == with }); i >= 0 {
		return v.ReadMarks[i].Place
	}
	return 0
}

// IsUnread reports whether the user has neither seen a message on this device nor answered it on any.
func IsUnread(v *view.View, m *Message) bool { return !m.settled && m.place > readUpTo(v, m.With) }

// Unread counts the unread messages of a conversation, and returns the mark with which they would be read.
func Unread(v *view.View, with record.ID) (n int, mark view.ReadMark) {
	return InboxOf(v).unread(v, with)
}

func (in *Inbox) unread(v *view.View, with record.ID) (n int, mark view.ReadMark) {
	upTo := readUpTo(v, with)
	for _, m := range in.with[with] {
		if m.settled || m.place <= upTo {
			continue
		}
		n++
		if m.place > mark.Place {
			mark = view.ReadMark{With: with, Place: m.place, Last: m.ID}
		}
	}
	return n, mark
}
