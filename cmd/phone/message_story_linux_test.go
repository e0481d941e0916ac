package main_test

import (
	"slices"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/messages"
	"coop/ui/api/peopleapi"
)

func TestPhoneTalksPrivatelyWithALaptop(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	ana := newShop(t)
	bo := newPhone(t, newAppHost(t))
	bo.join(ana, "Bo")
	bo.dismissNotices()
	ana.do(messages.SendMessage{To: "Bo", Text: "Where do you live?"})
	bo.awaitSame(ana)
	bo.visit("/")
	bo.press("Read message")
	bo.await("Where do you live?")
	bo.fill("#text", "14 Alder Row")
	bo.press("Send message")
	bo.eventually("the answer on the laptop", func() bool {
		all := ask(t, ana.Client(), peopleapi.MessagesRoute, peopleapi.MessagesRequest{}).Messages
		return slices.ContainsFunc(all, func(m peopleapi.Message) bool { return m.Text == "14 Alder Row" })
	})
}
