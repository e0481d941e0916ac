package web

import (
	"context"
	"net/http"

	"coop/crdt/reason"
	"coop/ui/api"
)

// Computer is what the window asks of the program about the computer on which both run.
type Computer interface {
	// Homes are those of this computer's user, each with its co-op.
	Homes() []Home
	// Open returns an address that lets a browser into the window of a home, and starts what does not run. The home
	// "" is one without a co-op, for somebody who begins.
	Open(ctx context.Context, home, passphrase string) (address string, err error)
	// Folder is that of the home of this window.
	Folder() string
	// Habits are what this computer does by itself.
	Habits() Habits
	// Take changes them.
	Take(context.Context, Habits) error
}

// Home is a co-op on this computer, of one person.
type Home struct {
	Dir    string // by which Open knows it
	Name   string // for who has no better one
	Person string // "": not known, as of a home that only an older program had open
	Coop   string
	Anew   bool  // its co-op goes on from another
	Here   bool  // it is that of this window
	Why    error // why it could not be opened

	Upgrade *Upgrade // set if the folder must be upgraded before it can be opened
}

// Habits are what the program does without being asked.
type Habits struct {
	Menu  bool // it stands in the menu of the desktop, and opens links to invites
	Login bool // its node runs whenever the person is logged in
	May   bool // there is a way to have it run at login

	NoMenu bool // the program cannot put itself into the menu here
}

// On has the window know its computer. It is called before Handler serves anything.
func (s *Server) On(c Computer) { s.computer = c }

// homesD are the homes beside this one.
type homesD struct {
	Homes  []Home
	Inside bool // this window has a home of its own
	May    bool // another can be opened
}

// homes shows who uses this computer. It is all that a window without a home has.
func homes(_ *api.View, r *visit) (shown, error) {
	d := homesD{Inside: r.inside != nil || r.s.begin.Load() != nil}
	if c, err := r.computer(); err == nil {
		d.Homes, d.May = c.Homes(), true
	}
	return shown{file: "homes", title: "Who uses this computer", data: d}, nil
}

// computer is what the window knows of its computer, or why that is nothing.
func (v *visit) computer() (Computer, error) {
	if v.s.computer == nil {
		return nil, reason.New("window/none")
	}
	return v.s.computer, nil
}

// Why is why a home could not be opened, in words.
func (f frame) Why(err error) *api.Error { return f.wrong(err) }

// openHome leads to the window of a home, which is at another port. A form may lead only to where it came from, so a
// page goes on from there.
func openHome(v *visit) (string, error) {
	c, err := v.computer()
	if err != nil {
		return "", err
	}
	address, err := c.Open(v.Context(), v.PostFormValue("home"), v.PostFormValue("passphrase"))
	if err != nil && v.Locked(v.wrong(err)) {
		return again, nil // the page says so beside that home
	}
	if err != nil {
		return "", err
	}
	return v.forwardTo(address), nil
}

// forwardTo answers with a page that sends the browser on to another port.
func (v *visit) forwardTo(address string) string {
	v.w.Header().Set("Refresh", "0; url="+address)
	f := v.frame(v.language.Say("One moment"), api.Status{})
	f.D = address
	v.s.write(v.w, http.StatusOK, "next", f)
	return gone
}

// removal says what it means to take a co-op off this computer.
func removal(v *api.View, r *visit) (out shown, err error) {
	var d computerD
	if s, _ := api.StatusR.Answer(v, api.StatusQ{}); s.Joined {
		if d, err = computerOf(v); err != nil {
			return out, err
		}
		d.OnlyHere = v.OnlyHere()
	}
	return shown{file: "remove", title: "Take it off this computer", data: d}, nil
}

func remove(v *visit) (string, error) {
	q := api.RemoveQ{Coop: v.typed("coop"), Sure: v.typed("sure") != ""}
	if _, err := api.Ask(v.once(), v.inside.client, api.RemoveR, q); err != nil {
		return "", err
	}
	v.s.write(v.w, http.StatusOK, "removed", v.frame(v.language.Say("It is off this computer"), api.Status{}))
	return gone, nil
}

func keepHabits(v *visit) (string, error) {
	c, err := v.computer()
	if err != nil {
		return "", err
	}
	h := c.Habits()
	h.Menu, h.Login = v.typed("menu") != "", v.typed("login") != ""
	return "#habits", c.Take(v.Context(), h)
}
