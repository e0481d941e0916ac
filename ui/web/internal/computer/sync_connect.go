package computer

import (
	"bytes"
	"net/http"

	"coop/crdt/rules/member"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// connectPage is the data of that page.
type connectPage struct {
	joinPage
	Unsent []api.Kept // the latest changes that no other device is known to hold
	Hosted bool       // whether the co-op has an always-on node

	FromHome fromHomeSection
}

// AsksFromHome reports whether the offered code has a phone address that may not be dialled yet.
func (d connectPage) AsksFromHome() bool {
	return d.FromHome.State == string(reach.Phone) && !d.FromHome.On && d.HasPhoneAddr()
}

func showConnect(v *api.View, r *kit.Visit) (kit.Page, error) {
	peers, err := api.PeersR.Answer(v, api.Nothing{})
	d := connectPage{joinPage: offeredCode(r), Unsent: syncPage{PeersA: peers}.LatestKept()}
	d.Hosted = v.State != nil && v.State.People.Bylaws.Text(member.HostName) != ""
	if err == nil {
		d.FromHome.FromHomeA, err = api.FromHomeR.Answer(v, api.Nothing{})
	}
	return kit.Page{Template: "connect", Title: "Connect to your co-op", Data: d, Live: "connection"}, err
}

// connectByCode dials the addresses in the posted invitation code.
func connectByCode(v *kit.Visit) (string, error) {
	code := pastedCode(v)
	if _, err := member.ParseInvite(code); err != nil { // an empty code would sync with the known peers instead
		return "", err
	}
	if err := applyFromHome(v); err != nil {
		return "", err
	}
	return kit.AskAndConfirm(v, api.SyncR, api.SyncQ{Code: code}, v.Say("Connected to your co-op."), "/")
}

// serveSyncHeader serves the parts of the page header that describe syncing, so that phone.js can keep them current.
func serveSyncHeader(v *kit.Visit) {
	s := v.Server
	w := v.Writer
	r := v.Request
	var status api.Status
	read := func(view *api.View) (err error) {
		v.ReadOutbox(view)
		status, err = api.StatusR.Answer(view, api.StatusQ{})
		return err
	}
	if v.Backend == nil || v.ReadView(read) != nil || !status.Joined {
		http.NotFound(w, r)
		return
	}
	f := v.NewFrame("", status)
	f.Phone, f.NewProblems = s.OnPhone(), status.Attention-v.SeenProblems()
	var out bytes.Buffer
	if err := s.Site.Template(v.Translator, "connect").ExecuteTemplate(&out, "sync-header", f); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(out.Bytes()) // a client that went away is not our error
}
