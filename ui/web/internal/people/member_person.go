package people

import (
	"html/template"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/outside"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// maxPersonItems limits each list on a person's page: listings, payments and decisions.
const maxPersonItems = 12

// personPage is the data of a person's page.
type personPage struct {
	peopleapi.Member
	Who               api.Who
	Mine              bool // whether it is the user's own page
	Current           bool // whether they are still in the co-op
	Trades            bool // whether they can pay and be paid
	ShowsAccount      bool // whether the user may see the person's balances and helpers
	ReadsDetails      bool // whether the user may read the person's private details
	MayForget         bool // whether the user can record a former member's request to erase their profile
	MayDismiss        bool // whether the user can end this guest's access
	SuggestsDismissal bool // whether Home's task for that led here
	Listings          []marketapi.Listing
	Balances          []booksapi.Balance
	Payments          []api.Payment        // the latest between this person and the user
	Decisions         []decideapi.Proposal // the latest about this person; see setDecisions
	HasOlderDecisions bool
	Address           string // where other co-ops can pay them, or ""
}

// HasAccess reports whether the person's devices still count, as they do after a recorded death or resignation.
func (d personPage) HasAccess() bool { return !isFormer(d.Member) }

// changesStanding has the effects that change a person's status.
var changesStanding = map[string]bool{
	proposal.EffectMembers: true, proposal.EffectExpel: true, proposal.EffectReadmit: true,
	proposal.EffectArchive: true, proposal.EffectDeparted: true, proposal.EffectEndMembership: true,
}

// setDecisions keeps the effects that concern this person, except those that the status history already shows.
func (d *personPage) setDecisions(about decideapi.ProposalsResponse) {
	d.HasOlderDecisions = about.Next != ""
	for _, p := range about.Proposals {
		inHistory := slices.ContainsFunc(d.Became, func(b peopleapi.Became) bool {
			return b.Decision != nil && b.Decision.ID == p.ID
		})
		p.Effects = slices.DeleteFunc(p.Effects, func(e decideapi.Effect) bool {
			concerns := slices.ContainsFunc(e.Who, func(who api.Who) bool { return who.ID == d.ID })
			return !concerns || (inHistory && changesStanding[e.Kind])
		})
		if len(p.Effects) > 0 {
			d.Decisions = append(d.Decisions, p)
		}
	}
}

func showPerson(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	id, err := record.ParseID(r.PathValue("id"))
	if err != nil {
		return out, reason.New("member/none", r.PathValue("id"))
	}
	if id == pr.State.People.Coop {
		return kit.Page{Redirect: "/treasury"}, nil
	}
	if pr.State.Ledger.KindOf(id) == ledger.OwnerNetwork {
		return kit.Page{Redirect: "/network"}, nil
	}
	if o, ok := pr.State.Ledger.Owners.Get(id); ok { // names of funds and other accounts link here too
		return kit.Page{Redirect: "/money/statement?who=" + id.String() + "&unit=" + o.Unit}, nil
	}
	if page := applicantPage(pr, id); page != "" {
		return kit.Page{Redirect: page}, nil
	}
	d := personPage{
		Mine: id == pr.Me.ID, ShowsAccount: pr.SeesBalance(id), ReadsDetails: people.ReadsDetailsOf(pr.View, id),
	}
	d.Current = !view.IsFormer(pr.State.People, id)
	d.Trades = view.IsTrader(pr.State.People, id)
	d.MayDismiss = pr.State.People.Has(member.Dismissals) && pr.State.People.CheckDismiss(pr.Me, id) == nil
	d.SuggestsDismissal = r.URL.Query().Has("end-access")
	d.Address = outside.AddressOf(&pr.State.Acts, id)
	if d.Member, err = peopleapi.MemberRoute.Answer(pr, api.WhoRequest{Who: id.String()}); err != nil {
		return out, err
	}
	d.Who = shared.DisplayName(d.Member)
	if m, _ := pr.State.People.Members.Get(id); m.Gone() && pr.State.People.Has(member.ExpiringData) {
		hasTexts := d.Profile != nil || pr.State.People.Has(member.SealedTexts)
		d.MayForget = hasTexts && pr.Me.Holds(member.Sponsor) && pr.State.KeepsProfile(m)
	}
	accounts, err := booksapi.AccountsRoute.Answer(pr, booksapi.AccountRequest{Who: id.String()})
	if err != nil {
		return out, err
	}
	d.Balances = accounts.Balances
	page := api.Page{Limit: maxPersonItems}
	listings, err := marketapi.ListingsRoute.Answer(pr,
		marketapi.ListingsRequest{Owner: id.String(), Sort: marketapi.SortNewest, Page: page})
	if err != nil {
		return out, err
	}
	d.Listings = listings.Listings
	about, err := decideapi.ProposalsRoute.Answer(pr,
		decideapi.ProposalsRequest{Status: "passed", About: id.String(), Page: page})
	if err != nil {
		return out, err
	}
	d.setDecisions(about)
	live := "standing offers devices known"
	if d.Current || d.ShowsAccount {
		live += " balances"
	}
	if d.Current {
		live += " membership"
	}
	if !d.Mine {
		payments, err := booksapi.PaymentsRoute.Answer(pr,
			booksapi.PaymentsRequest{Who: id.String(), With: pr.Me.ID.String(), Page: page})
		if err != nil {
			return out, err
		}
		d.Payments = payments.Payments
		live += " between"
	}
	return kit.Page{Template: "person", Title: "{0}", TitleArg: d.Name, Data: d, Live: live}, nil
}

// applicantPage returns where the name of someone who has only asked to join leads, or "" for anyone else.
func applicantPage(pr *api.Presenter, id record.ID) string {
	if pr.State.People.Members.Has(id) {
		return ""
	}
	if p, named := pr.AdmissionVote(id); named {
		return "/decisions/" + p.ID.String()
	}
	if _, applies := pr.State.People.Applicant(id); applies {
		return kit.PeopleMenu
	}
	return ""
}

// dismissGuest ends a guest's access.
func dismissGuest(r *kit.Request) (string, error) {
	return r.SignAndConfirm(people.Dismiss{Who: r.PathValue("id")}, r.Say("The guest’s access has ended."), "")
}

// forgetProfile records that a former member has asked for their profile to be erased.
func forgetProfile(r *kit.Request) (string, error) {
	return r.SignAndConfirm(people.ForgetProfile{Who: r.PathValue("id")},
		r.Say("The profile will be erased once the tellers have synced."), "")
}

// proposalLink leads to the form for a proposal about a person.
type proposalLink struct {
	Effect string
	Label  template.HTML
}

// ProposalLinks returns the proposals that the user can make about a person.
func (f peopleHelpers) ProposalLinks(d personPage) (links []proposalLink) {
	if d.Mine || f.Status.Standing != "member" {
		return nil
	}
	offer := func(applies bool, effect string, label template.HTML) {
		if applies {
			links = append(links, proposalLink{effect, label})
		}
	}
	offer(d.Standing == "associate", proposal.EffectMembers, f.Say("Propose as a member"))
	offer(d.Standing == "member" && !d.WithoutDevice, proposal.EffectOffice, f.Say("Propose a role change"))
	offer(d.Trades, proposal.EffectCreditLimit, f.Say("Propose a new credit limit"))
	offer(d.Standing == "member" && !d.WithoutDevice, proposal.EffectRest, f.Say("Propose marking as inactive"))
	hasDevices := d.HasAccess() && d.Standing != "archive" && !d.WithoutDevice && f.Supports(member.Departures)
	offer(hasDevices && d.Cause == "", proposal.EffectDeparted, f.Say("Record a death or resignation"))
	offer(hasDevices && d.Cause != "", proposal.EffectDeparted, f.Say("Remove their devices for good"))
	keepsRoles := d.Cause != "" && len(d.Offices)+len(d.RolesSetAside) > 0
	offer(keepsRoles, proposal.EffectOffice, f.Say("Propose a role change"))
	offer(d.Standing == "member", proposal.EffectSuspend, f.Say("Propose a suspension"))
	offer(d.Suspension != nil && d.HasAccess(), proposal.EffectReinstate, f.Say("Propose ending the suspension"))
	offer(d.Standing == "associate", proposal.EffectArchive, f.Say("Propose as an archive"))
	offer(d.Current || d.Dismissed, proposal.EffectExpel, f.Say("Propose expulsion"))
	offer(d.Standing == "expelled", proposal.EffectReadmit, f.Say("Propose lifting the expulsion"))
	return links
}
