package decide

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// TaskSignAgain tells the user that a vote or an approval does not count, because its terms changed meanwhile.
const TaskSignAgain view.TaskKind = "sign-again"

// ConsentSubject is the [view.Subject] of consents that are bound to what their signer saw.
var ConsentSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskSignAgain, Find: signAgainTasks},
	},
}

func signAgainTasks(v *view.View) (list view.TaskList) {
	troubles, _ := v.Coop.Troubles()
	i := slices.IndexFunc(troubles, func(t coop.Trouble) bool {
		return t.Kind == coop.TroubleVoid && t.Person == v.Me.ID
	})
	if i < 0 {
		return list
	}
	for _, id := range append([]record.ID{troubles[i].ID}, troubles[i].Others...) {
		problem, _ := v.State.Problem(id)
		about, voided := problem.VoidedConsent()
		if !voided || slices.ContainsFunc(list.Tasks, func(t view.Task) bool { return t.About == about }) {
			continue
		}
		if AwaitsConsent(v, id, about) {
			what := reason.New("task/sign-again", problem.Reason)
			list.Add(view.Task{What: what, About: about, Dismiss: view.DismissKey(TaskSignAgain, id)})
		}
	}
	return list
}

// AwaitsConsent reports whether the user could still give the consent that was void, and has not done so.
func AwaitsConsent(v *view.View, void, about record.ID) bool {
	ref, _ := v.Coop.History().Find(void)
	r := v.Load(ref)
	if !v.State.Proposals.Proposals.Has(about) {
		kind, body := v.Coop.Bind(r.Kind, r.Body)
		return v.Coop.Try(v.Device, kind, body) == nil
	}
	if vote, voted := v.State.Proposals.Voted(about, v.Me.ID); voted && vote.Time > r.Time {
		return false
	}
	return v.State.Proposals.Unclosed(about)
}
