package people

import (
	"html/template"
	"slices"

	"coop/crdt/member"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// The template "at-the-door" shows a join request. Every page that uses it must route the action "admit" to
// ApproveRequest and "refuse" to RefuseRequest.

// requestList is the data of the template "join-requests".
type requestList struct {
	Requests []api.Newcomer // those made to this node, followed by those that other members forwarded
	Hidden   int            // number of recovery requests that are left out
}

func joinRequests(v *api.View) (requestList, error) {
	a, err := api.NewcomersR.Answer(v, api.Nothing{})
	return requestList{append(a.Newcomers, a.Carried...), a.Hidden}, err
}

// ApproveRequest admits an applicant. If the user is not a membership admin, it forwards the request to the admins.
func ApproveRequest(v *kit.Visit) (string, error) {
	w := wish.Admit{Who: v.Typed("id"), Sure: v.Typed("sure") != ""}
	var approved api.Newcomer
	var isAdmin bool
	err := v.ReadView(func(view *api.View) error {
		pending, err := joinRequests(view)
		for _, request := range pending.Requests {
			if request.ID.String() == w.Who {
				approved, isAdmin = request, view.Me.Holds(member.Sponsor)
			}
		}
		return err
	})
	if err == nil {
		_, err = v.Do(w)
	}
	switch {
	case err != nil || approved.Name == "": // without a pending request, the form was sent twice
	case isAdmin:
		v.SetConfirmation(describeApproval(v, approved))
	default:
		v.SetConfirmation(v.Say("The request from {0} was forwarded to the membership admins.",
			kit.Isolated(approved.Name)))
	}
	return "", err
}

// describeApproval says what an approved request has made of the applicant.
func describeApproval(v *kit.Visit, request api.Newcomer) template.HTML {
	var partner, awaitsLink bool
	_ = v.ReadView(func(view *api.View) error { // without a view, the general sentence will do
		people := view.State.People
		device, _ := people.Devices.Get(request.ID)
		guest, _ := people.Members.Get(device.Member)
		_, partner = desk.HouseholdOf(people, guest)
		_, awaitsLink = people.Claims(guest)
		return nil
	})
	name := kit.Isolated(request.Name)
	switch {
	case awaitsLink:
		return v.Say("{0} has joined. Another membership admin, treasurer or auditor must now link their account.",
			name)
	case partner:
		return v.Say("{0} has joined, and shares the account of their household.", name)
	}
	return v.Say("{0} has joined as a guest, and cannot vote or use credit until they become a member.", name)
}

// RefuseRequest refuses a join or recovery request on this computer.
func RefuseRequest(v *kit.Visit) (string, error) {
	refused, err := kit.Ask(v, api.RefuseR, api.RefuseQ{Who: v.Typed("id")})
	if err == nil {
		v.SetConfirmation(v.Say("You refused the request from {0}.", kit.Isolated(refused.Name)) + " " +
			v.Say("If an invitation has reached the wrong person, it can be revoked under People › Invitations."))
	}
	return "", err
}

// Namesake reports whether another applicant uses the same name as n.
func (f peopleHelpers) Namesake(n api.Newcomer) bool {
	return slices.ContainsFunc(f.Status.ToAdmit, func(o api.Newcomer) bool {
		return o.ID != n.ID && text.Same(o.Name, n.Name)
	})
}
