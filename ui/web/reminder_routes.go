package web

const remindersPath = "/settings/reminders"

// reminderSection declares the page for reminders outside the app.
var reminderSection = section{
	routes: []page{{remindersPath, showReminders, actions{
		"topics": saveReminderTopics, "email": saveReminderEmail, "push": savePushSubscription,
		"desktop": switchDesktopReminders,
	}}},
	tab:           settingsMenu,
	errorFields:   errorFields{"mail/address": {"email"}, "reminder/quiet": {"from"}, "reminder/topic": {"topic"}},
	needsComputer: []string{remindersPath + " desktop"},
	links:         func(f frame) []menuLink { return []menuLink{{settingsMenu, remindersPath, f.say("Reminders")}} },
}
