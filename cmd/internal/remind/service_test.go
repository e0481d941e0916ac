package remind

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/health"
	"coop/node/push"
	"coop/node/reminder"
	"coop/ui/words"
)

func TestDigestIsMailedDailyIfThereIsNews(t *testing.T) {
	w := newWorld(t)
	w.connect(laptop)
	w.equal("stored before any choice", w.stored(), "")
	w.add(reminder.Task, reminder.Orders, "fill your basket")
	w.add(reminder.Event, reminder.Money, "an old payment")
	w.equal("state", w.change(laptop, reminder.Change{Email: new("bo@example.org")}).EmailState, reminder.Unconfirmed)
	link := w.oneMail("Willow").Link("confirm")
	w.open("GET", link, "Confirm address")
	w.open("POST", link+"x", "no longer valid")
	w.wait(time.Hour)
	w.noMail("before the confirmation")
	w.open("POST", link, "is confirmed")
	w.equal("subject", w.oneMail("Willow:\n\n- Fill your basket\n\nOpen").Subject, "Fill your basket")
	w.equal("state on the phone", w.connect(phone).Delivery.EmailState, reminder.On)

	w.add(reminder.Event, reminder.Money, "a new payment")
	w.add(reminder.Event, reminder.Listings, "an unwanted listing")
	w.service = Open(w.service.cfg)
	w.wait(time.Hour)
	w.noMail("on the same day")
	w.wait(17 * time.Hour)
	w.noMail("at 07:00")
	w.wait(time.Hour)
	m := w.oneMail(":\n\n- A new payment\n\nStill waiting for you:\n\n- Fill your basket\n\n")
	w.wait(day)
	w.noMail("without anything new")

	w.equal("the header", m.Header.Get("List-Unsubscribe"), "<"+m.Link("unsubscribe")+">")
	w.open("GET", m.Link("unsubscribe"), "<button>Unsubscribe")
	w.open("POST", m.Link("unsubscribe"), "was deleted")
	w.open("POST", link, "no longer valid")
	w.open("POST", confirmPath, "no longer valid")
	w.equal("the laptop's address", w.connect(laptop).Email, "")
	w.equal("the address is stored", strings.Contains(w.stored(), "bo@"), false)
	w.add(reminder.Task, reminder.Orders, "another basket")
	w.wait(day)
	w.noMail("after unsubscribing")
}

func TestDeadlinesArriveWhileTheyMatter(t *testing.T) {
	w := newWorld(t)
	w.subscribeByEmail()
	w.subscribeByPush()
	w.add(reminder.Task, reminder.Orders, "basket")
	w.wait(time.Hour)
	w.oneMail("Basket")
	w.pushes("Basket")

	w.now = w.now.Add(7*time.Hour + 33*time.Minute) // 20:33, shortly before the quiet hours
	w.items = append(w.items, reminder.Item{Key: "due", Kind: reminder.Deadline, Topic: reminder.Orders, About: bo,
		Text: "the order closes", Until: w.now.Add(14 * time.Hour)})
	w.wait(0)
	w.oneMail("https://app.example.org/news?about=" + bo.String())
	w.equal("the quiet hours in the push", w.pushed[0].Quiet.String(), "21:00-08:00")
	w.equal("lifetime and urgency", []any{w.lifetime, w.urgent}, []any{14 * time.Hour, 1})
}

func TestLastingFailuresAreReportedUntilTheyEnd(t *testing.T) {
	tier.Long(t)
	w := newWorld(t)
	w.subscribeByEmail()
	w.subscribeByPush()
	pass := func(d time.Duration) health.Report {
		for range d / time.Hour {
			w.wait(time.Hour)
		}
		return w.service.Health()
	}
	w.smtp.RefuseLogin.Store(true) // nothing is due, so only the daily login can notice
	w.equal("after a day", pass(25*time.Hour).LoginRefused, true)
	since := w.service.Health().MailFails
	w.equal("after a month", pass(30*day), health.Report{MailFails: since, LoginRefused: true})
	w.smtp.RefuseLogin.Store(false)
	w.equal("once the login works", pass(time.Hour), health.Report{})

	w.smtp.Refuse.Store(true)
	w.pushErr = errors.New("refused")
	w.add(reminder.Task, reminder.Orders, "basket")
	w.equal("after the first failure", pass(time.Hour), health.Report{})
	w.equal("after two days", pass(2*day), health.Report{MailRefused: 1, PushRefused: 1})
	w.smtp.Refuse.Store(false)
	w.pushErr = nil
	w.equal("once they work", pass(time.Hour), health.Report{})
	w.oneMail("Basket")
}

