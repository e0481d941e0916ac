package computer

import (
	"html/template"
	"slices"
	"strings"

	"coop/node/reminder"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// remindersPage is the data of the page for reminders outside the app.
type remindersPage struct {
	computerapi.RemindersResponse
	Choices               []topicChoice
	QuietFrom, QuietUntil string
}

// topicChoice is the checkbox of a topic.
type topicChoice struct {
	Topic string
	Label template.HTML
	On    bool
}

func showReminders(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if r.Header.Get("HX-Request") == "" { // not for each live update
		r.Backend.Node.Reminders.RefreshSoon()
	}
	d := remindersPage{RemindersResponse: computerapi.ReminderSettings(pr, r.Backend.Node.Reminders.Settings())}
	d.QuietFrom, d.QuietUntil, _ = strings.Cut(d.Quiet, "-")
	labels := map[string]template.HTML{
		reminder.Orders: r.Say("Orders and pickups"), reminder.Decisions: r.Say("Votes and meetings"),
		reminder.Money: r.Say("Payments and accounts"), reminder.Shifts: r.Say("Shifts and hours"),
		reminder.Deals: r.Say("Your listings and deals"), reminder.Listings: r.Say("Every new listing"),
		reminder.Other: r.Say("Membership and everything else"),
	}
	if r.PostForm.Get("do") == "topics" {
		d.Topics = r.PostForm["topic"]
	}
	for _, topic := range reminder.Topics {
		d.Choices = append(d.Choices, topicChoice{topic, labels[topic], slices.Contains(d.Topics, topic)})
	}
	return kit.Page{Template: "reminders", Title: "Reminders", Data: d, Live: "here email-state topics-state"}, nil
}

func setReminders(r *kit.Request, q computerapi.SetRemindersRequest) (string, error) {
	return kit.CallAndConfirm(r, computerapi.SetRemindersRoute, q, r.Say("Reminder settings saved."), "")
}

func saveReminderTopics(r *kit.Request) (string, error) {
	topics := append([]string{}, r.PostForm["topic"]...)
	quiet := strings.Trim(r.Typed("from")+"-"+r.Typed("until"), "-")
	return setReminders(r, computerapi.SetRemindersRequest{Topics: &topics, Quiet: &quiet})
}

func saveReminderEmail(r *kit.Request) (string, error) {
	return setReminders(r, computerapi.SetRemindersRequest{Email: new(r.Typed("email"))})
}

func savePushSubscription(r *kit.Request) (string, error) {
	return setReminders(r, computerapi.SetRemindersRequest{
		Push: &computerapi.PushSubscription{
			Endpoint: r.Typed("endpoint"), Key: r.Typed("p256dh"), Auth: r.Typed("auth"),
		},
	})
}

func switchDesktopReminders(r *kit.Request) (string, error) {
	return setReminders(r, computerapi.SetRemindersRequest{Desktop: new(r.Typed("on") != "")})
}
