package people_test

import (
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/web/internal/webtest"
)

func TestHelpersReplyStaysInTheMembersConversation(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, false, "Bo", "Chi", "Dee")
	bo, chi, dee, all := others[0], others[1], others[2], append(others, ana)
	do := func(h *nodetest.House, cmd wish.Command) string {
		t.Helper()
		nodetest.AwaitSame(all...)
		defer nodetest.AwaitSame(all...)
		return h.Does(cmd).String()
	}
	admission := do(ana, wish.ProposeWithoutDevice{Names: []string{"Paz"}, Helpers: []string{"role:treasurer"}})
	do(ana, wish.Vote{Proposal: admission, Option: "yes"})
	paz, _ := desk.FindMember(ana.See().State, "Paz")

	do(dee, wish.SendMessage{To: "Paz", Text: "Can you mend a coat?"})
	webtest.CheckPageTexts(t, webtest.OpenAsMember(t, ana), "/messages/"+webtest.IDOf(dee), "future helpers")
	do(ana, wish.SendMessage{To: "Dee", Text: "She can."})
	do(ana, wish.SendMessage{To: "Dee", Text: "Bring thread."})
	do(dee, wish.SendMessage{To: "Ana", Text: "How is your knee?"})
	do(dee, wish.SendMessage{To: "Paz", Text: "Thank you."})
	do(ana, wish.SendMessage{To: "Dee", Text: "Still swollen."})
	do(ana, wish.EnterSlips{PrivateNotes: true, Slips: []wish.Slip{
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
