package people

import (
	"cmp"
	"html/template"
	"slices"

	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// The template "at-the-door" shows a join request. Every page that uses it must route the action "admit" to
// ApproveRequest and "refuse" to RefuseRequest.

// requestList is the data of the template "join-requests".
type requestList struct {
	Requests []peopleapi.Newcomer // those made to this node, followed by those that other members forwarded
	Hidden   int                  // number of recovery requests that are left out
}

func joinRequests(pr *api.Presenter) (requestList, error) {
	a, err := peopleapi.NewcomersRoute.Answer(pr, api.Nothing{})
	return requestList{append(a.Newcomers, a.Carried...), a.Hidden}, err
}

// ApproveRequest admits an applicant. If the user is not a membership admin, it forwards the request to the admins.
// With the field "member", it also takes the step towards membership that the request announced.
func ApproveRequest(r *kit.Request) (string, error) {
	cmd := people.Admit{Who: r.Typed("id"), Sure: r.Typed("sure") != ""}
	var approved peopleapi.Newcomer
	var isAdmin bool
	err := r.ReadView(func(pr *api.Presenter) error {
		pending, err := joinRequests(pr)
		for _, request := range pending.Requests {
			if request.ID.String() == cmd.Who {
				approved, isAdmin = request, pr.Me.Holds(member.Sponsor)
			}
		}
		return err
	})
	var made api.CommandResult
	if err == nil {
		made, err = r.Do(cmd)
	}
	switch {
	case err != nil || approved.Name == "": // without a pending request, the form was sent twice
	case r.Typed("member") != "" && approved.Membership != "" && made.Admitted != nil:
		r.SetConfirmation(advanceMembership(r, *made.Admitted))
	case isAdmin:
		r.SetConfirmation(describeApproval(r, approved))
	default:
		r.SetConfirmation(r.Say("The request from {0} was forwarded to the membership admins.",
			kit.Isolated(approved.Name)))
	}
	return "", err
}

// advanceMembership supports a new guest's membership, and says how far that has got. A failure is no error of the
// form, because the admission stands.
func advanceMembership(r *kit.Request, guest api.Who) template.HTML {
	name := kit.Isolated(guest.Name)
	var endorses, isMember, confirmed bool
	read := func(pr *api.Presenter) error {
		now, _ := pr.State.People.Members.Get(guest.ID)
		committed, _ := pr.State.Committed.People.Members.Get(guest.ID)
		endorses = pr.AdmitsByEndorsement()
		isMember, confirmed = now.Status == member.StatusMember, committed.Status == member.StatusMember
		return nil
	}
	err := r.ReadView(read)
	if err == nil && !isMember { // someone from an earlier co-op is one already
		r.PostForm.Del(kit.TokenField) // the node accepts it for one command only
		err = cmp.Or(supportGuest(r, guest.ID.String(), endorses), r.ReadView(read))
	}
	switch {
	case err != nil:
		return r.Say("{0} has joined as a guest, but is not a member yet: {1}", name, r.LocalizeError(err).Text)
	case confirmed:
		return r.Say("{0} has joined and is now a member.", name)
	case isMember:
		return r.Say("{0} has joined. Their membership is pending until it is confirmed.", name)
	case endorses:
		return r.Say("{0} has joined as a guest, and needs more endorsements to become a member.", name)
	}
	return r.Say("{0} has joined as a guest. The vote on their membership has started, and you voted yes.", name)
}

// supportGuest endorses a guest, or else proposes them as a member and votes yes.
func supportGuest(r *kit.Request, guest string, endorse bool) error {
	if endorse {
		_, err := r.Do(people.Endorse{Who: guest})
		return err
	}
	made, err := proposeAsMembers(r, []string{guest})
	if err == nil {
		_, err = r.Do(decide.CastBallot{Proposal: made.ID.String(), Choices: []string{"yes"}})
	}
	return err
}

// describeApproval says what an approved request has made of the applicant.
func describeApproval(r *kit.Request, request peopleapi.Newcomer) template.HTML {
	var partner, awaitsLink bool
	_ = r.ReadView(func(pr *api.Presenter) error { // without a view, the general sentence will do
		people := pr.State.People
		device, _ := people.Devices.Get(request.ID)
		guest, _ := people.Members.Get(device.Member)
		_, partner = view.HouseholdOf(people, guest)
		_, awaitsLink = people.Claims(guest)
		return nil
	})
	name := kit.Isolated(request.Name)
	switch {
	case awaitsLink:
		return r.Say("{0} has joined. Another membership admin, treasurer or auditor must now link their account.",
			name)
	case partner:
		return r.Say("{0} has joined, and shares the account of their household.", name)
	}
	return r.Say("{0} has joined as a guest, and cannot vote or use credit until they become a member.", name)
}

// RefuseRequest refuses a join or recovery request on this computer.
func RefuseRequest(r *kit.Request) (string, error) {
	refused, err := kit.Call(r, peopleapi.RefuseRoute, peopleapi.RefuseRequest{Who: r.Typed("id")})
	if err == nil {
		r.SetConfirmation(r.Say("You refused the request from {0}.", kit.Isolated(refused.Name)) + " " +
			r.Say("If an invitation has reached the wrong person, it can be revoked under People › Invitations."))
	}
	return "", err
}

// Namesake reports whether another applicant uses the same name as n.
func (f peopleHelpers) Namesake(n peopleapi.Newcomer) bool {
	return slices.ContainsFunc(f.Status.JoinRequests(), func(o peopleapi.Newcomer) bool {
		return o.ID != n.ID && text.Same(o.Name, n.Name)
	})
}
