package replica

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// admissions is the state for admitting the applicants whom the members have chosen.
type admissions struct {
	index     admissionIndex
	checked   uint64 // [coop.Coop.Changed] when admitChosen last ran
	importing bool   // whether a sync file has brought records and has not ended
}

// admitChosen admits the forwarded requests whose vote has passed in the committed log, if this node's user is a
// membership admin. The applicants need not be connected. It reports whether it tried to admit anyone.
//
// Every admin's node does so, and the log rejects all admissions but the first as superseded. A node that is still
// receiving records waits, because the rest may have the admission and whatever came of it.
func (r *Replica) admitChosen(now time.Time) (tried bool) {
	if r.admissions.checked == r.coop.Changed() || r.admissions.importing || r.IsPulling() || !r.mayWriteDuties() {
		return false
	}
	r.admissions.checked = r.coop.Changed()
	var requests []member.JoinRequest
	people := r.coop.People()
	for id := range people.Chosen.All() {
		if forwarded, applies := people.Applicant(id); applies {
			requests = append(requests, forwarded.Request)
		}
	}
	for _, request := range requests {
		if r.mayAdmitChosen(request) {
			r.writeDuty(now, member.KindAdmit, member.Admit(request, r.cfg.Key))
			tried = true
		}
	}
	return tried
}

// mayAdmitChosen reports whether this node may admit a request because the members have chosen its author.
//
// The choice names a root key, which can sign further requests. One that the voters have not seen is left to a person
// if it has a name like someone else's, or if an admin has ended her access since.
func (r *Replica) mayAdmitChosen(request member.JoinRequest) bool {
	people := r.coop.People()
	if !people.IsChosen(request) || request.Recovers != (record.ID{}) {
		return false
	}
	id := people.ApplicantID(request)
	decision, isCommitted := r.admissionVotes().committed.Chosen.Get(id)
	if !isCommitted {
		return false
	}
	forwarded, applies := people.Applicant(id)
	wasSeen := applies && forwarded.Request == request && r.precedes(forwarded.Record, decision)
	isOther := func(m member.Member) bool { return m.ID != id }
	if !wasSeen && (people.Dismissed.Has(id) || slices.ContainsFunc(Namesakes(people, request), isOther)) {
		return false
	}
	return r.coop.Try(r.cfg.Device, member.KindAdmit, member.Admit(request, r.cfg.Key)) == nil
}

// mayAdmitChosenAsPresented is like [Replica.mayAdmitChosen] for the request that a device presents. It matters only if
// the forwarded one was dropped, which any member can bring about by forwarding many others.
func (r *Replica) mayAdmitChosenAsPresented(request member.JoinRequest) bool {
	return !r.coop.People().Carried.Has(request.Member()) && r.mayAdmitChosen(request)
}
