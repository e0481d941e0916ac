package web

import (
	"html/template"
	"slices"

	"coop/crdt/member"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// The template "at-the-door" shows a join request. Every page that uses it must route the action "admit" to
// approveRequest and "refuse" to refuseRequest.

// requestList is the data of the template "join-requests".
type requestList struct {
	Requests []api.Newcomer // those made to this node, followed by those that other members forwarded
	Hidden   int            // number of recovery requests that are left out
}

func joinRequests(v *api.View) (requestList, error) {
	a, err := api.NewcomersR.Answer(v, api.Nothing{})
	return requestList{append(a.Newcomers, a.Carried...), a.Hidden}, err
}

// approveRequest admits an applicant. If the user is not a membership admin, it forwards the request to the admins.
func approveRequest(v *visit) (string, error) {
	w := wish.Admit{Who: v.typed("id"), Sure: v.typed("sure") != ""}
	var approved api.Newcomer
	var isAdmin bool
	err := v.readView(func(view *api.View) error {
		pending, err := joinRequests(view)
		for _, request := range pending.Requests {
			if request.ID.String() == w.Who {
				approved, isAdmin = request, view.Me.Holds(member.Sponsor)
			}
		}
		return err
	})
	if err == nil {
		_, err = v.do(w)
	}
	switch {
	case err != nil || approved.Name == "": // without a pending request, the form was sent twice
	case isAdmin:
		v.setConfirmation(v.describeApproval(approved))
	default:
		v.setConfirmation(v.say("The request from {0} was forwarded to the membership admins.",
			isolated(approved.Name)))
	}
	return "", err
}

// describeApproval says what an approved request has made of the applicant.
func (v *visit) describeApproval(request api.Newcomer) template.HTML {
	var partner, awaitsLink bool
	_ = v.readView(func(view *api.View) error { // without a view, the general sentence will do
		people := view.State.People
		device, _ := people.Devices.Get(request.ID)
		guest, _ := people.Members.Get(device.Member)
		_, partner = desk.HouseholdOf(people, guest)
		_, awaitsLink = people.Claims(guest)
		return nil
	})
	name := isolated(request.Name)
	switch {
	case awaitsLink:
		return v.say("{0} has joined. Another membership admin, treasurer or auditor must now link their account.",
			name)
	case partner:
		return v.say("{0} has joined, and shares the account of their household.", name)
	}
	return v.say("{0} has joined as a guest, and cannot vote or use credit until they become a member.", name)
}

// refuseRequest refuses a join or recovery request on this computer.
func refuseRequest(v *visit) (string, error) {
	refused, err := ask(v, api.RefuseR, api.RefuseQ{Who: v.typed("id")})
	if err == nil {
		v.setConfirmation(v.say("You refused the request from {0}.", isolated(refused.Name)) + " " +
			v.say("If an invitation has reached the wrong person, it can be revoked under People › Invitations."))
	}
	return "", err
}

// Namesake reports whether another applicant uses the same name as n.
func (f peopleHelpers) Namesake(n api.Newcomer) bool {
	return slices.ContainsFunc(f.Status.ToAdmit, func(o api.Newcomer) bool {
		return o.ID != n.ID && text.Same(o.Name, n.Name)
	})
}
