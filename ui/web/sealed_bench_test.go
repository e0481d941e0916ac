package web_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/command"
	"coop/node/service/messages"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// manyMessages is a command that sends 50 messages to a person.
type manyMessages string

func (to manyMessages) Records(a *command.Author) (all []command.Unsigned, err error) {
	for i := 0; i < 50 && err == nil; i++ {
		var one []command.Unsigned
		one, err = messages.SendMessage{To: string(to), Text: fmt.Sprint("Could you bring the ladder on day ", i)}.Records(a)
		all = append(all, one...)
	}
	return all, err
}

// talkativeCoop returns the founder of a co-op with 500 messages for each round, of which a tenth are to her.
func talkativeCoop(b *testing.B, rounds int) (*nodetest.Street, *nodetest.House) {
	street, ana, others := nodetest.Willow(b, true, "Bo", "Chi")
	others[0].Does(messages.SendMessage{To: "Ana", Text: "Hello"}) // so that Home always has the same row
	for range rounds {
		others[0].Does(manyMessages("Ana"))
		for i := range 9 {
			others[i%2].Does(manyMessages(others[1-i%2].Name))
		}
		nodetest.AwaitSame(append(others, ana)...)
	}
	nodetest.AwaitSame(append(others, ana)...)
	for _, h := range others {
		h.Close()
	}
	ana.Reopen()
	return street, ana
}

// BenchmarkTargetMessages measures a co-op with 10,000 messages, of which 1,000 are the user's: how much slower Home is
// than with one (target 10%), a conversation whose keys are not cached (target 30 ms), and the time from a new device's
// first connection until it has all records and keys (target 5 s).
func BenchmarkTargetMessages(b *testing.B) {
	for b.Loop() {
		_, quiet := talkativeCoop(b, 0)
		street, ana := talkativeCoop(b, 20)
		users := []*webtest.User{webtest.OpenAsMember(b, quiet), webtest.OpenAsMember(b, ana)}
		var took [2][]time.Duration
		for i := range 402 {
			began := time.Now()
			users[i%2].Get("/")
			took[i%2] = append(took[i%2], time.Since(began))
		}
		median := func(all []time.Duration) float64 { slices.Sort(all); return all[len(all)/2].Seconds() }
		target.AtMost(b, 100*(median(took[1])/median(took[0])-1), "home-%-slower", 10)

		inbox := nodetest.Ask(ana, func(v *view.View) []*messages.Message { return messages.Messages(v, messages.Correspondents(v)[0]) })
		page := 0
		webtest.WithinMilliseconds(b, "conversation", 30, 11, func() {
			page++
			users[1].Get("/messages/Bo?after=" + inbox[25*page].ID.String())
		})

		ana.Reopen()
		phone := nodetest.JoinByPhone(b, street, ana.DeviceCode(0), "phone")
		webtest.WithinMilliseconds(b, "new-device", 5000, 1, func() {
			street.Meet(ana, phone)
			phone.Await("the keys", func(v *view.View) bool { return v.State != nil && v.State.Deliveries.Len() >= 5 })
		})
		if nodetest.Ask(phone, func(v *view.View) bool {
			return slices.ContainsFunc(inbox, func(m *messages.Message) bool { _, err := v.Unseal(m.ID); return err != nil })
		}) {
			b.Error("the new device cannot open every message")
		}
	}
}
