package desk

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
	"coop/node/reminder"
)

// TaskKind identifies a kind of [Task]. The values appear in the JSON API and do not change.
type TaskKind string

// The kinds of tasks.
const (
	TaskRemoveDevice   TaskKind = "remove-device"   // remove or keep a device that may be lost
	TaskVote           TaskKind = "vote"            // vote on an open proposal
	TaskConfirm        TaskKind = "confirm"         // answer a payment or a payment request
	TaskAdmit          TaskKind = "admit"           // answer a join or recovery request
	TaskSettle         TaskKind = "settle"          // resolve conflicting edits of a listing
	TaskPayExpense     TaskKind = "pay-expense"     // pay an approved expense from the treasury
	TaskFinalBalance   TaskKind = "final-balance"   // settle the balance of a former member
	TaskProposeMembers TaskKind = "propose-members" // propose the guests as members
)

// taskSource finds the tasks of one kind.
type taskSource struct {
	Kind TaskKind // the user interfaces show a kind that they do not know as its sentence, with a link
	Find func(*View) TaskList

	BeforeUpgrade bool // whether it can be done while the co-op must upgrade, or only informs
	ForAccount    bool // whether it goes with an account, so that its helpers can do it
	Awaited       bool // for those: whether someone waits for an answer
}

// RecoverySubject is the [Subject] of lost and replaced devices, and of what they had signed.
var RecoverySubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskRemoveDevice, Find: (*View).removeDeviceTasks, BeforeUpgrade: true},
		{Kind: TaskPayAgain, Find: lostPaymentTasks(TaskPayAgain)},
		{Kind: TaskRequestAgain, Find: lostPaymentTasks(TaskRequestAgain)},
		{Kind: TaskRedo, Find: (*View).redoTasks},
	},
	DescribeRecord: describeDevices,
}

// ProposalSubject is the [Subject] of proposals and votes.
var ProposalSubject = Subject{
	Tasks:          []taskSource{{Kind: TaskVote, Find: (*View).voteTasks, BeforeUpgrade: true}},
	Kinds:          []itemKind{{Name: "proposal", Reminders: reminder.Decisions}},
	DescribeRecord: describeDecision,
	Notify:         notifyOfOutcomes,
	NotifyOfOthers: notifyOfProposal,
}

// PaymentSubject is the [Subject] of payments and payment requests.
var PaymentSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskConfirm, Find: (*View).confirmTasks, BeforeUpgrade: true, ForAccount: true, Awaited: true},
	},
	Kinds:          []itemKind{{Name: "payment", Reminders: reminder.Money}},
	DescribeRecord: describeMoney,
	NotifyOfOthers: notifyOfPayment,
}

// AdmissionSubject is the [Subject] of joining and leaving.
var AdmissionSubject = Subject{
	// Before the upgrade, it has only the requests to recover an account.
	Tasks:          []taskSource{{Kind: TaskAdmit, Find: (*View).admitTasks, BeforeUpgrade: true}},
	DescribeRecord: describePeople,
	Notify:         notifyOfKeyChange,
	NotifyOfOthers: notifyOfMembership,
}

// ListingSubject is the [Subject] of listings and comments.
var ListingSubject = Subject{
	Tasks:          []taskSource{{Kind: TaskSettle, Find: (*View).settleTasks}},
	Kinds:          []itemKind{{Name: "listing", Reminders: reminder.Deals}},
	DescribeRecord: describeDocument,
	NotifyOfOthers: notifyOfDocument,
}

// TreasurySubject is the [Subject] of what a treasurer pays and settles.
var TreasurySubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskPayExpense, Find: (*View).payExpenseTasks},
		{Kind: TaskFinalBalance, Find: (*View).finalBalanceTasks},
	},
}

// GuestSubject is the [Subject] of guests who could become members.
var GuestSubject = Subject{
	Tasks: []taskSource{{Kind: TaskProposeMembers, Find: (*View).proposeMembersTasks}},
}

// Task is something that the user is asked to do. The fields after Dismiss are its subject: a task sets those that
// apply to it.
type Task struct {
	What *reason.Reason // describes the task in one sentence
	// Dismiss is the key with which the user can dismiss the task, or zero if it must be answered.
	// See [View.WithDismissed].
	Dismiss record.ID

	Proposal *proposal.Proposal // shared with [View.OpenProposals], so it must not be modified
	Payment  *ledger.Payment
	Join     *PendingJoin // a request from a device that is connected to this node
	Carried  *member.Carried
	Listing  *listing.Listing
	Budget   *ledger.BudgetKey
	Device   record.Key
	People   []record.ID
	Amounts  []reason.Amount
	About    record.ID // a [Item]
}

