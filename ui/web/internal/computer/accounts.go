package computer

import (
	"context"
	"net/http"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// Host gives the pages access to the machine that they run on. Its functions are the methods of web.Computer and of
// the interfaces that extend it, and are documented there.
type Host struct {
	Homes  func() []Home
	Open   func(ctx context.Context, home, passphrase string) (address string, err error)
	Folder func() string
	Habits func() Habits
	Take   func(context.Context, Habits) error

	// Each of these is nil if the machine does not offer it.
	OpenSample   func(ctx context.Context, language string) (address string, err error)
	OpenSampleOf func(ctx context.Context, template, language string) (address string, err error)
	RemoveSample func(context.Context) (address string, err error)
	StartTour    func(ctx context.Context, language string) (address string, err error)
	Tour         Tour
	Upgrade      func(ctx context.Context, home string, in start.UpgradeAs) (address string, err error)

	Machine any // the web.Computer itself; see [Host.Computer]
}

// Computer returns the web.Computer, for other areas that need methods of their own.
func (h Host) Computer() any { return h.Machine }

// Home describes a data folder. See web.Home for its fields.
type Home struct {
	Dir    string
	Name   string
	Person string
	Coop   string
	Anew   bool
	Here   bool
	Why    error

	Upgrade *Upgrade
}

// Habits are the startup settings. See web.Habits for its fields.
type Habits struct {
	Menu  bool
	Login bool
	May   bool

	NoMenu bool
}

// accountsPage is the data of the page that lists the accounts on this computer.
type accountsPage struct {
	Homes   []localAccount
	Inside  bool // whether this server has a data folder to go back to
	CanOpen bool // whether the server can open other folders

	Notices []*api.Localized // see [keeper.Notices]
}

// localAccount is a row of the [accountsPage].
type localAccount struct {
	Home
	Locked  bool           // whether opening it takes a passphrase
	Stopped bool           // whether its node is known not to run
	Problem *api.Localized // why it could not be opened, unless it only lacked a passphrase
}

// showAccounts lists the accounts on this computer. It is the only page of a server without a data folder.
func showAccounts(_ *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := accountsPage{Inside: r.Backend != nil || r.Server.Beginner.Load() != nil}
	if c, err := hostOf(r); err == nil {
		d.CanOpen = true
		k, isKeeper := keeperOf(r)
		if isKeeper {
			d.Notices = localizeAll(r, k.Notices())
		}
		for _, home := range c.Homes() {
			row := localAccount{Home: home, Stopped: isKeeper && !k.IsRunning(home.Dir)}
			if home.Why != nil && (row.Stopped || !isKeeper) {
				why := r.LocalizeError(home.Why)
				row.Locked = r.Locked(why)
				if why.Code != kit.CodeLocked {
					row.Problem = &why.Localized
				}
			}
			d.Homes = append(d.Homes, row)
		}
	}
	return kit.Page{Template: "homes", Title: "Choose an account", Data: d}, nil
}

// hostOf returns the server's [Host], or an error if it has none.
func hostOf(r *kit.Request) (Host, error) {
	host, ok := r.Server.Host.(Host)
	if !ok {
		return host, reason.New("window/none")
	}
	return host, nil
}

// openHome sends the browser to the pages of another data folder.
func openHome(r *kit.Request) (string, error) {
	c, err := hostOf(r)
	if err != nil {
		return "", err
	}
	address, err := c.Open(r.Context(), r.PostFormValue("home"), r.PostFormValue("passphrase"))
	if err != nil && r.Locked(r.LocalizeError(err)) {
		return kit.ShowAgain, nil // the page asks for the passphrase in that account's row
	}
	if err != nil {
		return "", err
	}
	return forwardTo(r, address), nil
}

// forwardTo answers with a page that sends the browser on to another port. A redirect would not work, because the
// content security policy confines forms to their own origin.
func forwardTo(r *kit.Request, address string) string {
	r.Writer.Header().Set("Refresh", "0; url="+address)
	f := r.NewFrame(r.Language.Say("One moment"), allapi.Status{})
	f.D = address
	r.Server.WritePage(r.Writer, http.StatusOK, "next", f)
	return kit.ResponseWritten
}
