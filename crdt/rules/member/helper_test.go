package member_test

import (
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// helpedWorld has the officers Ana and Bo, the members Cy and Dee, the guest Gus, and Mrs Lind, whom Ana helps.
type helpedWorld struct {
	*world
	lind record.ID
}

func newHelpedWorld(t *testing.T) helpedWorld {
	w := helpedWorld{world: found(t, "Ana", "Bo")}
	w.Rules, w.lind = member.Rules, member.DevicelessID(w.Coop, "Mrs Lind")
	w.join("Cy", "Dee", "Gus")
	w.must(w.MakeMember([]record.ID{w.id("Cy"), w.id("Dee")}))
	w.must(w.admitLind("Ana"))
	return w
}

func (w helpedWorld) admitLind(helper string) error {
	b := member.DevicelessBody{Names: []string{"Mrs Lind"}, Helpers: []member.HelperTerms{w.terms(helper)}}
	return w.AdmitWithoutDevice(b, 0)
}

func (w helpedWorld) terms(helper string) member.HelperTerms {
	return member.HelperTerms{Helper: w.id(helper), May: member.AllScopes, Totals: []member.HelperTotal{{Unit: "euro", Amount: 100}}}
}

func (w helpedWorld) authorize(by string, owner record.ID, t member.HelperTerms) error {
	body := record.MarshalFields(member.AuthorizeBody{Owner: owner, Terms: t})
	return w.Authorize(w.get(by), w.record(deviceOf(by), member.KindAuthorize, body))
}

func (w helpedWorld) unauthorize(by string, owner, key record.ID) error {
	body := record.MarshalFields(member.UnauthorizeBody{Owner: owner, Key: key})
	return w.Unauthorize(w.get(by), w.record(deviceOf(by), member.KindUnauthorize, body))
}

func (w helpedWorld) change(by, what, guest string) error {
	c := member.DevicelessChange{Member: w.lind, What: what}
	if guest != "" {
		c.Guest = w.id(guest)
	}
	_, err := w.ChangeDeviceless(w.get(by), c, w.record(deviceOf(by), member.KindDevicelessChange, nil))
	return err
}

func (w helpedWorld) expect(what string, holds bool) {
	if w.t.Helper(); !holds {
		w.t.Errorf("expected: %s", what)
	}
}

func TestOnlyEntitledPeopleAuthorizeHelpers(t *testing.T) {
	w := newHelpedWorld(t)
	role := member.HelperTerms{Role: member.Sponsor, May: member.ScopePay}
	refuse(t, w.authorize("Ana", w.id("Cy"), w.terms("Dee")), "helper/of-another")
	refuse(t, w.authorize("Cy", w.lind, w.terms("Dee")), "helper/no-officer")
	refuse(t, w.authorize("Ana", w.lind, w.terms("Ana")), "helper/own-renewal")
	refuse(t, w.authorize("Bo", w.lind, role), "helper/own-renewal")
	refuse(t, w.authorize("Bo", w.lind, w.terms("Gus")), "helper/guest")
	refuse(t, w.authorize("Bo", w.lind, member.HelperTerms{Helper: w.id("Cy"), May: 1, Unlimited: true}), "helper/needs-total")
	refuse(t, w.authorize("Cy", w.id("Cy"), role), "helper/role")
	refuse(t, w.authorize("Cy", w.id("Cy"), w.terms("Cy")), "helper/oneself")
	refuse(t, w.authorize("Cy", w.id("Cy"), member.HelperTerms{Helper: w.id("Bo")}), "helper/terms")
	refuse(t, w.unauthorize("Cy", w.lind, w.id("Ana")), "helper/of-another")
	w.must(w.unauthorize("Bo", w.lind, w.id("Ana")))
	w.expect("Ana no longer helps", !w.ActsFor(w.id("Ana"), w.lind))

	role.Role = "coordinator"
	w.must(w.authorize("Bo", w.lind, role))
	for _, on := range []bool{true, false} {
		w.must(w.SetOffice(w.id("Cy"), role.Role, on))
		_, err := w.AuthorizationOf(w.get("Cy"), w.lind)
		w.expect("the authorization goes with the role", on == (err == nil))
	}
}

func TestHelperTotalLimitsSpending(t *testing.T) {
	w := newHelpedWorld(t)
	spend := func(thing byte, n int64, unit string) error {
		return w.CountSpending(w.get("Ana"), w.lind, record.ID{thing}, reason.Amount{N: n, Unit: unit})
	}
	w.must(spend(1, 60, "euro"))
	refuse(t, spend(2, 41, "euro"), "helper/total")
	refuse(t, spend(2, 1, "hour"), "helper/total")
	w.must(spend(3, -50, "euro")) // someone else's spending
	refuse(t, spend(2, 41, "euro"), "helper/total")
	w.must(spend(1, -90, "euro"))
	w.must(spend(2, 100, "euro"))
	w.must(w.admitLind("Ana"))
	refuse(t, spend(2, 1, "euro"), "helper/total")
	w.must(w.authorize("Bo", w.lind, w.terms("Ana")))
	w.must(spend(2, -100, "euro")) // from before the renewal
	refuse(t, spend(4, 101, "euro"), "helper/total")
	w.must(spend(4, 100, "euro"))
}

func TestAuthorizationsEnd(t *testing.T) {
	for name, end := range map[string]func(helpedWorld) error{
		"leaving":    func(w helpedWorld) error { return w.act(deviceOf("Cy"), member.KindLeave, nil) },
		"suspension": func(w helpedWorld) error { return w.Suspend(w.id("Cy"), 5, 3, 0) },
		"recovery": func(w helpedWorld) error {
			terms := w.joinRequestTerms("Cy")
			terms.Recovers = w.id("Cy")
			request, _ := member.NewRecoveryRequest(terms, key("new root"), key("new device"))
			return w.Recover(w.id("Cy"), request.Encode())
		},
	} {
		w := newHelpedWorld(t)
		w.must(w.authorize("Cy", w.id("Cy"), w.terms("Dee")))
		w.must(w.authorize("Dee", w.id("Dee"), w.terms("Cy")))
		w.must(end(w))
		w.expect(name+" ends what Cy gave", !w.ActsFor(w.id("Dee"), w.id("Cy")))
		w.expect(name+" and what Cy was given", w.ActsFor(w.id("Cy"), w.id("Dee")) == (name == "recovery"))
	}
}

func TestHouseholdInvitationAdmitsOneHelper(t *testing.T) {
	w := newHelpedWorld(t)
	invite := func(name string) member.HelperTerms {
		return member.HelperTerms{Invite: key(name).Public(), May: member.AllScopes, Unlimited: true}
	}
	refuse(t, w.authorize("Gus", w.id("Gus"), invite("guest's")), "helper/household")
	w.must(w.authorize("Cy", w.id("Cy"), invite("home")))
	i, _ := w.Invites.Get(key("home").Public())
	w.expect("an admin must approve", i.Asks)
	w.must(w.admit("Ana", w.joinRequest("Pat", "home")))
	w.expect("Pat is a guest who acts for Cy", w.ActsFor(w.id("Pat"), w.id("Cy")) && !w.get("Pat").Full())
	refuse(t, w.admit("Ana", w.joinRequest("Sam", "home")), member.UsedUp)
	w.must(w.authorize("Bo", w.id("Bo"), invite("lost")))
	w.must(w.unauthorize("Bo", w.id("Bo"), invite("lost").Key()))
	refuse(t, w.admit("Ana", w.joinRequest("Sam", "lost")), "invite/revoked")
}

func TestDevicelessMemberSignsNothing(t *testing.T) {
	w := newHelpedWorld(t)
	lind, _ := w.Person(w.lind)
	for range 2 {
		w.expect("she votes only in the room", !slices.Contains(w.Voters(), w.lind) && slices.Contains(w.RoomVoters(), w.lind))
		w.Recount()
	}
	w.expect("she is a member who signs nothing", lind.Full() && !w.InGoodStanding(lind) && !w.Consents(w.lind, record.Key{}))
	refuse(t, w.SetOffice(w.lind, member.Treasurer, true), "deviceless/cannot")
	refuse(t, w.Rest(w.lind, 0), "deviceless/cannot")
}

// It runs under the rules in which admitting a namesake signs their link. Package coop tests links under later ones.
func TestDevicelessChangesNeedTwoOfficers(t *testing.T) {
	w := newHelpedWorld(t)
	w.Rules = member.Helpers.Since()
	isMember := func() bool { return slices.Contains(w.RoomVoters(), w.lind) }
	refuse(t, w.change("Cy", member.ChangeDied, ""), "helper/no-officer")
	w.must(w.change("Ana", member.ChangeDied, ""))
	w.must(w.change("Ana", member.ChangeDied, ""))
	w.must(w.change("Bo", member.ChangeResigned, ""))
	w.must(w.change("Bo", member.ChangeWithdraw, ""))
	w.must(w.change("Ana", member.ChangeResigned, ""))
	w.expect("no two officers have agreed", isMember())
	w.must(w.change("Bo", member.ChangeResigned, ""))
	w.expect("she has left", !isMember())
	w.must(w.change("Ana", member.ChangeReturned, ""))
	w.must(w.change("Bo", member.ChangeReturned, ""))
	w.must(w.authorize("Bo", w.lind, w.terms("Ana")))

	refuse(t, w.change("Bo", member.ChangeLink, "Cy"), "deviceless/no-guest")
	w.join("Hal")
	w.must(w.change("Bo", member.ChangeLink, "Hal"))
	w.expect("admitting Hal was no consent to a link", w.WithoutDevice(w.lind))
	w.join("Mrs Lind")
	w.must(w.change("Bo", member.ChangeLink, "Mrs Lind"))
	author, err := w.Author(deviceOf("Mrs Lind").Public())
	w.must(err)
	w.expect("her device signs and votes for her", author.ID == w.lind && slices.Contains(w.Voters(), w.lind))
	w.expect("she has no helpers", w.Authorizations(w.lind) == nil)
	w.addDevice("Mrs Lind", "tablet")
	refuse(t, w.change("Ana", member.ChangeDied, ""), "deviceless/has-device")
}

// A guest can take a name from a proposal while it is open. Their sponsor has then approved no namesake.
func TestEarlierNamesakeNeedsTwoOfficers(t *testing.T) {
	w := newHelpedWorld(t)
	w.Rules = member.Helpers.Since()
	w.must(w.AdmitWithoutDevice(member.DevicelessBody{Names: []string{"Gus"}}, 0))
	w.lind = member.DevicelessID(w.Coop, "Gus")
	w.must(w.change("Bo", member.ChangeLink, "Gus"))
	w.expect("one officer links nothing", w.WithoutDevice(w.lind))
	w.must(w.change("Ana", member.ChangeLink, "Gus"))
	w.expect("two officers do", !w.WithoutDevice(w.lind))
}
