package people

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/node/service/messages"
	"coop/node/service/networks"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// messagesPerPage bounds the texts that one page has to decrypt.
const messagesPerPage = 20

// messagesPage lists the user's conversations, or the messages that match a search.
type messagesPage struct {
	peopleapi.ConversationsResponse
	Search string
	Found  peopleapi.MessagesResponse
	People []api.Who // whom the user can write to
}

func listConversations(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	if to := r.Query("to"); to != "" {
		m, err := pr.FindPerson(to)
		return kit.Page{Redirect: messagesPath + "/" + m.ID.String()}, err
	}
	d := messagesPage{Search: r.Query("q"), People: shared.TradingPeople(pr, false)}
	if d.Search != "" {
		page := api.Page{After: r.Query("after"), Limit: messagesPerPage}
		d.Found, err = peopleapi.MessagesRoute.Answer(pr, peopleapi.MessagesRequest{Search: d.Search, Page: page})
	} else {
		d.ConversationsResponse, err = peopleapi.ConversationsRoute.Answer(pr, api.Nothing{})
		d.Conversations = slices.DeleteFunc(d.Conversations, func(c peopleapi.Conversation) bool {
			return !messages.HasConversation(pr.View, c.With.ID)
		})
	}
	return kit.Page{Template: "messages", Title: "Messages", Data: d, Style: "messages", Live: "conversations"}, err
}

// conversationPage shows the user's messages with one person, oldest first, and the form for another.
type conversationPage struct {
	peopleapi.MessagesResponse
	With    api.Who
	About   *api.Item  // what the next message is about, or nil
	Readers []api.Who  // who will read it, apart from the user
	Later   bool       // whether it will follow a member without a device
	Refusal *api.Error // why none can be sent, or nil
	Muted   bool
	Warning *api.Error // why a reply may miss its aim, or nil
}

func showConversation(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	with, nobody := pr.FindPerson(r.PathValue("id"))
	about, err := messages.FindAbout(pr.State, r.FormValue("about"))
	if err := cmp.Or(nobody, err); err != nil {
		return out, err
	}
	d := conversationPage{With: pr.Whos([]record.ID{with.ID})[0],
		About: peopleapi.MessageSubject(pr, about),
		Muted: pr.Hears(messages.ConversationThread(with.ID)) == view.Quiet}
	q := peopleapi.MessagesRequest{
		With: with.ID.String(), Page: api.Page{After: r.Query("after"), Limit: messagesPerPage},
	}
	if d.MessagesResponse, err = peopleapi.MessagesRoute.Answer(pr, q); err != nil {
		return out, err
	}
	slices.Reverse(d.Messages)
	d.Later = len(messages.Roles(pr.View, with.ID, pr.State.TradeParties(about))) > 0
	readers, refusal := messages.Readers(pr.View, with.ID, pr.State.TradeParties(about))
	d.Readers = pr.Whos(readers)
	if refusal != nil {
		d.Refusal = pr.Error(refusal)
	}
	if warning := networks.ReplyWarning(pr.View, with.ID); warning != nil {
		d.Warning = pr.Error(warning)
	}
	out = kit.Page{Template: "conversation", Title: "Messages with {0}", TitleArg: with.Name, Data: d,
		Style: "messages", Live: "conversation"}
	if unread, _ := messages.Unread(pr.View, with.ID); unread > 0 {
		out.Opened = func() {
			// if that fails, they only stay on Home
			_, _ = kit.Call(r, peopleapi.ReadMessagesRoute, api.WhoRequest{Who: q.With})
		}
	}
	return out, nil
}

func muteMessages(r *kit.Request) (string, error) {
	_, err := kit.Call(r, peopleapi.MuteMessagesRoute,
		peopleapi.MuteRequest{Who: r.PathValue("id"), Unmute: r.Typed("do") == "unmute"})
	return "", err
}

// SubjectPath returns the page of what a message is about.
func (peopleHelpers) SubjectPath(t *api.Item) string {
	return map[string]string{"listing": "/offers/", "deal": "/deals/", "payment": "/payments/"}[t.Kind] + t.ID.String()
}
