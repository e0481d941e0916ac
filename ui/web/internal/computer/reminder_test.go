package computer_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/reminder"
	"coop/ui/web/internal/webtest"
)

const remindersPage = "/settings/reminders"

func reminderPages(t *testing.T, ctx context.Context) {
	_, house, _ := nodetest.Willow(t, true)
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, house)
	ana := webtest.OpenTab(t, ctx, house).User
	ana.Post(remindersPage, "do", "email", "email", "ana@example.org")
	webtest.CheckPages(t, ctx, ana, map[string]string{"reminders": remindersPage})
}

// TestReminderChoicesStayOnTheDevice checks that choices are kept on the device, and are never signed.
func TestReminderChoicesStayOnTheDevice(t *testing.T) {
	_, house, _ := nodetest.Willow(t, true)
	ana := webtest.OpenAsMember(t, house)
	shows := func(page, want string) {
		t.Helper()
		if !strings.Contains(webtest.MainText(page), want) {
			t.Errorf("%q is missing from:\n%s", want, webtest.MainText(page))
		}
	}
	shows(ana.PostExpecting(remindersPage, http.StatusConflict, "do", "email", "email", "ana@example.org"), "need an always-on node")
	shows(ana.Post(remindersPage, "do", "desktop", "on", "1"), "Stop reminding me")
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, house)
	signed := ana.SignedRecords()

	webtest.CheckMarked(t, "email", ana.PostExpecting(remindersPage, http.StatusBadRequest, "do", "email", "email", "ana@"), "email")
	webtest.CheckMarked(t, "topics", ana.PostExpecting(remindersPage, http.StatusBadRequest, "do", "topics", "from", "22:00"), "from")
	shows(ana.Post(remindersPage, "do", "email", "email", "ana@example.org"), "once this device reaches coop.example.org")
	shows(ana.Post(remindersPage, "do", "topics", "from", "22:00", "until", "06:30"), "have not reached")
	shows(onPhone(t, house).Get(remindersPage), "You can turn reminders on once")
	if ana.SignedRecords() != signed {
		t.Error("a choice became a record")
	}
	house.Reopen()
	if s := house.Reminders.Settings(); s.Email != "ana@example.org" || s.Choices.Quiet.String() != "22:00-06:30" ||
		!slices.Equal(s.Choices.Off, reminder.Topics) || !s.Desktop {
		t.Errorf("after a restart: %+v", s)
	}
}
