package web

import (
	"html/template"
	"slices"
	"strings"

	"coop/node/reminder"
	"coop/ui/api"
)

// remindersPage is the data of the page for reminders outside the app.
type remindersPage struct {
	api.RemindersA
	Choices               []topicChoice
	QuietFrom, QuietUntil string
}

// topicChoice is the checkbox of a topic.
type topicChoice struct {
	Topic string
	Label template.HTML
	On    bool
}

func showReminders(v *api.View, r *visit) (pageResult, error) {
	if r.Header.Get("HX-Request") == "" { // not for each live update
		r.backend.node.Reminders.RefreshSoon()
	}
	d := remindersPage{RemindersA: v.ReminderSettings(r.backend.node.Reminders.Settings())}
	d.QuietFrom, d.QuietUntil, _ = strings.Cut(d.Quiet, "-")
	labels := map[string]template.HTML{
		reminder.Orders: r.say("Orders and pickups"), reminder.Decisions: r.say("Votes and meetings"),
		reminder.Money: r.say("Payments and accounts"), reminder.Shifts: r.say("Shifts and hours"),
		reminder.Deals: r.say("Your listings and deals"), reminder.Listings: r.say("Every new listing"),
		reminder.Other: r.say("Membership and everything else"),
	}
	if r.PostForm.Get("do") == "topics" {
		d.Topics = r.PostForm["topic"]
	}
	for _, topic := range reminder.Topics {
		d.Choices = append(d.Choices, topicChoice{topic, labels[topic], slices.Contains(d.Topics, topic)})
	}
	return pageResult{file: "reminders", title: "Reminders", data: d, live: "here email-state topics-state"}, nil
}

func (v *visit) setReminders(q api.SetRemindersQ) (string, error) {
	return askAndConfirm(v, api.SetRemindersR, q, v.say("Reminder settings saved."), "")
}

func saveReminderTopics(v *visit) (string, error) {
	topics := append([]string{}, v.PostForm["topic"]...)
	quiet := strings.Trim(v.typed("from")+"-"+v.typed("until"), "-")
	return v.setReminders(api.SetRemindersQ{Topics: &topics, Quiet: &quiet})
}

func saveReminderEmail(v *visit) (string, error) {
	return v.setReminders(api.SetRemindersQ{Email: new(v.typed("email"))})
}

func savePushSubscription(v *visit) (string, error) {
	return v.setReminders(api.SetRemindersQ{
		Push: &api.PushSubscription{Endpoint: v.typed("endpoint"), Key: v.typed("p256dh"), Auth: v.typed("auth")},
	})
}

func switchDesktopReminders(v *visit) (string, error) {
	return v.setReminders(api.SetRemindersQ{Desktop: new(v.typed("on") != "")})
}
