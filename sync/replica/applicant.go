package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/sync/wire"
)

// An applicant is a newcomer whose join request was put to a vote. She holds no records, so all that she knows of the
// vote is the reason with which members' nodes tell her to wait. It names nobody.

// Reason codes for what an applicant is waiting for. The first argument of each is the number of votes on her.
const (
	WaitVote      = "wait/vote"         // a vote is open; second argument: its deadline
	WaitAdmission = "wait/admission"    // the members have chosen her, and an admin's node has yet to admit her
	WaitNewVote   = "wait/not-admitted" // every vote has failed or was withdrawn
)

// VoteProgress orders the answers that an applicant gets, so that one from a node or a file that is behind does not
// replace a later one. It is zero for a reason that is not about a vote on her.
func VoteProgress(why reason.Reason) int64 {
	if len(why.Args) == 0 {
		return 0
	}
	votes := max(1, why.Args[0].Number())
	switch why.Code {
	case WaitVote:
		return 2*votes - 1
	case WaitAdmission, WaitNewVote:
		return 2 * votes
	}
	return 0
}

// An Application is a join request that was put to a vote, and whose author has not been admitted.
type Application struct {
	Request  member.JoinRequest
	Waits    *reason.Reason // what she is told
	Deadline time.Time      // of the latest vote
}

// Failed reports whether the votes have ended without choosing the applicant.
func (a Application) Failed() bool { return a.Waits.Code == WaitNewVote }

// Applications returns the forwarded requests that were put to a vote, the latest deadline first.
func (r *Replica) Applications() (all []Application) {
	if r.coop.History().Len() == 0 {
		return nil
	}
	for _, forwarded := range r.coop.People().Carried.All() {
		if a, ok := r.ApplicationOf(forwarded.Request); ok {
			all = append(all, a)
		}
	}
	slices.SortStableFunc(all, func(a, b Application) int { return b.Deadline.Compare(a.Deadline) })
	return all
}

// ApplicationOf returns the application of a request's author, if she has one. It goes by her root key, so asking
// again with another invitation changes nothing. A result counts only once it is committed.
func (r *Replica) ApplicationOf(request member.JoinRequest) (Application, bool) {
	people := r.coop.People()
	m, known := people.Person(request.Member())
	isOutside := !known || m.Status == member.StatusLeft
	if !isOutside || request.Recovers != (record.ID{}) || !people.Has(member.ChosenPeople) {
		return Application{}, false
	}
	id := people.ApplicantID(request)
	votes := r.admissionVotes()
	open, decided := votes.open[id], votes.decided[id]
	if known && (!people.Chosen.Has(id) || people.Dismissed.Has(id)) {
		// The votes of her earlier time in the co-op are not about this request.
		forwarded, _ := people.Applicant(id)
		isEarlier := func(v admissionVote) bool { return !r.precedes(forwarded.Record, v.proposal) }
		decided = slices.DeleteFunc(slices.Clone(decided), isEarlier)
	}
	all := slices.Concat(open, decided)
	a := Application{Request: request, Deadline: latestDeadline(all)}
	switch {
	case len(all) == 0:
		return Application{}, false
	case votes.committed.Chosen.Has(id):
		a.Waits = reason.New(WaitAdmission, len(all))
	case len(open) > 0:
		a.Waits = reason.New(WaitVote, len(all), latestDeadline(open))
	default:
		a.Waits = reason.New(WaitNewVote, len(all))
	}
	return a, true
}

// applicantsReturnWithin is how long after a vote an applicant is expected to come for its result.
const applicantsReturnWithin = 30 * 24 * time.Hour

