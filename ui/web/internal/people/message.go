package people

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// messagesPerPage bounds the texts that one page has to decrypt.
const messagesPerPage = 20

// messagesPage lists the user's conversations, or the messages that match a search.
type messagesPage struct {
	api.ConversationsA
	Search string
	Found  api.MessagesA
	People []api.Who // whom the user can write to
}

func listConversations(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	if to := r.Query("to"); to != "" {
		m, err := v.FindPerson(to)
		return kit.Page{Redirect: messagesPath + "/" + m.ID.String()}, err
	}
	d := messagesPage{Search: r.Query("q"), People: shared.TradingPeople(v, false)}
	if d.Search != "" {
		page := api.Page{After: r.Query("after"), Limit: messagesPerPage}
		d.Found, err = api.MessagesR.Answer(v, api.MessagesQ{Search: d.Search, Page: page})
	} else {
		d.ConversationsA, err = api.ConversationsR.Answer(v, api.Nothing{})
		d.Conversations = slices.DeleteFunc(d.Conversations, func(c api.Conversation) bool {
			return !v.HasConversation(c.With.ID)
		})
	}
	return kit.Page{Template: "messages", Title: "Messages", Data: d, Style: "messages", Live: "conversations"}, err
}

// conversationPage shows the user's messages with one person, oldest first, and the form for another.
type conversationPage struct {
	api.MessagesA
	With    api.Who
	About   *api.Thing // what the next message is about, or nil
	Readers []api.Who  // who will read it, apart from the user
	Later   bool       // whether it will follow a member without a device
	Refusal *api.Error // why none can be sent, or nil
	Muted   bool
	Warning *api.Error // why a reply may miss its aim, or nil
}

func showConversation(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	with, nobody := v.FindPerson(r.PathValue("id"))
	about, err := desk.FindMessageSubject(v.State, r.FormValue("about"))
	if err := cmp.Or(nobody, err); err != nil {
		return out, err
	}
	d := conversationPage{With: v.People([]record.ID{with.ID})[0], About: v.MessageSubject(about),
		Muted: v.Hears(desk.ConversationThread(with.ID)) == desk.Quiet}
	q := api.MessagesQ{With: with.ID.String(), Page: api.Page{After: r.Query("after"), Limit: messagesPerPage}}
	if d.MessagesA, err = api.MessagesR.Answer(v, q); err != nil {
		return out, err
	}
	slices.Reverse(d.Messages)
	d.Later = len(v.MessageRoles(with.ID, v.State.TradeParties(about))) > 0
	readers, refusal := v.MessageReaders(with.ID, v.State.TradeParties(about))
	d.Readers = v.People(readers)
	if refusal != nil {
		d.Refusal = v.Error(refusal)
	}
	if warning := v.ReplyWarning(with.ID); warning != nil {
		d.Warning = v.Error(warning)
	}
	out = kit.Page{Template: "conversation", Title: "Messages with {0}", TitleArg: with.Name, Data: d,
		Style: "messages", Live: "conversation"}
	if unread, _ := v.Unread(with.ID); unread > 0 {
		out.Opened = func() {
			_, _ = kit.Ask(r, api.ReadMessagesR, api.WhoQ{Who: q.With}) // if that fails, they only stay on Home
		}
	}
	return out, nil
}

func muteMessages(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.MuteMessagesR, api.MuteQ{Who: v.PathValue("id"), Unmute: v.Typed("do") == "unmute"})
	return "", err
}

// SubjectPath returns the page of what a message is about.
func (peopleHelpers) SubjectPath(t *api.Thing) string {
	return map[string]string{"listing": "/offers/", "deal": "/deals/", "payment": "/payments/"}[t.Kind] + t.ID.String()
}