func TestMistypedAddressesGetLimitedMail(t *testing.T) {
	w := newWorld(t)
	var links []string
	for i := range maxConfirmations {
		w.change(laptop, reminder.Change{Email: new(fmt.Sprint("b", i, "@example.org")), Language: "de"})
		links = append(links, w.oneMail("Erinnerungen von Willow").Link("confirm"))
	}
	w.open("POST", links[0], "gilt nicht mehr")
	w.equal("state", w.change(laptop, reminder.Change{Email: new("bo@example.org"), Language: "en"}).EmailState, reminder.Limited)
	w.noMail("beyond the limit")
	w.wait(day)
	link := w.oneMail("within 7 days").Link("confirm")
	w.now = w.now.Add(8 * day)
	w.open("POST", link, "no longer valid")
	w.equal("state", w.connect(laptop).Delivery.EmailState, reminder.Ended)
}

func TestFailedMailIsRetriedLater(t *testing.T) {
	w := newWorld(t)
	w.subscribeByEmail()
	w.add(reminder.Task, reminder.Orders, "basket")
	w.smtp.Refuse.Store(true)
	w.wait(checkInterval)
	w.equal("state", w.connect(laptop).Delivery.EmailState, reminder.Failing)
	w.equal("the log hides the address", strings.Contains(w.log.String(), "no mailbox for ADDRESS"), true)
	w.smtp.Refuse.Store(false)
	w.wait(checkInterval)
	w.noMail("right after a failure")
	w.wait(alertGap)
	w.oneMail("Basket")
	account := w.service.account
	w.equal("removing the account", w.service.cfg.Folder.RemoveAccount(), nil)
	w.equal("state", w.connect(laptop).Delivery.EmailState, reminder.NoAccount)
	w.change(laptop, reminder.Change{Email: new("new@example.org")})
	w.equal("restoring the account", w.service.cfg.Folder.write(accountFile, account), nil)
	w.wait(time.Minute)
	w.oneMail("within 7 days")
}

func TestPushesGoOutUntilSubscriptionEnds(t *testing.T) {
	w := newWorld(t)
	w.add(reminder.Task, reminder.Decisions, "vote")
	w.subscribeByPush()
	w.pushes("Vote")
	w.equal("lifetime and urgency", []any{w.lifetime, w.urgent}, []any{maxLifetime, 0})
	w.add(reminder.Task, reminder.Orders, "basket")
	w.add(reminder.Event, reminder.Money, "paid")
	w.wait(checkInterval)
	w.pushes()
	w.wait(alertGap)
	w.pushes("Basket\nPaid")

	all := w.items
	w.items = nil
	w.change(laptop, reminder.Change{Topics: &[]string{reminder.Orders, reminder.Money}})
	w.wait(time.Hour)
	w.items = all
	w.wait(9 * time.Hour)
	w.pushes()
	w.pushErr = errors.New("busy")
	w.wait(10 * time.Hour)
	w.pushes("Basket") // a task that returns is new, unlike an event
	w.equal("state", w.connect(phone).Delivery.PushState, reminder.Failing)
	w.pushErr = push.ErrGone
	w.wait(alertGap)
	w.pushes("Basket")
	w.equal("state", w.connect(phone).Delivery.PushState, reminder.Ended)
	w.wait(alertGap)
	w.equal("state", w.change(phone, newSubscription("https://push.example.org:8443/")).PushState, reminder.Ended)
	w.pushes()
}

func TestPushesAndRequestsAreLimitedPerMember(t *testing.T) {
	w := newWorld(t)
	for _, step := range []struct {
		kind  reminder.Kind
		total int
	}{{reminder.Task, maxAlerts - deadlineAlerts}, {reminder.Deadline, maxAlerts}} {
		for i := range maxAlerts {
			w.add(step.kind, reminder.Orders, fmt.Sprint(step.kind, i))
			w.change(phone, reminder.Change{Push: &reminder.Subscription{}})
			w.subscribeByPush()
			w.wait(alertGap)
		}
		w.equal("pushes", len(w.pushed), step.total)
	}
	for range requestBurst {
		w.connect(phone)
	}
	w.equal("one more request", w.exchange(laptop), errTooManyRequests)
}