// AwaitedInvites returns the keys of the invitations through which applicants may still be looking for the co-op. That
// includes those who were admitted in their absence. wasMet reports whether a device was seen to hold the records.
func (r *Replica) AwaitedInvites(now time.Time, wasMet func(record.Key) bool) map[record.Key]bool {
	isRecent := func(t time.Time) bool { return now.Sub(t) < applicantsReturnWithin }
	awaited := map[record.Key]bool{}
	for _, a := range r.Applications() {
		if !a.Failed() || isRecent(a.Deadline) {
			awaited[a.Request.Invite] = true
		}
	}
	hasRecords := func(device record.Key) bool { return r.coop.History().TipsOf(device) != nil || wasMet(device) }
	for id, m := range r.coop.People().Members.All() {
		isUnmet := !m.Gone() && isRecent(time.UnixMilli(m.Since)) && !slices.ContainsFunc(m.Devices, hasRecords)
		if isUnmet && len(r.admissionVotes().decided[id]) > 0 {
			awaited[m.Invite] = true
		}
	}
	return awaited
}

// precedes reports whether this node holds both records, and the first is an ancestor of the second.
func (r *Replica) precedes(first, second record.ID) bool {
	h := r.coop.History()
	a, hasFirst := h.Find(first)
	b, hasSecond := h.Find(second)
	return hasFirst && hasSecond && h.InPast(a, b)
}

// updateApplicants tells the waiting newcomers what has become of the votes on them.
func (r *Replica) updateApplicants() {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		if s.stage != stageHandshake || s.welcomed || s.applicant == nil || s.toldAt == r.coop.Changed() {
			continue
		}
		s.toldAt = r.coop.Changed()
		if a, ok := r.ApplicationOf(*s.applicant); ok && !a.Waits.Equal(s.told) {
			r.tellToWait(s, a.Waits)
		}
	}
}

func (r *Replica) tellToWait(s *session, why *reason.Reason) {
	s.told = *why
	r.send(s, wire.Wait{Reason: r.forPeer(why)})
}

// An admissionVote is a proposal that would make someone a member.
type admissionVote struct {
	proposal record.ID
	deadline int64 // in Unix milliseconds
}

func latestDeadline(votes []admissionVote) time.Time {
	var latest int64
	for _, v := range votes {
		latest = max(latest, v.deadline)
	}
	return time.UnixMilli(latest)
}

// votesByPerson lists admission votes by the people whom they name.
type votesByPerson map[record.ID][]admissionVote

func (all votesByPerson) add(p proposal.Proposal) {
	vote := admissionVote{proposal: p.ID, deadline: p.ClosesAt}
	for _, person := range proposal.Admitted(p.Effects) {
		all[person] = append(all[person], vote)
	}
}

// admissionIndex caches the admission votes of one state. It is built only when it is asked about a newcomer.
type admissionIndex struct {
	changed   uint64        // [coop.Coop.Changed] of that state
	committed *member.State // its committed membership
	open      votesByPerson // those without a committed result
	decided   votesByPerson
	results   int // the number of committed results of all proposals, when decided was built
}

// admissionVotes returns the index for the present state. It visits all proposals only after one was decided.
func (r *Replica) admissionVotes() *admissionIndex {
	index := &r.admissions.index
	if index.open != nil && index.changed == r.coop.Changed() {
		return index
	}
	state := r.coop.State()
	index.changed = r.coop.Changed()
	index.committed = state.Committed.People
	index.open = openAdmissionVotes(state)
	committed := state.Committed.Proposals
	results := committed.Proposals.Len() - committed.Undecided.Len()
	if index.decided != nil && index.results == results {
		return index
	}
	index.results = results
	index.decided = votesByPerson{}
	for _, p := range committed.Proposals.All() {
		if p.Status != proposal.StatusOpen {
			index.decided.add(p)
		}
	}
	return index
}

func openAdmissionVotes(state *coop.State) votesByPerson {
	ids := slices.Clone(state.Pending)
	for id := range state.Committed.Proposals.Undecided.All() {
		ids = append(ids, id)
	}
	open := votesByPerson{}
	for _, id := range ids {
		if p, ok := state.Proposals.Proposals.Get(id); ok {
			open.add(p)
		}
	}
	return open
}
