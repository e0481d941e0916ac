package web

import (
	"html/template"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"coop/node/desk"
	"coop/ui/api"
)

// A helper chooses the account that certain pages show (see [section]), and a cookie keeps the choice. A form names
// the account for which it was shown, so that a switch in another tab cannot change who pays.

// actingField holds the ID of an account's owner: in a query to switch to it, and in a form to act on it.
const actingField = "acting"

// maxSwitchAccounts is how many accounts the switch offers. Beyond that it links to a list with a search.
const maxSwitchAccounts = 30

// accountSwitch is the data of the control that shows and changes the account in use. It is zero on other pages.
type accountSwitch struct {
	User     api.Who
	InUse    *api.Authorization // nil for the user's own account
	Accounts []api.Who          // the others to choose from, unless there are too many
	Many     bool
}

// field returns the hidden field that ties a form to the account in use.
func (s accountSwitch) field() template.HTML {
	if s.InUse == nil {
		return ""
	}
	return hiddenField(actingField, s.InUse.Owner.ID.String())
}

func (s *Server) actingCookie() string { return s.cookieName() + "-acting" }

// switchAccount handles a request to switch, and reports whether it was one.
func (v *visit) switchAccount(p page) bool {
	q := v.URL.Query()
	if v.Method != http.MethodGet || !q.Has(actingField) || !slices.Contains(declared.forHelpers, p.path) {
		return false
	}
	http.SetCookie(v.w, v.s.newCookie(v.s.actingCookie(), q.Get(actingField)))
	q.Del(actingField)
	to := *v.URL
	to.RawQuery = q.Encode()
	v.redirect(to.RequestURI())
	return true
}

// bindFormAccount makes the commands of a posted form act on the account that it names, unless the form is for one of
// the user's own duties.
func (v *visit) bindFormAccount(p page) {
	if only, partly := declared.partlyForHelpers[p.path]; !partly || slices.Contains(only, v.PostFormValue("do")) {
		v.Request = v.WithContext(api.OnBehalfOf(v.Context(), v.PostFormValue(actingField)))
	}
}

// chosenAccount returns the owner of the account to show. Until they choose, a partner uses that of their household.
func (v *visit) chosenAccount(own *api.View) string {
	if v.PostForm.Has(tokenField) {
		return v.PostFormValue(actingField)
	}
	if c, err := v.Cookie(v.s.actingCookie()); err == nil {
		if _, ended := own.OnBehalfOf(c.Value); ended == nil {
			return c.Value
		}
	}
	if owner, ok := desk.HouseholdOf(own.State.People, own.Me); ok {
		return owner.String()
	}
	return ""
}

// useAccount returns the view and the status with which to build a page, and prepares the switch.
func (v *visit) useAccount(p page, own *api.View, status api.Status) (*api.View, api.Status) {
	if !status.Joined || status.Me == nil || !slices.Contains(declared.forHelpers, p.path) {
		return own, status
	}
	owners := own.State.People.HelpedBy(own.Me)
	v.account = accountSwitch{User: *status.Me, Many: len(owners) > maxSwitchAccounts}
	if !v.account.Many {
		v.account.Accounts = sortedByName(own.People(owners))
	}
	view, ended := own.ViewFor(v.chosenAccount(own))
	if ended != nil || view.Me.ID == own.Me.ID {
		return own, status
	}
	a, _ := own.State.People.AuthorizationOf(own.Me, view.Me.ID)
	v.account.InUse, status = new(own.Authorization(view.Me.ID, a)), view.WithAccount(status)
	if _, partly := declared.partlyForHelpers[p.path]; !partly {
		status.Me, status.Standing, status.Offices = &v.account.InUse.Owner, view.Me.Status.String(), nil
	}
	return view, status
}

// Acting returns the data of the switch.
func (f frame) Acting() accountSwitch { return f.token.account }

// BalanceTitle returns the heading for the balance of the account in use.
func (f paymentHelpers) BalanceTitle() template.HTML {
	if f.Acting().InUse != nil {
		return f.say("Balance")
	}
	return f.say("Your balance")
}

// KeptQuery returns the parameters of the page's address, which the switch passes on.
func (f frame) KeptQuery() (all []field) {
	_, raw, _ := strings.Cut(f.Self, "?")
	q, _ := url.ParseQuery(raw) // a malformed parameter is left out
	for _, name := range slices.Sorted(maps.Keys(q)) {
		all = append(all, field{name, q.Get(name)})
	}
	return all
}
