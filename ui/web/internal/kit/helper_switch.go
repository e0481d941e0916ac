package kit

import (
	"html/template"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// A helper chooses the account that certain pages show (see [Subject]), and a cookie keeps the choice. A form names
// the account for which it was shown, so that a switch in another tab cannot change who pays.

// ActingField holds the ID of an account's owner: in a query to switch to it, and in a form to act on it.
const ActingField = "acting"

// MaxSwitchAccounts is how many accounts the switch offers. Beyond that it links to a list with a search.
const MaxSwitchAccounts = 30

// accountSwitch is the data of the control that shows and changes the account in use. It is zero on other pages.
type accountSwitch struct {
	User     api.Who
	InUse    *peopleapi.Authorization // nil for the user's own account
	Accounts []api.Who                // the others to choose from, unless there are too many
	Many     bool
}

// field returns the hidden field that ties a form to the account in use.
func (s accountSwitch) field() template.HTML {
	if s.InUse == nil {
		return ""
	}
	return hiddenField(ActingField, s.InUse.Owner.ID.String())
}

func (s *Server) actingCookie() string { return s.CookieName() + "-acting" }

// switchAccount handles a request to switch, and reports whether it was one.
func (r *Request) switchAccount(p Route) bool {
	q := r.URL.Query()
	if r.Method != http.MethodGet || !q.Has(ActingField) || !slices.Contains(r.Server.Site.merged.ForHelpers, p.Path) {
		return false
	}
	http.SetCookie(r.Writer, r.Server.NewCookie(r.Server.actingCookie(), q.Get(ActingField)))
	q.Del(ActingField)
	to := *r.URL
	to.RawQuery = q.Encode()
	r.Redirect(to.RequestURI())
	return true
}

// bindFormAccount makes the commands of a posted form act on the account that it names, unless the form is for one of
// the user's own duties.
func (r *Request) bindFormAccount(p Route) {
	if only, partly := r.Server.Site.merged.PartlyForHelpers[p.Path]; !partly ||
		slices.Contains(only, r.PostFormValue("do")) {
		r.Request = r.WithContext(api.OnBehalfOf(r.Context(), r.PostFormValue(ActingField)))
	}
}

// chosenAccount returns the owner of the account to show. Until they choose, a partner uses that of their household.
func (r *Request) chosenAccount(own *api.Presenter) string {
	if r.PostForm.Has(TokenField) {
		return r.PostFormValue(ActingField)
	}
	if c, err := r.Cookie(r.Server.actingCookie()); err == nil {
		if _, ended := own.OnBehalfOf(c.Value); ended == nil {
			return c.Value
		}
	}
	if owner, ok := view.HouseholdOf(own.State.People, own.Me); ok {
		return owner.String()
	}
	return ""
}

// useAccount returns the presenter and the status with which to build a page, and prepares the switch.
func (r *Request) useAccount(p Route, own *api.Presenter, status allapi.Status) (*api.Presenter, allapi.Status) {
	if !status.Joined || status.Me == nil || !slices.Contains(r.Server.Site.merged.ForHelpers, p.Path) {
		return own, status
	}
	owners := own.State.People.HelpedBy(own.Me)
	r.account = accountSwitch{User: *status.Me, Many: len(owners) > MaxSwitchAccounts}
	if !r.account.Many {
		r.account.Accounts = SortedByName(own.Whos(owners))
	}
	pr, ended := own.OnBehalfOfOwner(r.chosenAccount(own))
	if ended != nil || pr.Me.ID == own.Me.ID {
		return own, status
	}
	a, _ := own.State.People.AuthorizationOf(own.Me, pr.Me.ID)
	r.account.InUse, status = new(peopleapi.PresentAuthorization(own, pr.Me.ID, a)), allapi.WithAccount(pr, status)
	if _, partly := r.Server.Site.merged.PartlyForHelpers[p.Path]; !partly {
		status.Me, status.Standing, status.Offices = &r.account.InUse.Owner, pr.Me.Status.String(), nil
	}
	return pr, status
}

// OfferAccounts limits the switch to the accounts that a page concerns. It is hidden if the user helps none of them.
func (r *Request) OfferAccounts(concerns func(owner record.ID) bool) {
	if r.account.InUse == nil {
		r.account.Accounts = slices.DeleteFunc(r.account.Accounts, func(who api.Who) bool { return !concerns(who.ID) })
	}
}

// Acting returns the data of the switch.
func (f Frame) Acting() accountSwitch { return f.token.account }

// KeptQuery returns the parameters of the page's address, which the switch passes on.
func (f Frame) KeptQuery() (all []Field) {
	_, raw, _ := strings.Cut(f.Self, "?")
	q, _ := url.ParseQuery(raw) // a malformed parameter is left out
	for _, name := range slices.Sorted(maps.Keys(q)) {
		all = append(all, Field{name, q.Get(name)})
	}
	return all
}

// SortedByName returns people in the order of their names.
func SortedByName(people []api.Who) []api.Who {
	byName := words.Order()
	slices.SortStableFunc(people, func(a, b api.Who) int { return byName(a.Name, b.Name) })
	return people
}