// TaskList holds the tasks of one kind, the most urgent first.
type TaskList struct {
	Kind   TaskKind
	Tasks  []Task
	Hidden int // number of further tasks that are left out to contain a flood, see [WithoutFlood]
}

func (l *TaskList) add(t Task) { l.Tasks = append(l.Tasks, t) }

// addUpTo adds t, or counts it as hidden if the list already has limit tasks.
func (l *TaskList) addUpTo(limit int, t Task) {
	if len(l.Tasks) < limit {
		l.add(t)
	} else {
		l.Hidden++
	}
}

// Tasks returns the user's tasks by kind, without dismissed tasks and without empty lists.
func (v *View) Tasks() (lists []TaskList) {
	if v.Me.ID == (record.ID{}) {
		return nil
	}
	for _, source := range v.TaskSources() {
		if v.MustUpgrade() && !source.BeforeUpgrade {
			continue
		}
		whose := v.Own() // while acting for someone, the user keeps their own votes and duties
		if source.ForAccount {
			whose = v
		}
		var list TaskList
		v.Section(func() { list = source.Find(whose) })
		list.Kind = source.Kind
		list.Tasks = v.withoutDismissed(list.Tasks)
		if len(list.Tasks)+list.Hidden > 0 {
			lists = append(lists, list)
		}
	}
	return lists
}

// TaskSources returns every subject's kinds of tasks, in display order.
func (v *View) TaskSources() (sources []taskSource) {
	for _, t := range v.Subjects {
		sources = append(sources, t.Tasks...)
	}
	return sources
}

// withoutDismissed removes the tasks that the user has dismissed.
func (v *View) withoutDismissed(tasks []Task) []Task {
	return slices.DeleteFunc(tasks, func(t Task) bool { return slices.Contains(v.Dismissed, t.Dismiss) })
}

// dismissKey derives the key of a dismissible task. A dismissed task returns when one of the facts changes.
func dismissKey(kind TaskKind, facts ...any) record.ID {
	return sha256.Sum256(record.Marshal([]any{string(kind), facts}))
}

// maxDismissed bounds the stored list of dismissed tasks. Beyond it the oldest entries are dropped.
const maxDismissed = 1024

// WithDismissed returns [Local.Dismissed] with one more key: that of the task or the checklist whose key starts with
// typed. The caller stores the result. Dismissing a task twice is not an error.
func (v *View) WithDismissed(typed string) ([]record.ID, error) {
	typed = strings.TrimSpace(typed)
	matches := func(key record.ID) bool { return key != (record.ID{}) && parse.MatchesID(key, typed) }
	keys := []record.ID{v.ChecklistOf().Dismiss}
	for _, list := range v.Tasks() {
		for _, t := range list.Tasks {
			keys = append(keys, t.Dismiss)
		}
	}
	for _, t := range v.withoutDismissed(v.helpedTasks()) {
		keys = append(keys, t.Dismiss)
	}
	switch keys = slices.DeleteFunc(record.SortIDs(keys), func(key record.ID) bool { return !matches(key) }); {
	case len(keys) > 1:
		return nil, reason.New("task/several", typed, len(keys))
	case len(keys) == 1:
		return slices.Concat(v.Dismissed[max(0, len(v.Dismissed)-maxDismissed+1):], keys), nil
	case slices.ContainsFunc(v.Dismissed, matches):
		return v.Dismissed, nil
	}
	return nil, reason.New("task/none", typed)
}

// Interleave reorders items so that the first item of every person comes before anyone's second, and so on. One
// person's many items then cannot bury those of others.
func Interleave[T any](items []T, person func(T) record.ID) []T {
	var rounds [][]T
	seen := map[record.ID]int{}
	for _, item := range items {
		round := seen[person(item)]
		seen[person(item)]++
		if round == len(rounds) {
			rounds = append(rounds, nil)
		}
		rounds[round] = append(rounds[round], item)
	}
	return slices.Concat(rounds...)
}

// awaitedVotes is a result of [View.AwaitingVote]. It names its voter and time, because callers change both on a desk.
type awaitedVotes struct {
	voter record.ID
	at    time.Time
	open  []*proposal.Proposal
}

