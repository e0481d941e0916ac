package web

import (
	"net/http"
	"slices"
	"strings"

	"coop/node/wish"
	"coop/ui/api"
)

// computerD is this computer, the others of its person, and what somebody leaves who leaves.
type computerD struct {
	Devices  []api.Device
	Keys     api.KeysA
	Seat     bool // one of them keeps the minutes
	Misses   bool // see desk.Desk.Misses: no other can take its seat
	Trust    bool // it signs nothing until its person says that this is the only copy
	Offers   []api.Listing
	Pending  []api.Payment // that wait for an answer
	Habits   *Habits       // nil: nothing is known of the computer
	OnlyHere bool          // nobody else has the co-op
}

// Others are the computers that could take over from one.
func (d computerD) Others(from api.Device) []api.Device {
	return slices.DeleteFunc(slices.Clone(d.Devices), func(o api.Device) bool {
		return o.Key == from.Key || o.State != "in use"
	})
}

func computer(v *api.View, r *visit) (shown, error) {
	d, err := computerOf(v)
	if c, err := r.computer(); err == nil {
		h := c.Habits()
		d.Habits = &h
	}
	return shown{file: "computer", title: "This computer", data: d, live: "computers"}, err
}

func computerOf(v *api.View) (d computerD, err error) {
	own, err := api.DevicesR.Answer(v, api.Nothing{})
	if err != nil {
		return d, err
	}
	trust := v.Broken != nil && strings.HasPrefix(v.Broken.Code, "home/")
	d = computerD{Devices: own.Devices, Misses: v.Misses(), Trust: trust}
	for _, device := range d.Devices {
		d.Seat = d.Seat || device.Teller
	}
	offers, err := api.ListingsR.Answer(v, api.ListingsQ{Mine: true})
	if err != nil {
		return d, err
	}
	d.Offers = offers.Listings
	if d.Keys, err = api.KeysR.Answer(v, api.Nothing{}); err != nil {
		return d, err
	}
	pending, err := api.PaymentsR.Answer(v, api.PaymentsQ{Who: v.Me.ID.String(), Status: "pending"})
	d.Pending = pending.Payments
	return d, err
}

// keysCookie remembers that somebody wants no single keys in a browser.
func (s *Server) keysCookie() string { return s.cookie() + "-keys" }

func useKeys(v *visit) (string, error) {
	http.SetCookie(v.w, v.s.kept(v.s.keysCookie(), v.typed("keys")))
	return "#keys", nil
}

// themes are those of the style sheet. Without one a page is light or dark as the system says.
var themes = []string{"light", "dark"}

// themeCookie remembers which theme somebody chose in a browser. A page says it from its first byte on, so none is
// shown in the other first.
func (s *Server) themeCookie() string { return s.cookie() + "-theme" }

func (v *visit) theme() string {
	if c, err := v.Cookie(v.s.themeCookie()); err == nil && slices.Contains(themes, c.Value) {
		return c.Value
	}
	return ""
}

func useTheme(v *visit) (string, error) {
	chosen := v.typed("theme")
	if !slices.Contains(themes, chosen) {
		chosen = ""
	}
	http.SetCookie(v.w, v.s.kept(v.s.themeCookie(), chosen))
	return "#theme", nil
}

func rename(v *visit) (string, error) {
	_, err := v.do(wish.Rename{Name: v.typed("name"), Sure: v.typed("sure") != ""})
	return "", err
}

func takeOut(v *visit) (string, error) {
	_, err := v.do(wish.RevokeDevice{
		Device: v.typed("device"), SeatTo: v.typed("seat"), Words: v.typed("words"), Here: v.typed("here") != "",
	})
	return "", err
}

func passSeat(v *visit) (string, error) {
	_, err := v.do(wish.PassSeat{To: v.typed("device"), Words: v.typed("words")})
	return "", err
}

func clockOK(v *visit) (string, error) {
	_, err := api.Ask(v.once(), v.inside.client, api.ClockOKR, api.Nothing{})
	return "", err
}

func trustHome(v *visit) (string, error) {
	_, err := api.Ask(v.once(), v.inside.client, api.TrustHomeR, api.Nothing{})
	return "", err
}

func leave(v *visit) (string, error) {
	_, err := v.do(wish.Leave{Coop: v.typed("coop")})
	return "/", err
}

// stop ends the node, and this window with it.
func stop(v *visit) (string, error) {
	if _, err := api.Ask(v.once(), v.inside.client, api.DownR, api.Nothing{}); err != nil {
		return "", err
	}
	v.s.write(v.w, http.StatusOK, "stopped", v.frame(v.language.Say("Coop has stopped"), api.Status{}))
	return gone, nil
}
