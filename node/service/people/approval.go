package people

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// Support is how approving a join request supports the applicant's membership. The values appear in the JSON API.
type Support string

// The kinds of [Support].
const (
	SupportNone    Support = ""
	SupportAlone   Support = "alone"   // the user's word is enough
	SupportEndorse Support = "endorse" // the user gives one of several endorsements
	SupportVote    Support = "vote"    // the user votes yes, and starts the vote if there is none
)

// Approval describes what [Approve] would do with a join request.
type Approval struct {
	Admits  bool // whether it authorizes the device, which then gets all records
	Support Support

	// Vote is the proposal on the applicant's membership if it is open or has ended without admitting them.
	Vote *proposal.Proposal
}

// UnderVote reports whether the members are voting on the applicant.
func (a Approval) UnderVote() bool { return a.Vote != nil && a.Vote.Status == proposal.StatusOpen }

// PlanApproval returns what [Approve] would do with a join request.
func PlanApproval(v *view.View, c member.JoinRequest) (plan Approval) {
	people := v.State.People
	id := people.ApplicantID(c)
	if people.IsChosen(c) {
		return Approval{Admits: v.Me.Holds(member.Sponsor)}
	}
	voteFirst := people.Has(member.ChosenPeople)
	if p, named := v.AdmissionVote(id); voteFirst && named && p.Status != proposal.StatusPassed {
		plan.Vote = &p
	}
	hasVote := v.Me.Full() && !people.Voteless(v.Me.ID)
	switch {
	case !v.Me.Holds(member.Sponsor):
	case plan.Vote != nil: // whatever the request says now, it is the members' to decide
		if hasVote {
			plan.Support = SupportVote
		}
	case joinsWithoutVote(people, c):
		plan.Admits = true
	case !hasVote:
		plan.Admits = v.AdmitsByEndorsement() || !voteFirst
	case v.AdmitsByEndorsement() && people.Bylaws.Number(member.EndorsementsNeeded) > 1:
		plan = Approval{Admits: true, Support: SupportEndorse}
	case v.AdmitsByEndorsement():
		plan = Approval{Admits: true, Support: SupportAlone}
	case !voteFirst && people.MustAgree(id): // a vote that passed before they accepted would have no effect
		plan.Admits = true
	case isSoleVoter(v):
		plan = Approval{Admits: true, Support: SupportAlone}
	default:
		plan = Approval{Admits: !voteFirst, Support: SupportVote}
	}
	return plan
}

func isSoleVoter(v *view.View) bool {
	voters := v.State.People.Voters()
	return len(voters) == 0 || (len(voters) == 1 && voters[0] == v.Me.ID)
}

// joinsWithoutVote reports whether a request asks for no new membership. It is from someone's household, for a member's
// first device, from an always-on node, or from someone whom the founding record lists.
func joinsWithoutVote(people *member.State, c member.JoinRequest) bool {
	invitation, _ := people.Invites.Get(c.Invite)
	owner, named := people.NamedWithoutDevice(c.Name)
	return people.ForHousehold(invitation) || (named && !owner.Gone()) || c.DeviceName == view.HostDeviceName ||
		people.Awaited.Has(c.Member())
}

// Announce says what approving c would do, and the status of any vote on it.
func (a Approval) Announce(v *view.View, c member.JoinRequest) *reason.Reason {
	people := v.State.People
	listed, _ := people.Awaited.Get(c.Member())
	switch {
	case a.UnderVote():
		return reason.New("approving/under-vote", time.UnixMilli(a.Vote.ClosesAt))
	case people.IsChosen(c):
		return reason.New("approving/chosen")
	case a.Vote != nil:
		return reason.New("approving/not-passed")
	case a.Support == SupportAlone && people.MustAgree(people.ApplicantID(c)):
		return reason.New("approving/agreement")
	case a.Support == SupportAlone, a.Admits && listed.Member:
		return reason.New("approving/member")
	case a.Support == SupportEndorse:
		return reason.New("approving/endorse")
	case a.Support == SupportVote && a.Admits:
		return reason.New("approving/guest-vote")
	case a.Support == SupportVote:
		return reason.New("approving/vote")
	case a.Admits:
		return reason.New("approving/guest")
	}
	return nil
}

