package people_test

import (
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/messages"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestHelpersReplyStaysInTheMembersConversation(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, false, "Bo", "Chi", "Dee")
	bo, chi, dee, all := others[0], others[1], others[2], append(others, ana)
	do := func(h *nodetest.House, cmd command.Command) string {
		t.Helper()
		nodetest.AwaitSame(all...)
		defer nodetest.AwaitSame(all...)
		return h.Does(cmd).String()
	}
	admission := do(ana, people.ProposeWithoutDevice{Names: []string{"Paz"}, Helpers: []string{"role:treasurer"}})
	do(ana, decide.Vote{Proposal: admission, Option: "yes"})
	paz, _ := view.FindMember(ana.See().State, "Paz")

	do(dee, messages.SendMessage{To: "Paz", Text: "Can you mend a coat?"})
	webtest.CheckPageTexts(t, webtest.OpenAsMember(t, ana), "/messages/"+webtest.IDOf(dee), "future helpers")
	do(ana, messages.SendMessage{To: "Dee", Text: "She can."})
	do(ana, messages.SendMessage{To: "Dee", Text: "Bring thread."})
	do(dee, messages.SendMessage{To: "Ana", Text: "How is your knee?"})
	do(dee, messages.SendMessage{To: "Paz", Text: "Thank you."})
	do(ana, messages.SendMessage{To: "Dee", Text: "Still swollen."})
	do(ana, payments.EnterSlips{PrivateNotes: true, Slips: []payments.Slip{
		{Day: ana.Now().AddDate(0, 0, -2).Format(time.DateOnly), From: "Paz", To: "Chi", Amount: "1", Note: "Ironing"},
	}})
	if strings.Contains(webtest.OpenAsMember(t, chi).Get("/messages"), `href="/messages/`+webtest.IDOf(ana)) {
		t.Error("the note on a slip is listed as a conversation")
	}

	nodetest.Decide([]string{"members:Bo", "office:Bo,treasurer", "office:Ana,-treasurer"}, ana)
	nodetest.AwaitSame(all...)
	if err := dee.PassKeys(t.Context()); err != nil {
		t.Fatal(err)
	}
	nodetest.AwaitSame(all...)
	for reader, with := range map[*nodetest.House]string{dee: paz.ID.String(), bo: webtest.IDOf(dee)} {
		webtest.CheckPageTexts(t, webtest.OpenAsMember(t, reader), "/messages/"+with,
			"mend a coat", "She can.", "Bring thread.", "!knee", "!swollen")
	}
}
