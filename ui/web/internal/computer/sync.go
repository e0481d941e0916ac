package computer

import (
	"html/template"
	"net/netip"
	"slices"
	"strings"

	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// syncPage is the data of the Sync page: the other people's devices, the tellers, and what has not synced yet.
type syncPage struct {
	api.PeersA
	api.TellersA
	Rows      []syncRow
	MoreRows  int        // the number of devices that Rows leaves out
	Uncertain bool       // whether the tellers may be reachable through others, although nothing shows that
	Relay     *api.Check // nil unless this computer is set to be a relay
	FromHome  fromHomeSection
	Folder    *api.FolderA // nil if this process cannot use one
}

// maxSyncRows limits the lists of absent devices and of unsynced changes.
const maxSyncRows = 12

// LatestKept returns the most recent of the user's unsynced changes.
func (d syncPage) LatestKept() []api.Kept { return d.Kept[:min(len(d.Kept), maxSyncRows)] }

// nextStep is a link to the page for a next step.
type nextStep struct {
	Path string
	Does template.HTML // the link's text
}

func showSync(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	var d syncPage
	if r.Backend.Relaying != nil && r.Backend.Relaying() {
		d.Relay = v.RelayCheck()
	}
	if d.PeersA, err = api.PeersR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	if d.TellersA, err = api.TellersR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	d.Rows, d.MoreRows = listSyncRows(v, d.Peers, r.Query("all") != "")
	if d.FromHome.FromHomeA, err = api.FromHomeR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	d.FromHome.explainAbsence(d.Rows)
	d.Folder = describeFolder(r)
	d.Uncertain = v.PingDue() && d.Provisional == 0
	live := "word warnings overview relay-state"
	if d.Folder != nil && d.Folder.Path != "" {
		live += " folder-state"
	}
	return kit.Page{Template: "sync", Title: "Sync", Data: d, Style: "sync", Live: live}, nil
}

// WhereTo returns links to the pages on which the user can follow advice about the tellers.
func (f syncHelpers) WhereTo(advice *api.Said) (all []nextStep) {
	for _, to := range []struct {
		code string
		nextStep
	}{
		{"tellers/propose", nextStep{"/decisions/new?what=tellers", f.Say("Propose tellers")}},
		{"tellers/nobody-else", nextStep{"/people", f.Say("See who could become a member")}},
		{"reseat/sign-others", nextStep{"/sync/others", f.Say("Replace the tellers")}},
		{"reseat/too-few-left", nextStep{"/sync/others#anew", f.Say("Continue as a new co-op")}},
		{"reseat/reach-them", nextStep{"/sync/others#anew", f.Say("Continue as a new co-op")}},
		{"device/pass-seat", nextStep{"/settings#devices", f.Say("Let another of your devices take over")}},
		{"device/no-other", nextStep{"/settings#devices", f.Say("Add a device")}},
	} {
		if kit.FindReason(advice, to.code) != nil {
			all = append(all, to.nextStep)
		}
	}
	return all
}

// advisedTellers returns the keys of the devices that said recommends as tellers, which are its last argument.
func advisedTellers(said *api.Said) (keys []string) {
	if said != nil && len(said.Args) > 0 {
		_ = kit.ConvertArg(said.Args[len(said.Args)-1], &keys)
	}
	return keys
}

// Route describes how a peer is connected, judging by its multiaddress. It returns "" if the address does not tell.
func (f syncHelpers) Route(addr string) template.HTML {
	parts := strings.Split(strings.TrimPrefix(addr, "/"), "/")
	switch {
	case slices.Contains(parts, "p2p-circuit"):
		return f.Say("through a relay")
	case len(parts) < 2:
		return ""
	}
	ip, err := netip.ParseAddr(parts[1])
	switch {
	case err != nil:
		return ""
	case ip.IsLoopback():
		return f.Say("on this computer")
	case ip.IsPrivate(), ip.IsLinkLocalUnicast():
		return f.Say("on your local network")
	}
	return f.Say("over the internet")
}

// syncNow asks one peer, or all of them, for their changes. It claims success only if a peer is connected.
func syncNow(v *kit.Visit) (string, error) {
	synced, err := kit.Ask(v, api.SyncR, api.SyncQ{Peer: v.Typed("peer")})
	if err == nil && synced.Peers > 0 {
		v.SetConfirmation(v.Say("Sync started. New changes will appear automatically."))
	} else if err == nil {
		v.SetConfirmation(v.Say("No one can be reached right now. Coop will keep trying."))
	}
	return "", err
}

func switchRelay(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.RelayR, api.RelayQ{On: v.Typed("on") != ""})
	return "#relay", err
}

// AllowDelayed accepts a member's rate-limited changes now.
func AllowDelayed(v *kit.Visit) (string, error) {
	return kit.AskAndConfirm(v, api.AllowR, api.AllowQ{Who: v.Typed("who")},
		v.Say("Their changes will now be accepted. If they came in a sync file, import it again."), "")
}

// syncHelpers has the template helpers for peers and problems.
type syncHelpers struct{ kit.Frame }
