package view

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
)

// Applicants returns the forwarded join requests that a proposal can name.
func Applicants(people *member.State) (all []member.JoinRequest) {
	if !people.Has(member.ChosenPeople) {
		return nil
	}
	for _, carried := range people.Carried.All() {
		if _, applies := people.Applicant(people.ApplicantID(carried.Request)); applies {
			all = append(all, carried.Request)
		}
	}
	return all
}

// FindCandidate returns the ID of the person whom a proposal to admit or to place in a class means. It is like
// [FindMember], but also finds one of the [Applicants] by name, by ID or by the ID of their request. Someone who is in
// the co-op comes first.
func FindCandidate(s *coop.State, typed string) (record.ID, error) {
	m, err := FindMember(s, typed)
	if (err == nil && !m.Gone()) || reason.Is(err, "member/several") {
		return m.ID, err
	}
	typed = strings.TrimSpace(typed)
	var devices []record.Key
	var id record.ID
	for _, c := range Applicants(s.People) {
		if text.Same(c.Name, typed) || parse.MatchesID(c.Device, typed) ||
			parse.MatchesID(s.People.ApplicantID(c), typed) {
			id = s.People.ApplicantID(c)
			devices = append(devices, c.Device)
		}
	}
	switch len(devices) {
	case 0:
		return m.ID, err
	case 1:
		return id, nil
	}
	return id, reason.New("card/several", typed, len(devices), devices)
}

// AdmissionVote returns the proposal that has the status of a person's admission: an open one, or else the last one
// that was opened. It returns false if none has named them.
func (v *View) AdmissionVote(person record.ID) (proposal.Proposal, bool) {
	return v.State.Proposals.Proposals.Get(v.admissionVotes()[person].current)
}

// PassedAdmission returns the last proposal that named a person as a new member and passed.
func (v *View) PassedAdmission(person record.ID) (proposal.Proposal, bool) {
	return v.State.Proposals.Proposals.Get(v.admissionVotes()[person].passed)
}

// votesOnPerson identifies a person's [View.AdmissionVote] and [View.PassedAdmission].
type votesOnPerson struct{ current, passed record.ID }

func (v *View) admissionVotes() map[record.ID]votesOnPerson {
	all := v.State.Proposals.Proposals
	return Derive(v, "admission votes", all.Identity(), func() map[record.ID]votesOnPerson {
		byPerson := map[record.ID]votesOnPerson{}
		for id, p := range all.All() {
			for _, person := range proposal.Admitted(p.Effects) {
				votes := byPerson[person]
				if other, ok := all.Get(votes.current); !ok || supersedes(p, other) {
					votes.current = id
				}
				if other, ok := all.Get(votes.passed); p.Status == proposal.StatusPassed &&
					(!ok || supersedes(p, other)) {
					votes.passed = id
				}
				byPerson[person] = votes
			}
		}
		return byPerson
	})
}

// supersedes reports whether p says more than other about the admission of someone whom both name.
func supersedes(p, other proposal.Proposal) bool {
	isOpen := p.Status == proposal.StatusOpen
	if isOpen != (other.Status == proposal.StatusOpen) {
		return isOpen
	}
	if isOpen {
		return p.Since < other.Since // all further votes go to the first
	}
	return p.Since > other.Since
}

// droppedApplicantName returns the name of someone whom a proposal named, and whose request the state no longer
// keeps. It returns "" for any other ID.
func (v *View) droppedApplicantName(id record.ID) string {
	if _, named := v.admissionVotes()[id]; !named {
		return ""
	}
	names := Derive(v, "applicants' names", v.State.People.Carried.Identity(), func() map[record.ID]string {
		names := map[record.ID]string{}
		for _, ref := range v.Coop.History().OfKind(member.KindIntroduce) {
			if c, err := member.ParseJoinRequest(v.Load(ref).Body); err == nil {
				names[c.Member()] = c.Name
			}
		}
		return names
	})
	return names[id]
}
