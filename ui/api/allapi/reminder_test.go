package allapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/words"
)

func reminderItems(v *view.View, zone *time.Location) []reminder.Item {
	return computerapi.ReminderItems(api.NewPresenter(v, words.Speaker{Language: words.Window.In(zone)}))
}

// TestAnotherNodeDerivesSameReminders checks that another node works out the same reminders as a member's own.
func TestAnotherNodeDerivesSameReminders(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, zone := others[0], time.FixedZone("", 7*3600+7*60)
	closes := ana.Now().Add(48 * time.Hour).Truncate(time.Hour)
	open := orders.OpenOrder{Title: "Week 20", Closes: closes.Local().Format("2006-01-02 15:04")}
	open.File, open.Unit = []byte("supplier,code,name,price,unit\nMill,flour,Flour,1.50,1 kg\n"), "euro"
	ana.Does(open)
	fridge := ana.Does(decide.OpenProposal{Title: "Fridge"})
	jam, _ := ana.Offers("Jam")
	ana.Does(payments.Pay{Who: "Bo", Amount: "3", Unit: "euro"})

	var week record.ID
	list := func(now time.Time) (text string) {
		t.Helper()
		nodetest.AwaitSame(ana, bo)
		own := nodetest.Ask(bo, func(v *view.View) []reminder.Item { v.Now = now; return reminderItems(v, zone) })
		device, ignored := bo.See().Device, service.Ignored(bo.See())
		derived := nodetest.Ask(ana, func(v *view.View) []reminder.Item {
			v.Now = now
			return reminderItems(service.ViewOfDevice(v, device, ignored), zone)
		})
		for _, item := range derived {
			if text += fmt.Sprintln(item.Topic, item.Text); item.Topic == reminder.Orders {
				week = item.About
			}
			if !slices.Contains(own, item) || len(own) != len(derived) {
				t.Fatalf("Bo has %v, but Ana derives %v", own, derived)
			}
		}
		return text
	}
	check := func(text string, want bool, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if strings.Contains(text, part) != want {
				t.Errorf("%q: want %v in\n%s", part, want, text)
			}
		}
	}
	deadline := "closes today at " + closes.In(zone).Format("15:04")
	avoidable := []string{`orders the order "Week 20"`, `decisions vote on "Fridge"`, `listings Ana is offering "Jam"`, deadline}
	check(list(ana.Now()), false, "closes")
	check(list(closes.Add(-time.Minute)), true, append(avoidable, "money Ana sent you €3.00")...)
	check(list(closes.AddDate(0, 0, 7)), false, "Jam")

	bo.Does(orders.FillBasket{Order: week.String(), Lines: []orders.BasketLine{{Code: "flour", Count: "2"}}})
	bo.Votes(fridge, proposal.Yes)
	if err := bo.Hear(t.Context(), jam.String(), view.Quiet); err != nil {
		t.Fatal(err)
	}
	check(list(closes.Add(-time.Minute)), false, avoidable...)
}

// TestVoteIsRemindedOnLastDay checks that a long shortest voting period does not use up the reminder of the deadline.
func TestVoteIsRemindedOnLastDay(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	ana.Votes(ana.Does(decide.OpenProposal{Title: "Slower", Effects: []string{"bylaw:shortest-days=7"}}), proposal.Yes)
	fridge := ana.Does(decide.OpenProposal{Title: "Fridge"})
	key := func(left time.Duration) string {
		return nodetest.Ask(ana, func(v *view.View) string {
			p, _ := v.State.Proposals.Proposals.Get(fridge)
			v.Now = time.UnixMilli(p.Over(v.State.People, p.Opened)).Add(-left)
			for _, item := range reminderItems(v, time.UTC) {
				if item.Kind == reminder.Deadline && item.About == fridge {
					return item.Key
				}
			}
			return ""
		})
	}
	if early, late := key(72*time.Hour), key(time.Hour); early == "" || early == late || late != key(2*time.Hour) {
		t.Errorf("the keys are %q and %q", early, late)
	}
}

// TestRemindersNeedNoOwnersDevice checks that the tasks of every subject can be worked out without their owner's
// device.
func TestRemindersNeedNoOwnersDevice(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	_, ana, _ := nodetest.Willow(t, true)
	ana.Busy(1, 300, "Jam")
	topics := nodetest.Ask(ana, func(v *view.View) map[string]int {
		topics := map[string]int{}
		for device := range v.State.People.Devices.All() {
			other := service.ViewOfDevice(v, device, nil)
			for _, item := range reminderItems(other, time.UTC) {
				topics[item.Topic]++
			}
			if other.Bugs != nil {
				t.Errorf("a source of tasks panicked for %s", other.Me.Name)
			}
		}
		return topics
	})
	if len(topics) < 4 {
		t.Errorf("only these topics have reminders: %v", topics)
	}
}
