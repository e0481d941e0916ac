package web_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"

	"coop/node/nodetest"
	"coop/node/reminder"
)

const remindersPage = "/settings/reminders"

func init() {
	pageGroups = append(pageGroups, pageGroup{"reminders", reminderPages})
}

func reminderPages(t *testing.T, ctx context.Context) {
	_, house, _ := nodetest.Willow(t, true)
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, house)
	ana := openMoneyTab(t, ctx, house).testUser
	ana.post(remindersPage, "do", "email", "email", "ana@example.org")
	checkPages(t, ctx, ana, map[string]string{"reminders": remindersPage})
}

// TestRemindersWhileOffline checks that choices are kept on the device, and are never signed.
func TestRemindersWhileOffline(t *testing.T) {
	_, house, _ := nodetest.Willow(t, true)
	ana := openAsMember(t, house)
	shows := func(page, want string) {
		t.Helper()
		if !strings.Contains(mainText(page), want) {
			t.Errorf("%q is missing from:\n%s", want, mainText(page))
		}
	}
	shows(ana.postExpecting(remindersPage, http.StatusConflict, "do", "email", "email", "ana@example.org"), "need an always-on node")
	shows(ana.post(remindersPage, "do", "desktop", "on", "1"), "Stop reminding me")
	nodetest.Decide([]string{"bylaw:host-name=coop.example.org"}, house)
	signed := ana.signedRecords()

	checkMarked(t, "email", ana.postExpecting(remindersPage, http.StatusBadRequest, "do", "email", "email", "ana@"), "email")
	checkMarked(t, "topics", ana.postExpecting(remindersPage, http.StatusBadRequest, "do", "topics", "from", "22:00"), "from")
	shows(ana.post(remindersPage, "do", "email", "email", "ana@example.org"), "once this device reaches coop.example.org")
	shows(ana.post(remindersPage, "do", "topics", "from", "22:00", "until", "06:30"), "have not reached")
	shows(onPhone(t, house).get(remindersPage), "You can turn reminders on once")
	if ana.signedRecords() != signed {
		t.Error("a choice became a record")
	}
	house.Reopen()
	if s := house.Reminders.Settings(); s.Email != "ana@example.org" || s.Choices.Quiet.String() != "22:00-06:30" ||
		!slices.Equal(s.Choices.Off, reminder.Topics) || !s.Desktop {
		t.Errorf("after a restart: %+v", s)
	}
}
