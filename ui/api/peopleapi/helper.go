package peopleapi

import (
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

type (
	// Authorization lets a helper act on someone's account.
	Authorization struct {
		Key       record.ID     `json:"key"` // identifies it among those of its owner
		Owner     api.Who       `json:"owner"`
		Helper    *api.Who      `json:"helper,omitempty"` // absent for a role, and until an invited person has joined
		Role      string        `json:"role,omitempty"`   // the role whose holders share it
		Name      string        `json:"name"`             // the helper or role, for display
		May       []string      `json:"may"`              // any of order, pay, trade and shifts
		Unlimited bool          `json:"unlimited"`
		Totals    []HelperTotal `json:"totals"`
		Actions   []string      `json:"actions"` // what the user may do with it: renew, remove
		Committed bool          `json:"minuted"` // whether it is committed
	}

	// HelperTotal is the amount that a helper may spend in one unit until it is renewed.
	HelperTotal struct {
		Unit  string `json:"unit"`
		Limit string `json:"limit"`
		Left  string `json:"left"`
	}

	// HelpersResponse lists the authorizations that concern one person.
	HelpersResponse struct {
		Who           api.Who         `json:"who"`
		WithoutDevice bool            `json:"without_device"`
		Helpers       []Authorization `json:"helpers"`          // who may act for them
		Accounts      []Authorization `json:"accounts"`         // for whom they may act, by name
		ToCountersign []api.Payment   `json:"to_countersign"`   // their helpers' requests that the user may approve
		Change        *WaitingChange  `json:"change,omitempty"` // a change that waits for a second officer
		Link          *OpenLink       `json:"link,omitempty"`   // their first device, until it is confirmed
	}

	// OpenLink is a member's first device, which has their account but no vote or second signature yet.
	OpenLink struct {
		Officers  []api.Who      `json:"officers"`  // who linked it
		Due       time.Time      `json:"due"`       // when it is confirmed at the earliest, unless anyone objects
		Objectors []api.Who      `json:"objectors"` // while there are any, only a decision can confirm it
		Says      *api.Localized `json:"says"`
		Actions   []string       `json:"actions"` // what the user may do: object or withdraw, and propose
	}

	// WaitingChange is a change to a member without a device that one officer has signed.
	WaitingChange struct {
		What  string         `json:"what"` // link, resigned, died or returned
		Guest *api.Who       `json:"guest,omitempty"`
		By    api.Who        `json:"by"`
		Says  *api.Localized `json:"says"`
	}
)

func listHelpers(pr *api.Presenter, q api.WhoRequest) (out HelpersResponse, err error) {
	roll := pr.State.People
	m, err := pr.FindPerson(q.Who)
	if err != nil {
		return out, err
	}
	out = HelpersResponse{Who: pr.Who(m.ID), WithoutDevice: m.WithoutDevice(), Change: waitingChange(pr, m),
		Link: openLink(pr, m.ID), Helpers: []Authorization{}, Accounts: []Authorization{},
		ToCountersign: []api.Payment{}}
	for _, a := range roll.Authorizations(m.ID) {
		out.Helpers = append(out.Helpers, PresentAuthorization(pr, m.ID, a))
	}
	for _, owner := range roll.HelpedBy(m) {
		a, _ := roll.AuthorizationOf(m, owner)
		out.Accounts = append(out.Accounts, PresentAuthorization(pr, owner, a))
	}
	byName := words.Order()
	slices.SortStableFunc(out.Accounts, func(a, b Authorization) int { return byName(a.Owner.Name, b.Owner.Name) })
	out.ToCountersign = api.AppendEach(out.ToCountersign, people.ToCountersign(pr.View, m.ID), pr.Payment)
	return out, nil
}

// PresentAuthorization describes one of owner's authorizations.
func PresentAuthorization(pr *api.Presenter, owner record.ID, a member.Authorization) Authorization {
	people, t, user := pr.State.People, a.Terms, pr.Own().Me
	committed, _ := pr.State.Committed.People.Authorized(owner, t.Key())
	out := Authorization{
		Key: t.Key(), Owner: pr.Who(owner), Role: t.Role, Name: pr.Localize(t.Who()).Text, May: t.May.Names(),
		Unlimited: t.Unlimited, Totals: []HelperTotal{}, Actions: []string{}, Committed: committed.Act == a.Act,
	}
	out.Helper = pr.OptionalWho(t.Helper)
	for i, total := range t.Totals {
		limit, left := pr.FormatAmount(total.Amount, total.Unit), pr.FormatAmount(total.Amount-a.Spent[i], total.Unit)
		out.Totals = append(out.Totals, HelperTotal{total.Unit, limit, left})
	}
	m, _ := people.Members.Get(owner)
	used := slices.ContainsFunc(a.Spent, func(n int64) bool { return n > 0 }) || people.AwaitsRenewal(owner, t)
	if used && people.CheckAuthorizes(user, m, t) == nil {
		out.Actions = append(out.Actions, "renew")
	}
	if people.MayUnauthorize(user, owner, t.Key()) {
		out.Actions = append(out.Actions, "remove")
	}
	return out
}

func waitingChange(pr *api.Presenter, m member.Member) *WaitingChange {
	for _, h := range people.WaitingChanges(pr.View) {
		if c := h.Change; c.Member == m.ID {
			out := &WaitingChange{What: c.What, By: pr.Who(h.ChangeBy), Says: pr.Localize(people.DescribeChange(c))}
			if c.What == member.ChangeLink {
				out.Guest = new(pr.Who(c.Guest))
			}
			return out
		}
	}
	return nil
}

func openLink(pr *api.Presenter, id record.ID) *OpenLink {
	roll, user := pr.State.People, pr.Own().Me
	l, ok := roll.Links.Get(id)
	if !ok {
		return nil
	}
	out := &OpenLink{
		Officers: pr.Whos(l.Officers), Due: people.LinkDue(roll, l).UTC(), Objectors: api.NonNil(pr.Whos(l.Objectors)),
		Actions: []string{},
	}
	out.Says = pr.Localize(reason.New("link/news-open", id, out.Due))
	if len(l.Objectors) > 0 {
		out.Says = pr.Localize(reason.New("link/has-objections", id, l.Objectors))
	}
	if slices.Contains(l.Objectors, user.ID) {
		out.Actions = append(out.Actions, "withdraw")
	} else if roll.InGoodStanding(user) {
		out.Actions = append(out.Actions, "object")
	}
	if slices.Contains(roll.Voters(), user.ID) {
		out.Actions = append(out.Actions, "propose")
	}
	return out
}

// household returns the member whose account a guest shares, or nil.
func household(pr *api.Presenter, m member.Member) *api.Who {
	if owner, ok := view.HouseholdOf(pr.State.People, m); ok {
		return new(pr.Who(owner))
	}
	return nil
}

func inviteHousehold(ctx context.Context, s *api.Server, p people.Powers) (InviteResponse, error) {
	made, err := s.Node.InviteHousehold(ctx, 0, p)
	if err != nil {
		return InviteResponse{}, err
	}
	return describeInvited(ctx, s, made)
}
