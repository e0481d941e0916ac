package words

// reminderWording has the sentences about reminders outside the app.
var reminderWording = wording{messages: Table{
	"mail/address": {
		Text:   "{0q} is not an email address",
		Hint:   "enter one address, such as bo@example.org",
		Status: Usage,
	},
	"mail/server": {
		Text:   "{0q} is not a mail server's address",
		Hint:   "give its name and port, such as smtp.example.org:587",
		Status: Usage,
	},
	"mail/unreachable": {
		Text:   "could not connect to the mail server {0}: {1}",
		Hint:   "check its name and port, and that your hosting company allows outgoing mail",
		Status: Failed,
	},
	"mail/no-tls": {Text: "it offers no encryption", Status: Failed},
	"mail/login": {
		Text:   "the mail server refused the login of {0q}: {1}",
		Hint:   "check the user name and the password. Some providers require an app password",
		Status: Failed,
	},
	"mail/refused": {
		Text:   "the mail server refused the email: {0}",
		Hint:   "check that the account may send from this address",
		Status: Failed,
	},
	"reminder/topic": {Text: "{0q} is not a topic. The topics are {1}", Status: Usage},
	"reminder/quiet": {
		Text:   "quiet hours need a start and a different end, such as 21:00-08:00",
		Status: Usage,
	},
	"reminder/subscription": {
		Text:   "this browser's notification service cannot be used",
		Hint:   "use email instead",
		Status: Usage,
	},
	"reminder/no-host": {
		Text: "reminders by email or on a phone need an always-on node, and your co-op has none",
		Hint: "ask an organizer about adding one",
	},
	"reminder/not-hosting": {
		Text: "the data folder {0} does not belong to an always-on node",
		Hint: "set the mail account on that machine, in its data folder",
	},
	"reminder/no-desktop": {
		Text: "the desktop could not show a notification: {0}",
		Hint: "start Coop from your desktop, and allow its notifications in the system settings",
	},
	"reminder/unreadable": {
		Text:   "could not read {0}: {1}",
		Hint:   "check who owns the file, or delete it and enter the settings again",
		Status: Failed,
	},

	// The states of email and push.
	"reminder/pending":    {Text: "your change takes effect once this device reaches {0}"},
	"reminder/no-account": {Text: "no emails can be sent until whoever runs {0} sets up a mail account"},
	"reminder/email-limited": {
		Text: "you have reached today's limit of confirmation emails. The next one will be sent tomorrow",
	},
	"reminder/email-unconfirmed": {
		Text: "to confirm {0}, open the link in the email. Check your spam folder if it does not arrive",
	},
	"reminder/email-on": {Text: "reminders go to {0}"},
	"reminder/email-failing": {
		Text: "the last email to {0} could not be sent. Check the address, or tell whoever runs {1}",
	},
	"reminder/email-ended": {
		Text: "your address was not confirmed in time, or came from a device that was removed. Enter it again",
	},
	"reminder/push-on":      {Text: "reminders are on"},
	"reminder/push-failing": {Text: "the last reminder could not be delivered. Coop will try again"},
	"reminder/push-ended": {
		Text: "reminders can no longer reach this device. Turn them on again, or use email",
	},

	// Emails and notifications.
	"reminder/until":          {Text: "{0} (due {1})"},
	"reminder/more":           {Text: "and {0} more in the app"},
	"reminder/test":           {Text: "your always-on node can send email"},
	"reminder/desktop-test":   {Text: "your reminders will appear here"},
	"reminder/digest-new":     {Text: "hello {0}, here is what is new at {1}:"},
	"reminder/digest-waiting": {Text: "still waiting for you:"},
	"reminder/digest-open": {
		Text: "open the Coop app to see the details. Coop never asks for your recovery phrase by email",
	},
	"reminder/digest-stop":     {Text: "to unsubscribe, open this link:"},
	"reminder/confirm-subject": {Text: "confirm your address for reminders"},
	"reminder/confirm-body": {
		Text: "to get reminders from {0} at this address, open this link within {1} days:",
	},
	"reminder/confirm-ignore": {
		Text: "if you did not ask for this, ignore this email or remove your address here:",
	},

	// The pages behind the links in emails.
	"reminder/link-confirm":   {Text: "confirm that you want reminders at {0}"},
	"reminder/do-confirm":     {Text: "confirm address"},
	"reminder/link-confirmed": {Text: "your address is confirmed. You can close this page"},
	"reminder/link-stop":      {Text: "unsubscribe to stop all reminders to {0}"},
	"reminder/do-stop":        {Text: "unsubscribe"},
	"reminder/link-stopped":   {Text: "you have unsubscribed, and your address was deleted"},
	"reminder/link-unknown": {
		Text: "this link is no longer valid. Use the link in the latest email, or change your reminders in the app",
	},
	"reminder/link-failed": {Text: "the change could not be saved. Try again later"},
}}
