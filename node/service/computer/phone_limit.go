package computer

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/node/view"
)

// TaskPhoneLimit warns the user of a phone that the co-op is outgrowing it.
const TaskPhoneLimit view.TaskKind = "phone-limit"

// MaxPhoneRecords is the size of the largest co-op that the phone app is made for. Nothing enforces it. Beyond it, the
// app pauses for long when it writes its caches, and the system may end it for lack of memory.
const MaxPhoneRecords = 500_000

// phoneLimitNotice is how long before the limit the warning starts.
const phoneLimitNotice = 183 * 24 * time.Hour

// PhoneLimitSubject returns the [view.Subject] that warns of a limit on the number of records.
func PhoneLimitSubject(maxRecords int) view.Subject {
	find := func(v *view.View) view.TaskList { return phoneLimitTasks(v, maxRecords) }
	return view.Subject{Tasks: []view.TaskSource{{Kind: TaskPhoneLimit, Find: find, BeforeUpgrade: true}}}
}

// phoneLimitTasks has at most one task. If it is dismissed, it returns at the limit.
func phoneLimitTasks(v *view.View, maxRecords int) (list view.TaskList) {
	records := v.Coop.History().Len()
	// A smaller co-op's burst, such as an import, says nothing about its growth.
	if records < maxRecords/2 || !v.Coop.IsPhone(v.Device) {
		return list
	}
	what := reason.New("task/phone-limit-reached")
	if records < maxRecords {
		recent := maxRecords / 20
		left := float64(timeForLatest(v, recent)) * float64(maxRecords-records) / float64(recent)
		if left > float64(phoneLimitNotice) {
			return list
		}
		const month = 30.5 * 24 * float64(time.Hour)
		what = reason.New("task/phone-limit-near", int(left/month)+1)
	}
	list.Add(view.Task{What: what, Dismiss: view.DismissKey(TaskPhoneLimit, what.Code)})
	return list
}

// timeForLatest returns how long the co-op has taken for its latest n records. It uses the median of several records'
// times, because some clocks are wrong.
func timeForLatest(v *view.View, n int) time.Duration {
	const around = 10
	h := v.Coop.History()
	first := h.Len() - n
	var times []int64
	for ref := max(0, first-around); ref <= min(h.Len()-1, first+around); ref++ {
		times = append(times, h.At(history.Ref(ref)).Time)
	}
	slices.Sort(times)
	return max(0, v.Now.Sub(time.UnixMilli(times[len(times)/2])))
}
