package node_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
)

// unseenNotifications lists a user's unseen notifications, each with its reason and subject.
func unseenNotifications(h *nodetest.House) []string {
	return nodetest.Ask(h, func(v *view.View) (new []string) {
		all, _ := service.Notifications(v)
		for _, n := range all {
			if n.New {
				line := string(n.Why) + " " + n.What.Code
				if n.More > 0 {
					line += fmt.Sprint(" +", n.More)
				}
				new = append(new, line)
			}
		}
		return new
	})
}

// wantNotifications fails the test unless a user has exactly these unseen notifications.
func wantNotifications(t *testing.T, h *nodetest.House, want ...string) {
	t.Helper()
	if got := unseenNotifications(h); !slices.Equal(got, want) {
		t.Errorf("%s is told\n%s\nwant\n%s", h.Name, strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// markSeen marks everything as seen for the given users.
func markSeen(t *testing.T, all ...*nodetest.House) {
	t.Helper()
	for _, h := range all {
		if err := h.Saw(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
	}
}

// TestEachUserIsNotifiedOnce checks that each user is notified once of others' actions, with the
// reason that applies to them.
func TestEachUserIsNotifiedOnce(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	all := []*nodetest.House{ana, bo, chi}
	wantNotifications(t, chi, "everybody news/passed") // events from before they joined are not notified
	markSeen(t, all...)
	wantNotifications(t, bo)

	bread := bo.Does(offers("Bread")).String()
	bo.Does(payments.Pay{Who: "Ana", Amount: "1", Unit: "hour"})
	bo.Does(payments.Pay{Who: "treasury", Amount: "2", Unit: "euro"})
	nodetest.AwaitSame(all...)
	wantNotifications(t, ana, "treasurer news/pays-in", "account news/pays", "everybody news/offers")
	wantNotifications(t, chi, "everybody news/offers")
	wantNotifications(t, bo)
	markSeen(t, all...)

	chi.Does(market.Comment{About: bread, Text: "Is it rye?"})
	nodetest.AwaitSame(all...)
	wantNotifications(t, bo, "yours news/said")
	wantNotifications(t, ana)
	hear := func(h *nodetest.House, how string) {
		t.Helper()
		if err := h.Hear(t.Context(), bread, how); err != nil {
			t.Fatal(err)
		}
	}
	hear(ana, view.Loud)
	wantNotifications(t, ana, "followed news/said")
	bo.Does(market.Comment{About: bread, Text: "Half of it."})
	bo.Does(market.Comment{About: bread, Text: "And wheat."})
	nodetest.AwaitSame(all...)
	wantNotifications(t, ana, "followed news/said +2")
	wantNotifications(t, chi, "commented news/said +1")
	hear(chi, view.Quiet)
	wantNotifications(t, chi)
	hear(ana, view.Normal)
	wantNotifications(t, ana)
	nodetest.Refuse(t, ana.Hear(t.Context(), bread, "silent"), "hear/how", "silent")
	nodetest.Refuse(t, ana.Hear(t.Context(), "aaaaaaaa", view.Loud), "about/none")

	chi.Reopen()
	wantNotifications(t, chi)
	hear(chi, view.Normal)
	wantNotifications(t, chi, "commented news/said +1")
	for i := range 5 {
		bo.Does(offers(fmt.Sprint("Jam ", i)))
	}
	nodetest.AwaitSame(ana, bo)
	wantNotifications(t, ana, "everybody news/offers", "everybody news/offers", "everybody news/offers +2")
	if err := ana.Hide(t.Context(), bread, true); err != nil {
		t.Fatal(err)
	}
	hear(ana, view.Loud)
	wantNotifications(t, ana, "everybody news/offers", "everybody news/offers", "everybody news/offers +2")
}

// TestDecisionIsNotifiedDespiteEarlierOrder checks that a decision is notified even if
// its last vote is ordered before records that were already seen.
func TestDecisionIsNotifiedDespiteEarlierOrder(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	nodetest.Decide([]string{"tellers:Ana,Bo,Chi"}, ana, bo, chi)
	id := bo.Does(decide.OpenProposal{Title: "Bo keeps the books", Effects: []string{"office:Bo,treasurer"}})
	nodetest.AwaitSame(ana, bo, chi)
	street.Part(ana)
	street.Part(bo)
	street.Part(chi)
	chi.Does(decide.Vote{Proposal: id.String(), Option: "yes"})
	for i := range 9 {
		ana.Does(offers(fmt.Sprint("Pears ", i)))
	}
	mine := ana.Does(decide.Vote{Proposal: id.String(), Option: "yes"})
	markSeen(t, ana)
	wantNotifications(t, ana)
	street.Meet(ana, chi)
	seen := ana.Await("the decision", func(v *view.View) bool {
		p, _ := v.State.Proposals.Proposals.Get(id)
		return p.Decided != record.ID{}
	})
	if p, _ := seen.State.Proposals.Proposals.Get(id); p.Decided != mine {
		t.Fatal("it was decided by what came last")
	}
	wantNotifications(t, ana, "everybody news/passed")
}

// TestAuthorIsNotifiedOfOwnConflict checks that an author who made conflicting edits on two
// partitioned devices is notified after they sync, until the conflict is
// resolved.
func TestAuthorIsNotifiedOfOwnConflict(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is let in", nodetest.Joined)
	var pears []string
	for i := range 5 {
		pears = append(pears, ana.Does(offers(fmt.Sprint("Pears ", i))).String())
	}
	nodetest.AwaitSame(ana, phone, others[0])
	costs := func(h *nodetest.House, id, price string) {
		h.Does(market.EditListing{ID: id, ListingFields: market.ListingFields{Price: &price}})
	}
	street.Part(phone)
	for _, id := range pears {
		costs(ana, id, "1 hour")
		costs(phone, id, "2 hour")
	}
	markSeen(t, ana)
	wantNotifications(t, ana)
	street.Meet(ana, phone)
	nodetest.AwaitSame(ana, phone, others[0])
	settle := "due due/settle"
	wantNotifications(t, ana, settle, settle, settle+" +2")
	if slices.Contains(unseenNotifications(others[0]), settle) {
		t.Error("Bo is to settle it too")
	}
	markSeen(t, ana)
	wantNotifications(t, ana)
	for _, id := range pears[1:] {
		costs(ana, id, "1 hour")
	}
	if all := nodetest.Ask(ana, func(v *view.View) []view.Notification { all, _ := service.Notifications(v); return all }); all[0].What.Code != "due/settle" ||
		all[0].More != 0 || all[1].Why == view.WhyDue {
		t.Errorf("of one that is not settled it tells %+v", all)
	}
}

// TestUrgentTaskCausesOneReminder checks that a pending task causes one reminder when it becomes
// urgent.
func TestUrgentTaskCausesOneReminder(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ends := ana.Now().Add(5 * 24 * time.Hour).UnixMilli()
	pears := offers("Pears")
	pears.ListingFields.Expires = &ends
	ana.Does(pears)
	bo.Does(decide.OpenProposal{Title: "Tea", Days: 7})
	bo.Does(payments.Pay{Who: "Ana", Amount: "1", Unit: "hour"})
	bo.Does(payments.Request{Who: "Ana", Amount: "1", Unit: "euro"})
	nodetest.AwaitSame(ana, bo)
	markSeen(t, ana)
	wantNotifications(t, ana)
	ana.Sleep(2*24*time.Hour + time.Minute)
	wantNotifications(t, ana, "due due/renew")
	markSeen(t, ana)
	ana.Sleep(24 * time.Hour)
	wantNotifications(t, ana, "due due/accept", "due due/pay")
	ana.Sleep(2*24*time.Hour + 23*time.Hour)
	wantNotifications(t, ana, "due due/accept", "due due/pay")
	ana.Sleep(time.Hour)
	wantNotifications(t, ana, "due due/vote", "due due/accept", "due due/pay")
	markSeen(t, ana)
	wantNotifications(t, ana)
	if all := nodetest.Ask(ana, func(v *view.View) []view.Notification { all, _ := service.Notifications(v); return all }); len(all) < 3 || all[0].Why != view.WhyDue {
		t.Errorf("what waits is told no more: %+v", all)
	}
}