// AwaitingVote returns the open proposals on which the user may vote and has not, or not since an amendment.
func (v *View) AwaitingVote() (open []*proposal.Proposal) {
	if a, known := Recall[awaitedVotes](v); known && a.voter == v.Me.ID && a.at.Equal(v.Now) {
		return slices.Clone(a.open)
	}
	for _, p := range v.OpenProposals() {
		if v.AwaitsVote(*p) && !v.VotingStopped(*p) {
			open = append(open, p)
		}
	}
	Remember(v, awaitedVotes{v.Me.ID, v.Now, slices.Clone(open)})
	return open
}

func (v *View) voteTasks() (list TaskList) {
	open := append(v.AwaitingVote(), v.awaitingAddedVote()...)
	slices.SortFunc(open, func(a, b *proposal.Proposal) int {
		return cmp.Or(cmp.Compare(a.ClosesAt, b.ClosesAt), a.ID.Compare(b.ID))
	})
	upgrade, _ := v.upgradeVote()
	for _, p := range Interleave(open, func(p *proposal.Proposal) record.ID { return p.Author }) {
		if upgrade != nil && p.ID == upgrade.ID {
			continue // it has a task of its own
		}
		what := reason.New("task/vote", p.ID)
		if _, before := v.State.Proposals.LastVote(p.ID, v.Me.ID); before {
			what = v.describeRevote(p.ID)
		}
		list.add(Task{What: what, Proposal: p})
	}
	return list
}

// AwaitingAnswer returns the payments that the user has to accept and the requests that the user is asked to pay.
func (v *View) AwaitingAnswer() (pending []ledger.Payment) {
	for _, p := range v.State.Ledger.Pending(v.Me.ID) {
		forOfficer := p.To == v.Own().Me.ID && v.Me.WithoutDevice() // a helper cannot pay their own request
		if p.Answerer() == v.Me.ID && !forOfficer {
			pending = append(pending, p)
		}
	}
	return pending
}

// initiator returns the account that made a payment or sent a request.
func initiator(p ledger.Payment) record.ID {
	if p.Asked {
		return p.To
	}
	return p.From
}

func (v *View) confirmTasks() (list TaskList) {
	for _, p := range Interleave(v.AwaitingAnswer(), initiator) {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		what := reason.New("task/accept", p.From, sum)
		if p.Asked {
			what = reason.New("task/pay", p.To, sum)
		}
		if doubt := v.SlipDoubt(p); doubt != nil {
			what = reason.New("task/doubted", what, doubt)
		}
		list.add(Task{What: what, Payment: &p})
	}
	return list
}

// AwaitingAdmission returns the requests at this node that the user may answer, and the number of recovery requests
// that are left out.
func (v *View) AwaitingAdmission() (requests []PendingJoin, hidden int) {
	requests, hidden = WithoutFlood(v.PendingJoins())
	votes := v.Me.Status == member.StatusMember
	if !votes {
		hidden = 0
	}
	mayAnswer := func(c PendingJoin) bool {
		mayAdmit := !v.MustUpgrade() && (v.Me.Holds(member.Sponsor) || v.mustForward(c))
		return mayAdmit || (c.Recovers() && votes)
	}
	return slices.DeleteFunc(requests, func(c PendingJoin) bool { return !mayAnswer(c) }), hidden
}

// mustForward reports whether c is from someone whom the user invited into their household, and has not been forwarded.
func (v *View) mustForward(c PendingJoin) bool {
	people := v.State.People
	i, known := people.Invites.Get(c.Request.Invite)
	return known && i.By == v.Me.ID && people.ForHousehold(i) && !people.Carried.Has(c.Request.Member())
}

func (v *View) admitTasks() TaskList {
	requests, hidden := v.AwaitingAdmission()
	list := TaskList{Hidden: hidden}
	for _, c := range requests {
		list.add(Task{What: v.Wants(c), Join: &c})
	}
	if v.Me.Holds(member.Sponsor) && !v.MustUpgrade() {
		for _, c := range v.Forwarded() {
			list.add(Task{What: v.Wants(PendingJoin{Request: c.Request}), Carried: &c})
		}
	}
	return list
}

// maxForwarded bounds the result of [View.Forwarded].
const maxForwarded = 10

// Forwarded returns up to ten join requests that other members forwarded to the sponsors, taking each of those
// members in turn. It leaves out requests that the user refused or that were also made directly at this node.
func (v *View) Forwarded() (all []member.Carried) {
	for _, w := range v.State.People.Carried.All() {
		direct := slices.ContainsFunc(v.Joins, func(c PendingJoin) bool { return c.Request.Device == w.Request.Device })
		if !direct && (v.Refused == nil || !v.Refused(w.Request)) {
			all = append(all, w)
		}
	}
	all = Interleave(all, func(w member.Carried) record.ID { return w.By })
	return all[:min(len(all), maxForwarded)]
}