func TestRemovedDevicesAndMembersAreForgotten(t *testing.T) {
	w := newWorld(t)
	w.subscribeByEmail()
	w.subscribeByPush()
	w.add(reminder.Task, reminder.Orders, "basket")
	w.authorized, w.sourceErr = nil, errors.New("not the always-on node")
	w.wait(time.Hour)
	w.equal("addresses while the node is in doubt", strings.Count(w.stored(), "example.org"), 2)
	w.authorized, w.sourceErr = []record.Key{{3}}, nil
	w.wait(time.Hour)
	w.equal("addresses from removed devices", strings.Count(w.stored(), "example.org"), 0)
	w.authorized = nil
	w.wait(time.Hour)
	w.equal("stored after leaving", w.stored(), "")
	w.pushes()
	w.noMail("meanwhile")
}

func TestReplacedMachineRegainsChoices(t *testing.T) {
	w := newWorld(t)
	w.change(laptop, reminder.Change{Quiet: new("22:00-06:00")})
	w.subscribeByPush() // the phone's defaults must not replace the laptop's choice
	w.subscribeByEmail()
	w.replaceMachine()
	w.add(reminder.Task, reminder.Orders, "basket")
	w.connect(phone)
	w.pushes("Basket")
	w.equal("quiet hours", w.connect(laptop).Choices.Quiet.String(), "22:00-06:00")
	w.oneMail("within 7 days")
}

func TestUnwritableFolderOnlyDelaysChanges(t *testing.T) {
	w := newWorld(t)
	w.subscribeByPush()
	w.equal("blocking the file", errors.Join(os.Remove(w.path()), os.Mkdir(w.path(), 0o700)), nil)
	w.add(reminder.Task, reminder.Orders, "basket")
	w.wait(time.Hour)
	w.wait(time.Hour)
	w.pushes("Basket")
	w.equal("the change", w.devices[phone].Change(reminder.Change{Email: new("bo@example.org")}), nil)
	w.equal("the exchange fails", w.exchange(phone) != nil, true)
	w.equal("unblocking the file", os.Remove(w.path()), nil)
	w.connect(phone)
	w.oneMail("within 7 days")
}

func TestAlertTextFitsPayload(t *testing.T) {
	items := []reminder.Item{
		{Kind: reminder.Task, About: bo, Text: "vote on\nit"},
		{Kind: reminder.Event, About: bo, General: true, Text: "Ana proposed it"},
		{Kind: reminder.Event, About: bo, Text: "Chi commented"},
	}
	if got := writerFor("").alert("Willow", items); got != (alert{Title: "Willow", Body: "Vote on it\nChi commented",
		Language: "en", Path: "/news?about=" + bo.String()}) {
		t.Errorf("got %+v", got)
	}
	long := strings.Repeat("<", 5000)
	items = nil
	for i := range 10 {
		items = append(items, reminder.Item{Text: fmt.Sprint(long, i)})
	}
	if a := writerFor("es").alert(long, items); len(encode(a)) > push.MaxPayloadLen || !strings.Contains(a.Body, "2\nY 7 más") {
		t.Errorf("%d bytes: %+v", len(encode(a)), a)
	}
}

func TestDesktopAlertsRespectQuietHours(t *testing.T) {
	w := newWorld(t)
	check := func(later time.Duration) { // each time after a restart
		w.now = w.now.Add(later)
		(&Desktop{
			Folder: w.service.cfg.Folder, Settings: w.devices[laptop].Settings, Now: w.service.cfg.Now, Log: w.service.cfg.Log,
			List: func(context.Context, *words.Language) (List, error) { return List{Items: w.items}, nil },
			Show: func(_ context.Context, n Notification) error {
				w.pushed = append(w.pushed, alert{Body: n.Body})
				return nil
			},
		}).showDue(t.Context())
	}
	w.add(reminder.Task, reminder.Orders, "basket")
	check(12 * time.Hour)
	w.pushes()
	w.change(laptop, reminder.Change{Desktop: new(true)})
	check(12 * time.Hour) // 03:00
	w.pushes()
	check(5 * time.Hour)
	check(time.Hour)
	w.pushes("Basket")
}
