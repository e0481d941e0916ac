package billing

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/view"
)

const (
	// correctedJobDays is how long after its day a billed job still gets a task. It covers a client's monthly invoice.
	correctedJobDays = 62
	maxBilledJobs    = 5 // tasks
)

// billedJobTasks names no customer, because tasks become reminders.
func billedJobTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Holds(member.Treasurer) || v.State.Clients.BookedJobs.Len() == 0 {
		return list
	}
	for _, t := range v.WithoutDismissed(append(mismatchedJobTasks(v), unsentInvoiceTasks(v)...)) {
		list.AddUpTo(maxBilledJobs, t)
	}
	return list
}

// IsBookedOnline reports whether this device has a job's booking, so that its customer has a link and can be emailed.
func IsBookedOnline(v *view.View, job client.BookedJob) bool {
	type requestIDs map[record.ID]bool
	return view.Memo(v, func() requestIDs {
		all := requestIDs{}
		for _, r := range v.Requests {
			all[r.ID] = true
		}
		return all
	})[job.Request]
}

// MustSendInvoice reports whether a one-off customer owes an invoice that the storefront does not email to them.
func MustSendInvoice(v *view.View, job client.BookedJob) bool {
	account := v.State.Ledger.Account(ledger.AccountKey{Unit: job.Unit, Owner: job.ID})
	knowsBookings := client.MayPlan(v.State.People, v.Me) && v.Keyring != nil // a host that reminds them does not
	return account.Balance < 0 && knowsBookings && !IsBookedOnline(v, job)
}

// unsentInvoiceTasks asks the author of an invoice to send it, from when it has its number until it is overdue.
func unsentInvoiceTasks(v *view.View) (all []view.Task) {
	for _, party := range currentTraders(v) {
		job, booked := v.State.Clients.BookedJobs.Get(party.account.Owner)
		if !booked || party.due < v.Today() || !MustSendInvoice(v, job) {
			continue
		}
		if inv, _ := v.State.Committed.Invoices.Invoices.Get(job.Bill); inv.Number != "" && inv.By == v.Me.ID {
			all = append(all, view.Task{
				What:  reason.New("task/send-invoice", job.ID, inv.Number),
				About: inv.ID, Dismiss: view.DismissKey(TaskBilledJob, inv.ID),
			})
		}
	}
	return all
}

// mismatchedJobTasks has a task for each job that was cancelled or undone while its invoice has no credit note, and for
// each cancelled one that has hours and no bill.
func mismatchedJobTasks(v *view.View) (all []view.Task) {
	s := v.State
	version := [...]any{s.Clients.BookedJobs.Identity(), s.Hours.Entries.Identity(), v.Today()}
	jobs := view.Derive(v, "mismatched jobs", version, func() []client.BookedJob { return mismatchedJobs(v) })
	for _, b := range jobs {
		if !b.IsBilled() {
			all = append(all, view.Task{
				What:  reason.New("task/cancelled-done-job", b.ID),
				About: b.ID, Dismiss: view.DismissKey(TaskBilledJob, b.ID),
			})
			continue
		}
		inv, _ := s.Invoices.Invoices.Get(b.Bill)
		if inv.Number == "" || view.NotEmpty(s.Invoices.CreditsOf(inv.ID)) {
			continue
		}
		t := view.Task{About: inv.ID, Dismiss: view.DismissKey(TaskBilledJob, b.ID, inv.ID)}
		// A treasurer may bill a job that is not done, or charge a fee for one that was cancelled before.
		changedSince := b.Changed != inv.Time
		switch cancelled := s.Clients.OnlyVisit(b.ID).Cancelled; {
		case cancelled && (changedSince || s.Hours.IsDone(b.ID)):
			t.What = reason.New("task/cancelled-billed-job", b.ID, inv.Number)
		case !s.Hours.IsDone(b.ID) && isUndoneSince(v, b):
			t.What = reason.New("task/undone-billed-job", b.ID, inv.Number)
		default:
			continue
		}
		all = append(all, t)
	}
	return all
}

// mismatchedJobs returns the recent and coming jobs that are billed and not done, or done and cancelled.
func mismatchedJobs(v *view.View) (all []client.BookedJob) {
	first := v.Today() - correctedJobDays
	done := map[record.ID]bool{}
	for row := range v.State.Hours.During(first, bank.MaxDay) {
		done[row.Job] = true
	}
	for b := range v.State.Clients.BookedBetween(record.ID{}, first, bank.MaxDay) {
		if (b.IsBilled() && !done[b.ID]) || (done[b.ID] && v.State.Clients.OnlyVisit(b.ID).Cancelled) {
			all = append(all, b)
		}
	}
	return all
}

// isUndoneSince reports whether any hours of a job were changed by an act that the author of its bill had not seen.
func isUndoneSince(v *view.View, b client.BookedJob) bool {
	for e := range v.State.Hours.OfJob(b.ID) {
		if !v.InPast(e.Record, b.Bill) {
			return true
		}
	}
	return false
}
