package messages

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
	"coop/node/view"
)

// TaskMessage says that one person has sent messages which the user has not read.
const TaskMessage view.TaskKind = "message"

// maxMessageTasks bounds the senders who are listed as tasks. The others are only counted.
const maxMessageTasks = 20

// Message is the unencrypted header of a private message that names the user as a reader. [view.View.Unseal] has its
// text.
type Message struct {
	ID, From, To, About record.ID

	// With says whose conversation it is in: the recipient of the user's own message, and otherwise its author. A
	// helper's reply is in the same conversation as the message that it answers.
	With record.ID
	Time time.Time // by the author's clock

	place   int       // its position in this node's order of arrival, from 1
	settled bool      // whether it is the user's, was answered, is no news, or is older than this device
	onSlip  bool      // whether it is the note that came with a slip
	sentFor record.ID // see [sentFor]
}

// inbox caches the user's messages, without their texts. All its lists are newest first.
type inbox struct {
	accounts    []record.ID // see [findMessages]
	all         []*Message
	people      []record.ID
	with, About map[record.ID][]*Message
}

func InboxOf(v *view.View) *inbox {
	v = v.Own()
	s := v.State
	if s.Sealed.Len() == 0 || v.Cache == nil {
		return &inbox{}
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
	return view.Derive(v, "inbox", now, func() *inbox { return scanMessages(v, accounts) })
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
func scanMessages(v *view.View, accounts []record.ID) *inbox {
	in := &inbox{accounts: accounts, with: map[record.ID][]*Message{}, About: map[record.ID][]*Message{}}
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

func actsForAny(v *view.View, person record.ID, accounts []record.ID) bool {
	return slices.ContainsFunc(accounts, func(account record.ID) bool {
		return account == person || v.State.People.ActsFor(person, account)
	})
}

// MessageReaders returns who would read a message to a person, apart from the user. If it is about a trade of theirs
// with an account that the user uses, parties are the trade's accounts, and their helpers read it too.
func MessageReaders(v *view.View, to record.ID, parties []record.ID) ([]record.ID, error) {
	people, me := v.State.People, v.Own().Me.ID
	cannotRead := func(id record.ID) bool { m, _ := people.Members.Get(id); return !seal.CanRead(m) }
	readers := []record.ID{to}
	switch m, isPerson := people.Members.Get(to); {
	case !isPerson && !people.Awaited.Has(to):
		return nil, reason.New("message/coop-account")
	case to == v.Me.ID:
		return nil, reason.New("message/to-self")
	case isPerson && m.WithoutDevice() && !m.Gone():
		if readers = v.State.HelpersOf(to); len(readers) == 0 {
			return nil, reason.New("message/no-helper", to)
		}
	case cannotRead(to):
		return nil, reason.New("message/unreachable", to)
	}
	if slices.Contains(parties, to) && actsForAny(v, me, parties) {
		for _, party := range parties {
			readers = append(append(readers, party), v.State.HelpersOf(party)...)
		}
	} else if account := repliesFor(v, to); account != (record.ID{}) {
		readers = append(readers, v.State.HelpersOf(account)...)
	}
	readers = slices.DeleteFunc(readers, func(id record.ID) bool { return id == me || cannotRead(id) })
	return record.SortIDs(readers), nil
}

// MessageRoles returns the roles through which such a message follows the members without a device whom it is for.
func MessageRoles(v *view.View, to record.ID, parties []record.ID) (roles []sealed.Role) {
	if !slices.Contains(parties, to) || !actsForAny(v, v.Own().Me.ID, parties) {
		parties = []record.ID{to}
		if account := repliesFor(v, to); account != (record.ID{}) {
			parties = append(parties, account)
		}
	}
	for _, party := range parties {
		if v.State.People.WithoutDevice(party) {
			roles = append(roles, sealed.Role{Name: sealed.Paper, Of: party})
		}
	}
	return roles
}

// FindMessageSubject returns the listing, deal or payment that has an ID prefix, or zero if typed is empty.
func FindMessageSubject(s *coop.State, typed string) (record.ID, error) {
	if typed == "" {
		return record.ID{}, nil
	}
	l, _ := view.FindListing(s, typed)
	x, _ := view.FindDeal(s, typed)
	p, _ := view.FindPayment(s, typed)
	switch found := record.SortIDs([]record.ID{{}, l.ID, x.ID, p.ID})[1:]; len(found) {
	case 0:
		return record.ID{}, reason.New("message/no-subject", typed)
	case 1:
		return found[0], nil
	default:
		return record.ID{}, reason.New("id/several", typed, len(found))
	}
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
	upTo := readUpTo(v, with)
	for _, m := range InboxOf(v).with[with] {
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

// messageTasks has one task for each sender. Its sentence names nobody, because tasks become reminders.
func messageTasks(v *view.View) (list view.TaskList) {
	for _, with := range Correspondents(v) {
		if n, mark := Unread(v, with); n > 0 && v.Hears(ConversationThread(with)) != view.Quiet {
			list.AddUpTo(maxMessageTasks, view.Task{
				What: reason.New("task/message"), People: []record.ID{with},
				Dismiss: view.DismissKey(TaskMessage, mark.Last),
			})
		}
	}
	return list
}

// ReadMessageTasks returns the keys of the latest tasks that reading has ended, for [service.Ignored].
func ReadMessageTasks(v *view.View) (keys []record.ID) {
	for _, mark := range v.ReadMarks[max(0, len(v.ReadMarks)-maxMessageTasks):] {
		keys = append(keys, view.DismissKey(TaskMessage, mark.Last))
	}
	return keys
}

// MessageSubject is the [view.Subject] of messages and private details.
var MessageSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskMessage, Find: messageTasks, BeforeUpgrade: true},
	},
	DescribeRecord: describeMessageRecord,
	Notify:         notifyOfMessage,
}

func describeMessageRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != coop.KindDetails {
		return nil
	}
	if b, ok := view.DecodeFields[coop.DetailsBody](r); ok {
		return reason.New("details/says", b.Person)
	}
	return nil
}

func notifyOfMessage(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != coop.KindDetails || n.By == r.Me.ID || r.Own() != r.View {
		return
	}
	b, _ := view.DecodeFields[coop.DetailsBody](r.Load(ref))
	if _, rejected := r.State.Problem(n.ID); !rejected && b.Person == r.Me.ID {
		r.Notify(n, view.WhyYours, b.Person, reason.New("details/news", n.By))
	}
}
