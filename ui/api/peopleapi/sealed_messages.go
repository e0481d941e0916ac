package peopleapi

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
	"coop/node/service/messages"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// Message is a private message that the user wrote or may read.
	Message struct {
		ID         record.ID      `json:"id"`
		From       api.Who        `json:"from"`
		To         api.Who        `json:"to"`
		With       api.Who        `json:"with"` // whose conversation it is in
		Time       time.Time      `json:"time"` // by its author's clock
		Text       string         `json:"text"`
		Unreadable *api.Localized `json:"unreadable,omitempty"` // why this device cannot show the text
		About      *api.Item      `json:"about,omitempty"`      // a listing, a deal or a payment
		Others     []api.Who      `json:"others"`               // its further readers, such as helpers
		Mine       bool           `json:"mine"`                 // whether the user wrote it
		New        bool           `json:"new"`                  // whether it is unread

		Delivery api.Delivery `json:"delivery,omitzero"`
	}

	// MessagesRequest requests the user's messages, latest first.
	MessagesRequest struct {
		With   string `json:"with,omitempty"`   // only the conversation with this person
		About  string `json:"about,omitempty"`  // only those about this listing, deal or payment
		Search string `json:"search,omitempty"` // words that must occur in the text or in the other person's name
		api.Page
	}

	// MessagesResponse is a page of messages.
	MessagesResponse struct {
		Messages []Message `json:"messages"`
		Next     string    `json:"next,omitempty"`
	}

	// Conversation sums up the user's messages with one person.
	Conversation struct {
		With   api.Who   `json:"with"`
		Latest time.Time `json:"latest"`
		Unread int       `json:"unread"`
		Muted  bool      `json:"muted"`
	}

	// ConversationsResponse lists the user's conversations, latest first.
	ConversationsResponse struct {
		Conversations []Conversation `json:"conversations"`
	}

	// MuteRequest mutes a person's messages on this device.
	MuteRequest struct {
		Who    string `json:"who"`
		Unmute bool   `json:"unmute,omitempty"`
	}
)

func listMessages(pr *api.Presenter, q MessagesRequest) (out MessagesResponse, err error) {
	var with member.Member
	if q.With != "" {
		with, err = pr.FindPerson(q.With)
	}
	size, badLimit := q.Rows()
	about, noSubject := messages.FindAbout(pr.State, q.About)
	if err := cmp.Or(err, badLimit, noSubject); err != nil {
		return out, err
	}
	all := messages.Messages(pr.View, with.ID)
	if q.After != "" {
		at := slices.IndexFunc(all, func(m *messages.Message) bool { return m.ID.String() == q.After })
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
		if q.Search != "" {
			words, _ := pr.Unseal(m.ID) // an unreadable message is still found by the person's name
			if !query.Finds(words, pr.Who(m.With).Name) {
				continue
			}
		}
		if len(out.Messages) == size {
			out.Next = out.Messages[size-1].ID.String()
			break
		}
		out.Messages = append(out.Messages, describeMessage(pr, m))
	}
	return out, nil
}

func describeMessage(pr *api.Presenter, m *messages.Message) Message {
	t, _ := pr.State.Sealed.Get(m.ID)
	readers := pr.NamedReaders(t)
	for _, role := range t.Header.Roles {
		readers = record.SortIDs(append(readers, pr.State.RoleHolders(role)...))
	}
	others := slices.DeleteFunc(readers, func(id record.ID) bool { return id == m.From || id == m.To })
	out := Message{
		ID: m.ID, From: pr.Who(m.From), To: pr.Who(m.To), With: pr.Who(m.With), Time: m.Time.UTC(),
		About: MessageSubject(pr, m.About), Others: pr.Whos(others), Mine: m.From == pr.Own().Me.ID,
		New: messages.IsUnread(pr.View, m),
	}
	if out.Mine {
		out.Delivery = pr.Delivery(m.ID, m.To)
	}
	var err error
	if out.Text, err = pr.Unseal(m.ID); err != nil {
		out.Unreadable = pr.Localize(reason.Of(err))
	}
	return out
}

// MessageSubject describes the listing, deal or payment that a message is about. It is nil if the user sees no such
// item.
func MessageSubject(pr *api.Presenter, id record.ID) *api.Item {
	if l, ok := pr.State.Listings.Get(id); ok && !pr.State.Hidden.Has(id) {
		return &api.Item{Kind: "listing", ID: id, Title: l.Title}
	}
	if parties := pr.State.TradeParties(id); len(parties) == 0 || !pr.SeesTrade(parties...) {
		return nil
	}
	if p, ok := pr.State.Ledger.Payments.Get(id); ok {
		return &api.Item{Kind: "payment", ID: id, Title: pr.FormatSum(p.Amount, p.Unit)}
	}
	return pr.Item(id)
}

// PrivateNotes returns the first few of [messages.TradeMessages]. A second signer who may not read the note
// of a request learns whom to ask.
func PrivateNotes(pr *api.Presenter, trade record.ID) (all []Message) {
	const maxNotes = 3
	messages := messages.TradeMessages(pr.View, trade)
	for _, m := range messages[:min(len(messages), maxNotes)] {
		all = append(all, describeMessage(pr, m))
	}
	p, _ := pr.State.Ledger.Payments.Get(trade)
	if len(all) == 0 && p.Status == ledger.StatusPending && pr.State.Countersigns(pr.Own().Me, p) {
		for t := range pr.State.SealedAbout(sealed.Message, trade) {
			if author := pr.Who(t.Owner); author.ID == p.By || pr.State.IsHelpersNote(t) {
				return []Message{{ID: t.ID, From: author, Unreadable: pr.Localize(reason.New("sealed/not-reader"))}}
			}
		}
	}
	return all
}

func listConversations(pr *api.Presenter, _ api.Nothing) (ConversationsResponse, error) {
	return ConversationsResponse{api.ConvertAll(messages.Correspondents(pr.View), func(with record.ID) Conversation {
		unread, _ := messages.Unread(pr.View, with)
		muted := pr.Hears(messages.ConversationThread(with)) == view.Quiet
		return Conversation{pr.Who(with), messages.Messages(pr.View, with)[0].Time.UTC(), unread, muted}
	})}, nil
}

func readMessages(ctx context.Context, s *api.Server, q api.WhoRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.ReadMessages(ctx, q.Who)
}

func muteMessages(ctx context.Context, s *api.Server, q MuteRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.MuteMessages(ctx, q.Who, !q.Unmute)
}
