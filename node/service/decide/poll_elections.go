package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/view"
)

// electionNotice is how long before the end of a term members are prompted to hold an election.
const electionNotice = 30 * view.Day

// Nominations returns the latest closed nominations for a role that an election can follow, or nil.
func Nominations(v *view.View, role string) *proposal.Proposal {
	ready := readyNominations(v)
	if i := slices.IndexFunc(ready, func(n nominations) bool { return n.role == role }); i >= 0 {
		return &ready[i].Proposal
	}
	return nil
}

// nominations is a closed call for nominations.
type nominations struct {
	proposal.Proposal
	role string
}

// readyNominations returns the latest nominations for each role, unless they have had their election or a later
// one has been held.
func readyNominations(v *view.View) (ready []nominations) {
	proposals := v.State.Proposals
	for id := range proposals.Calls.All() {
		role := proposals.PollOf(id).Role
		if _, err := proposals.Nominees(v.State.People, id, role); err != nil {
			continue
		}
		p, _ := proposals.Proposals.Get(id)
		term, _ := proposals.Terms.Get(proposal.RoleName(role))
		if last, _ := proposals.Proposals.Get(term.Election); last.Since < p.Since {
			ready = append(ready, nominations{p, role})
		}
	}
	slices.SortFunc(ready, func(a, b nominations) int {
		return cmp.Or(cmp.Compare(a.role, b.role), cmp.Compare(b.Since, a.Since))
	})
	return slices.CompactFunc(ready, func(a, b nominations) bool { return a.role == b.role })
}

// Mandate returns the latest mandate for a role that has not been used, preferring one that names the user.
func Mandate(v *view.View, role string) (decision record.ID, found proposal.Mandate, ok bool) {
	decision, found, ok = latestMandate(v, role, func(m proposal.Mandate) bool { return m.Convener == v.Me.ID })
	if ok {
		return decision, found, ok
	}
	return latestMandate(v, role, func(proposal.Mandate) bool { return true })
}

// latestMandate returns the latest unused mandate for a role that fits.
func latestMandate(v *view.View, role string, fits func(proposal.Mandate) bool) (record.ID, proposal.Mandate, bool) {
	var latest proposal.Proposal
	var found proposal.Mandate
	for key, m := range v.State.Proposals.Mandates.From(proposal.MandateKey{Role: role}) {
		if key.Role != role {
			break
		}
		p, _ := v.State.Proposals.Proposals.Get(key.Decision)
		if v.State.Proposals.Unused(m) && fits(m) && p.Since >= latest.Since {
			latest, found = p, m
		}
	}
	return latest.ID, found, latest.ID != record.ID{}
}

// roleOf returns the role that p fills or collects nominations for, or "".
func roleOf(v *view.View, p proposal.Proposal) string {
	fill, _ := proposal.FillOf(p.Effects)
	return cmp.Or(fill.Role, v.State.Proposals.PollOf(p.ID).Role)
}

// UnderElection returns an open poll that fills a role or collects nominations for it, or nil.
func UnderElection(v *view.View, role string) *proposal.Proposal {
	for _, p := range v.OpenProposals() {
		if roleOf(v, *p) == role {
			return p
		}
	}
	return nil
}

// Roles returns, sorted, the built-in roles and all others that are held, or that an election is about.
func Roles(v *view.View) []string {
	roles := append(seatRoles(v), offeredOffices(v)...)
	for _, m := range v.State.People.Members.All() {
		roles = append(roles, m.Offices...)
	}
	for role := range v.State.Proposals.Terms.All() {
		roles = append(roles, string(role))
	}
	for _, n := range readyNominations(v) {
		roles = append(roles, n.role)
	}
	for _, p := range v.OpenProposals() {
		if role := roleOf(v, *p); role != "" {
			roles = append(roles, role)
		}
	}
	slices.Sort(roles)
	return slices.Compact(roles)
}

// openElectionTasks asks for the next step of an election: from the convener if the role has a mandate, and otherwise
// from whoever called for nominations.
func openElectionTasks(v *view.View) (list view.TaskList) {
	ready := readyNominations(v)
	for _, n := range ready {
		_, mandate, _ := Mandate(v, n.role)
		if cmp.Or(mandate.Convener, n.Author) == v.Me.ID && UnderElection(v, n.role) == nil {
			list.Add(view.Task{
				What: reason.New("task/open-election", n.role), Proposal: &n.Proposal,
				Dismiss: view.DismissKey(TaskOpenElection, n.ID),
			})
		}
	}
	for key, m := range v.State.Proposals.Mandates.All() {
		nominated := slices.ContainsFunc(ready, func(n nominations) bool { return n.role == key.Role })
		if m.Convener != v.Me.ID || !v.State.Proposals.Unused(m) || nominated || UnderElection(v, key.Role) != nil {
			continue
		}
		what := reason.New("task/call-nominations", key.Role)
		if m.Type == tally.TypeDraw {
			what = reason.New("task/open-draw", key.Role)
		}
		p, _ := v.State.Proposals.Proposals.Get(key.Decision)
		list.Add(view.Task{What: what, Proposal: &p, Dismiss: view.DismissKey(TaskOpenElection, key)})
	}
	return list
}

// endOfTermTasks prompts all members when a term is about to end and no election is under way.
func endOfTermTasks(v *view.View) (list view.TaskList) {
	for name, term := range v.State.Proposals.Terms.All() {
		role, until := string(name), time.UnixMilli(term.Until)
		if !v.Me.Full() || term.Until == 0 || until.Sub(v.Now) > electionNotice {
			continue
		}
		if UnderElection(v, role) != nil || Nominations(v, role) != nil {
			continue
		}
		what := reason.New("task/term-ends", role, until)
		if !until.After(v.Now) {
			what = reason.New("task/term-ended", role, until)
		}
		p, _ := v.State.Proposals.Proposals.Get(term.Election)
		list.Add(view.Task{What: what, Proposal: &p, Dismiss: view.DismissKey(TaskEndOfTerm, p.ID)})
	}
	return list
}
