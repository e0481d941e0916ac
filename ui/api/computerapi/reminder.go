package computerapi

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for reminders outside the app.
var (
	RemindersRoute = api.DeclareCall(getReminders, api.Route[api.Nothing, RemindersResponse]{
		Path: "reminders",
		Does: "get the user's settings for reminders outside the app",
	})
	SetRemindersRoute = api.DeclareCall(setReminders, api.Route[SetRemindersRequest, RemindersResponse]{
		Path: "set-reminders", Acts: true, Guarded: true,
		Does: "change the user's settings for reminders outside the app",
	})
)

type (
	// RemindersResponse holds the user's settings for reminders outside the app.
	RemindersResponse struct {
		Host    string   `json:"host,omitempty"` // the name of the always-on node, which email and push need
		Topics  []string `json:"topics"`         // those that are on
		Quiet   string   `json:"quiet"`          // the quiet hours as in 21:00-08:00, or empty
		Pending bool     `json:"pending"`        // whether the always-on node has yet to get the topics and quiet hours
		Desktop bool     `json:"desktop"`        // whether this computer shows reminders

		Address string          `json:"address,omitempty"` // the user's email address
		Email   ReminderChannel `json:"email"`
		Push    ReminderChannel `json:"push"`               // to this device
		PushKey string          `json:"push_key,omitempty"` // the applicationServerKey for a browser, once it is known
	}

	// ReminderChannel says how far email or push works.
	ReminderChannel struct {
		// off, pending, no-account, limited, unconfirmed, on, failing or ended
		State string         `json:"state"`
		What  *api.Localized `json:"what,omitempty"` // the same in words, unless it is off
	}

	// SetRemindersRequest changes the settings. An absent field stays as it is, and an empty one turns something off.
	// Reminders are sent in the language of the latest change.
	SetRemindersRequest struct {
		Topics  *[]string         `json:"topics,omitempty"` // orders, decisions, money, shifts, deals, listings, other
		Quiet   *string           `json:"quiet,omitempty"`  // as in 21:00-08:00
		Email   *string           `json:"email,omitempty"`  // the address, which gets a link to confirm it
		Push    *PushSubscription `json:"push,omitempty"`
		Desktop *bool             `json:"desktop,omitempty"`
	}

	// PushSubscription is a browser's Web Push subscription. The keys are in base64url.
	PushSubscription struct {
		Endpoint string `json:"endpoint,omitempty"`
		Key      string `json:"p256dh,omitempty"`
		Auth     string `json:"auth,omitempty"`
	}
)

// ReminderItems returns what the user can be reminded of outside the app.
func ReminderItems(pr *api.Presenter) []reminder.Item {
	return service.Reminders(pr.View, pr.Speaker.Text)
}

// ReminderSettings describes a device's settings.
func ReminderSettings(pr *api.Presenter, s reminder.Settings) RemindersResponse {
	host := pr.State.People.Bylaws.Text(member.HostName)
	email, push := s.Delivery.EmailState, s.Delivery.PushState
	if host == "" {
		email, push = reminder.Off, reminder.Off
	}
	return RemindersResponse{
		Host: host, Quiet: s.Choices.Quiet.String(), Pending: s.ChoicesChanged && host != "", Desktop: s.Desktop,
		Topics:  slices.DeleteFunc(slices.Clone(reminder.Topics), func(t string) bool { return !s.Choices.Wants(t) }),
		Address: s.Email, PushKey: s.Delivery.PushKey,
		Email: ReminderChannel{string(email), pr.Localize(map[reminder.State]*reason.Reason{
			reminder.Pending:     reason.New("reminder/pending", host),
			reminder.NoAccount:   reason.New("reminder/no-account", host),
			reminder.Limited:     reason.New("reminder/email-limited"),
			reminder.Unconfirmed: reason.New("reminder/email-unconfirmed", s.Email),
			reminder.On:          reason.New("reminder/email-on", s.Email),
			reminder.Failing:     reason.New("reminder/email-failing", s.Email, host),
			reminder.Ended:       reason.New("reminder/email-ended"),
		}[email])},
		Push: ReminderChannel{string(push), pr.Localize(map[reminder.State]*reason.Reason{
			reminder.Pending: reason.New("reminder/pending", host),
			reminder.On:      reason.New("reminder/push-on"),
			reminder.Failing: reason.New("reminder/push-failing"),
			reminder.Ended:   reason.New("reminder/push-ended"),
		}[push])},
	}
}

func getReminders(ctx context.Context, s *api.Server, _ api.Nothing) (RemindersResponse, error) {
	s.Node.Reminders.Refresh(ctx)
	return storedReminders(ctx, s)
}

func storedReminders(ctx context.Context, s *api.Server) (out RemindersResponse, err error) {
	err = s.ReadKnown(ctx, func(v *view.View) error {
		out = ReminderSettings(s.PresenterOf(v), s.Node.Reminders.Settings())
		return nil
	})
	return out, err
}

func setReminders(ctx context.Context, s *api.Server, q SetRemindersRequest) (RemindersResponse, error) {
	before, err := storedReminders(ctx, s)
	if err != nil {
		return before, err
	}
	if before.Host == "" && ((q.Email != nil && *q.Email != "") || (q.Push != nil && *q.Push != PushSubscription{})) {
		return before, reason.New("reminder/no-host")
	}
	change := reminder.Change{Topics: q.Topics, Quiet: q.Quiet, Email: q.Email, Desktop: q.Desktop,
		Push: (*reminder.Subscription)(q.Push), Language: s.PlainSpeaker.Language.Tag}
	if err := s.Node.Reminders.Change(ctx, change); err != nil {
		return before, err
	}
	return storedReminders(ctx, s)
}
