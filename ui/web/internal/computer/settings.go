package computer

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"coop/node/service/computer"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
)

// settingsPage is the data of the Settings page.
type settingsPage struct {
	Devices    deviceList
	Keys       computerapi.KeysResponse
	Open       openItems
	NeedsTrust bool    // whether the data folder looks copied, so that nothing is signed until the user confirms it
	Startup    *Habits // nil if the server has no [Host]

	TypedPhrase bool // whether the stored recovery phrase is one that the user typed in
}

func showSettings(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := settingsPage{NeedsTrust: pr.Broken != nil && strings.HasPrefix(pr.Broken.Code, "home/")}
	if r.Server.OnPhone() && d.NeedsTrust {
		d.NeedsTrust = pr.Broken.Code != kit.StartCheck
	}
	d.TypedPhrase = computer.HasTypedPhrase(pr.View)
	if d.Devices, err = listDevices(pr); err != nil {
		return out, err
	}
	if d.Keys, err = computerapi.KeysRoute.Answer(pr, api.Nothing{}); err != nil {
		return out, err
	}
	if d.Open, err = listOpenItems(pr); err != nil {
		return out, err
	}
	if c, err := hostOf(r); err == nil {
		habits := c.Habits()
		d.Startup = &habits
	}
	return kit.Page{Template: "settings", Title: "Settings", Data: d, Live: "computers"}, nil
}

// openItems is the user's unfinished business, which is shown before they leave or remove the co-op.
type openItems struct {
	Listings []marketapi.Listing
	Payments []api.Payment // payments that await acceptance
	Rest     booksapi.Unsettled
}

func listOpenItems(pr *api.Presenter) (openItems, error) {
	own, err := marketapi.ListingsRoute.Answer(pr, marketapi.ListingsRequest{Mine: true})
	if err != nil {
		return openItems{}, err
	}
	pending, err := booksapi.PaymentsRoute.Answer(pr,
		booksapi.PaymentsRequest{Who: pr.Me.ID.String(), Status: "pending"})
	if err != nil {
		return openItems{}, err
	}
	rest, err := booksapi.UnsettledRoute.Answer(pr, api.WhoRequest{})
	return openItems{own.Listings, pending.Payments, rest}, err
}

func saveShortcuts(v *kit.Request) (string, error) {
	http.SetCookie(v.Writer, v.Server.NewCookie(v.Server.KeysCookie(), v.Typed("keys")))
	return "#keys", nil
}

func saveTheme(v *kit.Request) (string, error) {
	chosen := v.Typed("theme")
	if !slices.Contains(kit.Themes, chosen) {
		chosen = ""
	}
	http.SetCookie(v.Writer, v.Server.NewCookie(v.Server.ThemeCookie(), chosen))
	return "#theme", nil
}

func saveStartup(v *kit.Request) (string, error) {
	c, err := hostOf(v)
	if err != nil {
		return "", err
	}
	habits := c.Habits()
	habits.Menu, habits.Login = v.Typed("menu") != "", v.Typed("login") != ""
	if err = c.Take(v.Context(), habits); err == nil {
		v.SetConfirmation(v.Say("Your settings have been saved."))
	}
	return "", err
}

func saveName(v *kit.Request) (string, error) {
	return v.SignAndConfirm(people.Rename{Name: v.Typed("name"), Sure: v.Typed("sure") != ""},
		v.Say("Your name has been saved."), "")
}

// confirmClock tells the node that its clock is right, although its peers disagree.
func confirmClock(v *kit.Request) (string, error) {
	_, err := api.Call(v.IdempotentContext(), v.Backend.Client, computerapi.ClockOKRoute, api.Nothing{})
	return "", err
}

// trustDataFolder confirms that no other copy of the data folder is in use, so that the node signs again.
func trustDataFolder(v *kit.Request) (string, error) {
	_, err := api.Call(v.IdempotentContext(), v.Backend.Client, computerapi.TrustHomeRoute, api.Nothing{})
	return "", err
}

func leaveCoop(v *kit.Request) (string, error) {
	_, err := v.Do(people.Leave{Coop: v.Typed("coop"), EraseProfile: v.Typed("erase-profile") != ""})
	return "/", err
}

// stopNode shuts down the node, the user's other co-ops and this server. It writes the last page itself, because
// nothing would answer a redirect.
func stopNode(v *kit.Request) (string, error) {
	ctx := context.WithoutCancel(v.IdempotentContext()) // stopping the node cancels the request
	f := v.NewFrame(v.Language.Say("Coop has stopped"), allapi.Status{})
	if k, ok := keeperOf(v); ok {
		f.D = k.StopAll(ctx)
	}
	if _, err := api.Call(ctx, v.Backend.Client, api.DownRoute, api.Nothing{}); err != nil {
		return "", err
	}
	v.Server.WritePage(v.Writer, http.StatusOK, "stopped", f)
	return kit.ResponseWritten, nil
}
