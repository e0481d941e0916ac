package api

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/node/desk"
)

type (
	// Message is a private message that the user wrote or may read.
	Message struct {
		ID         record.ID `json:"id"`
		From       Who       `json:"from"`
		To         Who       `json:"to"`
		With       Who       `json:"with"` // whose conversation it is in
		Time       time.Time `json:"time"` // by its author's clock
		Text       string    `json:"text"`
		Unreadable *Said     `json:"unreadable,omitempty"` // why this device cannot show the text
		About      *Thing    `json:"about,omitempty"`      // a listing, a deal or a payment
		Others     []Who     `json:"others"`               // its further readers, such as helpers
		Mine       bool      `json:"mine"`                 // whether the user wrote it
		New        bool      `json:"new"`                  // whether it is unread

		Delivery Delivery `json:"delivery,omitzero"`
	}

	// MessagesQ requests the user's messages, latest first.
	MessagesQ struct {
		With   string `json:"with,omitempty"`   // only the conversation with this person
		About  string `json:"about,omitempty"`  // only those about this listing, deal or payment
		Search string `json:"search,omitempty"` // words that must occur in the text or in the other person's name
		Page
	}

	// MessagesA is a page of messages.
	MessagesA struct {
		Messages []Message `json:"messages"`
		Next     string    `json:"next,omitempty"`
	}

	// Conversation sums up the user's messages with one person.
	Conversation struct {
		With   Who       `json:"with"`
		Latest time.Time `json:"latest"`
		Unread int       `json:"unread"`
		Muted  bool      `json:"muted"`
	}

	// ConversationsA lists the user's conversations, latest first.
	ConversationsA struct {
		Conversations []Conversation `json:"conversations"`
	}

	// MuteQ mutes a person's messages on this device.
	MuteQ struct {
		Who    string `json:"who"`
		Unmute bool   `json:"unmute,omitempty"`
	}
)

func listMessages(v *View, q MessagesQ) (out MessagesA, err error) {
	var with member.Member
	if q.With != "" {
		with, err = v.FindPerson(q.With)
	}
	size, badLimit := q.rows()
	about, noSubject := desk.FindMessageSubject(v.State, q.About)
	if err := cmp.Or(err, badLimit, noSubject); err != nil {
		return out, err
	}
	all := v.Messages(with.ID)
	if q.After != "" {
		at := slices.IndexFunc(all, func(m *desk.Message) bool { return m.ID.String() == q.After })
		if at < 0 {
			return out, reason.New("message/none", q.After)
		}
		all = all[at+1:]
	}
	out.Messages = []Message{}
	query := listing.NewQuery(q.Search, "")
	for _, m := range all {
		if q.About != "" && m.About != about {
			continue
		}
		switch shown := describeMessage(v, m); {
		case q.Search != "" && !query.Finds(shown.Text, shown.With.Name):
		case len(out.Messages) == size:
			out.Next = out.Messages[size-1].ID.String()
			return out, nil
		default:
			out.Messages = append(out.Messages, shown)
		}
	}
	return out, nil
}

func describeMessage(v *View, m *desk.Message) Message {
	t, _ := v.State.Sealed.Get(m.ID)
	readers := v.NamedReaders(t)
	for _, role := range t.Header.Roles {
		readers = record.SortIDs(append(readers, v.State.RoleHolders(role)...))
	}
	others := slices.DeleteFunc(readers, func(id record.ID) bool { return id == m.From || id == m.To })
	out := Message{
		ID: m.ID, From: v.who(m.From), To: v.who(m.To), With: v.who(m.With), Time: m.Time.UTC(),
		About: v.MessageSubject(m.About), Others: v.whos(others), Mine: m.From == v.Own().Me.ID, New: v.IsUnread(m),
	}
	if out.Mine {
		out.Delivery = v.delivery(m.ID, m.To)
	}
	var err error
	if out.Text, err = v.Unseal(m.ID); err != nil {
		out.Unreadable = v.localize(reason.Of(err))
	}
	return out
}

// MessageSubject describes the listing, deal or payment that a message is about. It is nil if the view has none such.
func (v *View) MessageSubject(id record.ID) *Thing {
	if l, ok := v.State.Listings.Get(id); ok && !v.State.Hidden.Has(id) {
		return &Thing{Kind: "listing", ID: id, Title: l.Title}
	}
	if parties := v.State.TradeParties(id); len(parties) == 0 || !v.SeesTrade(parties...) {
		return nil
	}
	if p, ok := v.State.Ledger.Payments.Get(id); ok {
		return &Thing{Kind: "payment", ID: id, Title: v.sum(p.Amount, p.Unit)}
	}
	return v.thing(id)
}

// PrivateNotes returns the first few of [desk.Desk.TradeMessages]. A second signer who may not read the note
// of a request learns whom to ask.
func (v *View) PrivateNotes(trade record.ID) (all []Message) {
	const maxNotes = 3
	messages := v.TradeMessages(trade)
	for _, m := range messages[:min(len(messages), maxNotes)] {
		all = append(all, describeMessage(v, m))
	}
	p, _ := v.State.Ledger.Payments.Get(trade)
	if len(all) == 0 && p.Status == ledger.StatusPending && v.State.Countersigns(v.Own().Me, p) {
		for t := range v.State.SealedAbout(sealed.Message, trade) {
			if author := v.who(t.Owner); author.ID == p.By || v.State.IsHelpersNote(t) {
				return []Message{{ID: t.ID, From: author, Unreadable: v.localize(reason.New("sealed/not-reader"))}}
			}
		}
	}
	return all
}

func listConversations(v *View, _ Nothing) (ConversationsA, error) {
	return ConversationsA{convertAll(v.Correspondents(), func(with record.ID) Conversation {
		unread, _ := v.Unread(with)
		muted := v.Hears(desk.ConversationThread(with)) == desk.Quiet
		return Conversation{v.who(with), v.Messages(with)[0].Time.UTC(), unread, muted}
	})}, nil
}

func (s *Server) readMessages(ctx context.Context, q WhoQ) (Nothing, error) {
	return Nothing{}, s.node.ReadMessages(ctx, q.Who)
}

func (s *Server) muteMessages(ctx context.Context, q MuteQ) (Nothing, error) {
	return Nothing{}, s.node.MuteMessages(ctx, q.Who, !q.Unmute)
}
