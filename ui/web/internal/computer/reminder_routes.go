package computer

import "coop/ui/web/internal/kit"

const remindersPath = "/settings/reminders"

// reminderSubject declares the page for reminders outside the app.
var reminderSubject = kit.Subject{
	Name: "reminder",
	Routes: []kit.Route{{Path: remindersPath, Show: showReminders, Actions: kit.Actions{
		"topics": saveReminderTopics, "email": saveReminderEmail, "push": savePushSubscription,
		"desktop": switchDesktopReminders,
	}}},
	Tab:           kit.SettingsMenu,
	ErrorFields:   kit.ErrorFields{"mail/address": {"email"}, "reminder/quiet": {"from"}, "reminder/topic": {"topic"}},
	NeedsComputer: []string{remindersPath + " desktop"},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.SettingsMenu, Path: remindersPath, Label: f.Say("Reminders")}}
	},
}