// MakesGuest reports whether approving c gives the co-op's records to someone who is no member afterwards.
func (a Approval) MakesGuest(v *view.View, c member.JoinRequest) bool {
	people := v.State.People
	listed, _ := people.Awaited.Get(c.Member())
	promotes := (a.Support == SupportAlone || people.IsChosen(c)) && !people.MustAgree(people.ApplicantID(c))
	return a.Admits && !promotes && !listed.Member
}

// DescribeApproval says what has become of the applicant whose request was approved with the given records. It returns
// nil if they are not an approval.
func DescribeApproval(v *view.View, ids []record.ID) *reason.Reason {
	ref, held := v.Coop.History().Find(ids[0])
	if !held {
		return nil
	}
	people := v.State.People
	switch r := v.Load(ref); r.Kind {
	case member.KindAdmit:
		if a, err := member.ParseAdmission(r); err == nil {
			return describeProgress(v, people.ApplicantID(a.Request))
		}
	case member.KindIntroduce:
		if c, err := member.ParseJoinRequest(r.Body); err == nil {
			return describeProgress(v, people.ApplicantID(c))
		}
	case proposal.KindOpen, proposal.KindPoll:
		p, _ := v.State.Proposals.Proposals.Get(r.ID)
		if admitted := proposal.Admitted(p.Effects); len(admitted) == 1 {
			return describeProgress(v, admitted[0])
		}
	case proposal.KindCast, proposal.KindBallot:
		return reason.New("approved/voted")
	}
	return nil
}

// describeProgress says how far a person has got towards membership.
func describeProgress(v *view.View, id record.ID) *reason.Reason {
	people := v.State.People
	m, known := people.Members.Get(id)
	committed, _ := v.State.Committed.People.Members.Get(id)
	p, named := v.AdmissionVote(id)
	underVote := named && p.Status == proposal.StatusOpen
	_, voted := v.State.Proposals.Voted(p.ID, v.Me.ID)
	isOutside := !known || m.Gone()
	_, partner := view.HouseholdOf(people, m)
	_, awaitsLink := people.Claims(m)
	switch {
	case isOutside && people.Chosen.Has(id):
		return reason.New("approved/chosen", id)
	case isOutside && underVote && voted:
		return reason.New("approved/vote", id, time.UnixMilli(p.ClosesAt))
	case isOutside && underVote:
		return reason.New("approved/vote-opened", id, time.UnixMilli(p.ClosesAt))
	case isOutside && v.Me.Holds(member.Sponsor):
		return reason.New("approved/proposable", id)
	case isOutside:
		return reason.New("approved/forwarded", id)
	case committed.Full():
		return reason.New("approved/member", id)
	case m.Full():
		return reason.New("approved/pending", id)
	case awaitsLink:
		return reason.New("approved/awaits-link", id)
	case partner:
		return reason.New("approved/household", id)
	case AwaitsOnlyAgreement(people, id):
		return reason.New("approved/agreement", id)
	case underVote && voted:
		return reason.New("approved/guest-vote", id)
	case underVote:
		return reason.New("approved/guest-under-vote", id)
	case len(people.Endorsers(id)) > 0:
		return reason.New("approved/endorsed", id)
	}
	return reason.New("approved/guest", id)
}

// AwaitsOnlyAgreement reports whether a guest is chosen or fully endorsed, and becomes a member by accepting the
// agreement.
func AwaitsOnlyAgreement(people *member.State, guest record.ID) bool {
	return people.MustAgree(guest) && (people.Chosen.Has(guest) || people.HasAllEndorsements(guest))
}