func (v *View) settleTasks() (list TaskList) {
	for _, l := range v.UnsettledListings() {
		list.add(Task{What: reason.New("task/settle", l.ID), Listing: &l.Listing})
	}
	return list
}

// removeDeviceTasks asks about the user's older devices if this one was [View.Restored]. A lost device can sign until
// it is revoked.
func (v *View) removeDeviceTasks() (list TaskList) {
	if !v.Restored() {
		return list
	}
	h := v.Coop.History()
	recovered, _ := h.IntroducedBy(v.Device)
	for _, key := range v.Me.Devices {
		added, held := h.IntroducedBy(key)
		if key == v.Device || !v.State.People.Stands(key) || (held && h.InPast(recovered, added)) {
			continue
		}
		list.add(Task{
			What: reason.New("task/remove-device", key), Device: key,
			Dismiss: dismissKey(TaskRemoveDevice, v.Device, key),
		})
	}
	return list
}

// payExpenseTasks gives a treasurer the budget lines of which a payment is due.
func (v *View) payExpenseTasks() (list TaskList) {
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for key, b := range v.State.Ledger.Budgets.All() {
		if b.Left() == 0 || !v.instalmentDue(key, b) {
			continue
		}
		if b.Line.Payee == v.State.People.Coop { // nothing is due until there is a slip
			continue
		}
		next := reason.Amount{N: b.Next(), Unit: b.Line.Unit}
		list.add(Task{
			What:   reason.New("task/pay-expense", b.Line.Payee, next, v.BudgetPurpose(key)),
			Budget: &key, People: []record.ID{b.Line.Payee}, Amounts: []reason.Amount{next},
			Dismiss: dismissKey(TaskPayExpense, key, b.Paid),
		})
	}
	return list
}

// finalBalanceTasks gives a treasurer one task for each unit in which a former member's balance is not zero.
func (v *View) finalBalanceTasks() (list TaskList) {
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for id, m := range v.State.People.Members.All() {
		if !v.State.People.HasLeft(m) {
			continue
		}
		for _, u := range v.State.People.Units {
			k := ledger.AccountKey{Unit: u.Code, Owner: id}
			balance := v.State.Ledger.Account(k).Balance
			if balance == 0 {
				continue
			}
			what := reason.New("task/final-credit", id, reason.Amount{N: balance, Unit: u.Code})
			if balance < 0 {
				what = reason.New("task/final-debt", id, reason.Amount{N: -balance, Unit: u.Code})
			} else if why := WriteOffWarning(v.State, k); why != nil {
				what = reason.New("task/final-recovered", what, why)
			}
			list.add(Task{
				What: what, People: []record.ID{id}, Amounts: []reason.Amount{{N: balance, Unit: u.Code}},
				Dismiss: dismissKey(TaskFinalBalance, id, u.Code, balance),
			})
		}
	}
	return list
}

// proposeMembersTasks gives a sponsor a single task for all guests who are not the subject of an open proposal.
// If it is dismissed, it returns when another guest joins.
func (v *View) proposeMembersTasks() (list TaskList) {
	if !v.Me.Holds(member.Sponsor) {
		return list
	}
	var guests []record.ID
	var newest member.Member
	for id, m := range v.State.People.Members.All() {
		if m.Status != member.StatusAssociate || len(guests) == proposal.MaxMembers || v.statusUnderVote(id) ||
			v.needsNoMembership(m) ||
			(slices.Contains(v.State.People.Endorsers(id), v.Me.ID) && v.AdmitsByEndorsement()) {
			continue
		}
		guests = append(guests, id)
		if m.Since >= newest.Since {
			newest = m
		}
	}
	if guests != nil {
		list.add(Task{
			What: reason.New("task/propose-members", guests), People: guests,
			Dismiss: dismissKey(TaskProposeMembers, newest.Admitted),
		})
	}
	return list
}

// statusUnderVote reports whether an open proposal would make a guest a member or an archive, or expel them.
func (v *View) statusUnderVote(guest record.ID) bool {
	return v.underVote(func(e proposal.Effect) bool {
		switch e.Kind {
		case proposal.EffectMembers, proposal.EffectArchive, proposal.EffectExpel, proposal.EffectEndMembership:
			return e.Member == guest || slices.Contains(e.Members, guest)
		}
		return false
	})
}
