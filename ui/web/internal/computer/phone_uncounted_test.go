package computer_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
)

const didNotCount = "did not count, because"

// leave takes Bo's phone out of reach, long after its start.
func (c *outboxCoop) leave() {
	c.street.Part(c.bo)
	c.phone = onPhone(c.t, c.bo)
}

func (c *outboxCoop) comeBack() {
	c.street.Meet(c.ana, c.bo)
	nodetest.AwaitSame(c.ana, c.bo)
}

func TestHomeSaysThatABasketCameTooLate(t *testing.T) {
	c := newOutboxCoop(t)
	c.leave()
	c.save("n:flour", "2")
	c.save("n:flour", "3")
	c.ana.Does(orders.CloseOrder{Order: c.order.String()})
	c.comeBack()
	home := c.phone.Get("/")
	webtest.WantText(t, home, `Your change to the basket for "Week 20" did not count`, "after the order had closed")
	if n := strings.Count(webtest.MainText(home), didNotCount); n != 1 {
		t.Errorf("Home has %d warnings for one basket", n)
	}
	webtest.WantNoText(t, webtest.OpenAsMember(t, c.ana).Get("/"), didNotCount)
}

func TestNoticeOfALateBasketEndsWithItsOrder(t *testing.T) {
	for _, end := range []string{"settled", "cancelled"} {
		t.Run(end, func(t *testing.T) {
			c := newOutboxCoop(t)
			id := c.order.String()
			c.ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "flour", Count: "6"}}})
			c.leave()
			c.save("n:flour", "2")
			c.ana.Does(orders.CloseOrder{Order: id})
			c.comeBack()
			webtest.WantText(t, c.phone.Get("/"), didNotCount, "pay for anything that was in your basket before")
			if end == "settled" {
				c.ana.Does(orders.DeliverOrder{Order: id})
				c.ana.Does(orders.SettleOrder{Order: id})
			} else {
				c.ana.Does(orders.CancelOrder{Order: id})
			}
			nodetest.AwaitSame(c.ana, c.bo)
			webtest.WantNoText(t, c.phone.Get("/"), didNotCount)
		})
	}
}

func TestHomeSaysThatAnOlderVoteReplacedANewerOne(t *testing.T) {
	c := newOutboxCoop(t)
	laptop := c.addLaptop()
	c.leave()
	c.vote("abstain")
	laptop.Sleep(time.Minute)
	laptop.Votes(c.poll, proposal.Yes)
	nodetest.AwaitSame(c.ana, laptop)
	c.comeBack()
	webtest.WantText(t, c.phone.Get("/"), `Your latest vote on "A bell" did not count`)
	c.vote("no") // on a clock that is behind the laptop's
	nodetest.AwaitSame(c.ana, c.bo)
	webtest.WantNoText(t, c.phone.Get("/"), didNotCount)
}

func TestHomeIsSilentIfTheNewerVoteCounts(t *testing.T) {
	c := newOutboxCoop(t)
	laptop := c.addLaptop()
	c.leave()
	laptop.Votes(c.poll, proposal.Yes)
	nodetest.AwaitSame(c.ana, laptop)
	c.bo.Sleep(time.Minute)
	c.vote("abstain")
	c.comeBack()
	c.wantVotes(proposal.Yes, proposal.Abstain)
	webtest.WantNoText(t, c.phone.Get("/"), didNotCount)
}

func TestHomeSaysThatAVoteCameTooLate(t *testing.T) {
	c := newOutboxCoop(t)
	c.leave()
	c.vote("yes")
	c.ana.Sleep(8 * 24 * time.Hour)
	c.bo.Sleep(8 * 24 * time.Hour)
	if err := c.ana.ClockOK(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.ana.Does(decide.CloseProposal{Proposal: c.poll.String()})
	c.comeBack()
	webtest.WantText(t, c.phone.Get("/"), `Your vote on "A bell" did not count`, "after voting had ended")
}

func TestTypingAtAPhonesStartMentionsNoDisk(t *testing.T) {
	c := newOutboxCoop(t)
	draft := c.bo.Does(decide.DraftProposal{Title: "Motion"})
	c.reopen()
	response, err := c.phone.Client.Post(c.phone.BaseURL+"/writing/open", "application/json",
		strings.NewReader(`{"doc":"`+draft.String()+`","client":"first-tab"}`))
	answer := c.phone.Read(response, err, http.StatusOK)
	isCalm := strings.Contains(answer, "Coop has just opened") && !strings.Contains(answer, "disk")
	if !isCalm || !strings.Contains(answer, kit.StartCheck) {
		t.Errorf("the editor is told %s", answer)
	}
}

func TestClearedPhoneIsLedToRestoreAccess(t *testing.T) {
	street, ana, bo := shopWithPhone(t)
	poster, phrase := ana.Code(0), bo.Phrase()
	bo.Close()
	fresh := onPhone(t, nil)
	webtest.WantText(t, fresh.Post("/join", "do", "look", "code", poster), "on a new or cleared device?")
	webtest.WantText(t, fresh.Post("/join?back=1", "do", "look", "code", poster), "Restore your access to")

	mistaken := nodetest.JoinWith(t, street, start.JoinAs{Code: poster, As: "Bob", Kept: phrase})
	street.Meet(ana, mistaken)
	mistaken.Await("the refusal", func(v *view.View) bool { return v.ShutOut != nil })
	webtest.WantText(t, onPhone(t, mistaken).Get("/wait"), "You are already in this co-op", "Restore access")

	restored := nodetest.Return(t, street, poster, phrase, "new phone")
	street.Meet(ana, restored)
	if me := restored.Await("joined", nodetest.Joined).Me; me.Name != "Bo" {
		t.Errorf("the phone belongs to %s", me.Name)
	}
}
