package service_test

import (
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
)

// latestNotifications returns the user's newest notification with a code.
func latestNotifications(t *testing.T, h *nodetest.House, code string) view.Notification {
	t.Helper()
	all := nodetest.Ask(h, func(v *view.View) []view.Notification { all, _ := service.Notifications(v); return all })
	i := slices.IndexFunc(all, func(n view.Notification) bool { return n.What.Code == code })
	if i < 0 {
		t.Fatalf("%s has no %s among %v", h.Name, code, all)
	}
	return all[i]
}

func TestNothingPendingIsAnnouncedAsFinal(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	van := ana.Does(decide.OpenProposal{Title: "Buy the van"})
	nodetest.AwaitSame(ana, bo, cy)
	street.Part(ana)
	bo.Votes(van, proposal.Yes)
	cy.Votes(van, proposal.Yes)
	payment := cy.Does(payments.Pay{Who: "Bo", Amount: "1", Unit: "hour"})
	bo.Await("both votes and the payment", func(v *view.View) bool { return v.State.Provisional() == 3 })

	keys := map[string]bool{}
	check := func(pending bool) {
		t.Helper()
		for _, code := range []string{"news/passed", "news/pays"} {
			if n := latestNotifications(t, bo, code); n.Pending != pending {
				t.Errorf("%s is pending: %t, want %t", code, n.Pending, pending)
			}
		}
		for _, item := range nodetest.Ask(bo, func(v *view.View) []reminder.Item {
			return service.Reminders(v, func(r reason.Reason) string { return r.Code })
		}) {
			if item.About != van && item.About != payment {
				continue
			}
			if keys[item.Key] = true; (item.Text == "news/pending") != pending {
				t.Errorf("a reminder says %s, although pending is %t", item.Text, pending)
			}
		}
	}
	check(true)
	street.Meet(ana, bo, cy)
	bo.Await("the confirmation", func(v *view.View) bool { return v.State.Provisional() == 0 })
	check(false)
	if len(keys) != 4 {
		t.Errorf("Bo got %d reminders, want the payment, its task, and the result before and after", len(keys))
	}
}

func TestLateVoterIsToldAfterAnEarlyEnd(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	poll := ana.Does(decide.OpenProposal{Title: "A bell"})
	role := ana.Does(decide.OpenProposal{Title: "Bo buys", Effects: []string{"office:Bo,treasurer"}})
	nodetest.AwaitSame(ana, bo)
	street.Part(ana)
	bo.Votes(poll, proposal.Yes)
	bo.Votes(role, proposal.Yes)
	ana.Votes(poll, proposal.No)
	ana.Votes(role, proposal.No)
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	if n := latestNotifications(t, bo, "news/vote-late"); n.About != role || !n.New {
		t.Errorf("of the vote on a role, Bo is told %+v", n)
	}
	if n := latestNotifications(t, bo, "news/vote-added"); n.About != poll || !n.New {
		t.Errorf("of the poll, Bo is told %+v", n)
	}
}

func TestActingOnANotificationMarksItRead(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	poll := ana.Does(decide.OpenProposal{Title: "A bell"})
	payment := ana.Does(payments.Pay{Who: "Bo", Amount: "1", Unit: "hour"})
	nodetest.AwaitSame(ana, bo)
	for code, answer := range map[string]command.Command{
		"news/proposes": decide.Vote{Proposal: poll.String(), Option: "yes"},
		"news/pays":     payments.Accept{Payment: payment.String()},
	} {
		before := latestNotifications(t, bo, code).New
		if bo.Does(answer); !before || latestNotifications(t, bo, code).New {
			t.Errorf("%s is not unread before the answer and read after it", code)
		}
	}
}
