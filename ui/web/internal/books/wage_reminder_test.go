package books_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/internal/lab/timing"
	"coop/node/sample"
	"coop/node/service"
	"coop/node/service/payroll"
	"coop/node/view"
)

func TestKeptRemindersOfWagesFollowTheState(t *testing.T) {
	tier.Long(t)
	alex := timing.Play(t, sample.GrownWorker(sample.Size{Months: 4, Members: 4, Content: 1}))
	countReminders := func(v *view.View) (n int) {
		for _, list := range service.Tasks(v) {
			for _, task := range list.Tasks {
				if task.What != nil && task.What.Code == "task/enter-wages" {
					n++
				}
			}
		}
		return n
	}
	wantReminders := func(want int) {
		t.Helper()
		kept := nodetest.Ask(alex, countReminders)
		fresh := nodetest.Ask(alex, func(v *view.View) int {
			uncached := *v
			uncached.Cache = new(view.Cache)
			return countReminders(&uncached)
		})
		if kept != want || fresh != want {
			t.Errorf("got %d reminders, and %d without the cache; want %d", kept, fresh, want)
		}
	}
	wantReminders(2)
	alex.Does(payroll.EnterWages{Month: "2026-12"})
	wantReminders(1)
}
