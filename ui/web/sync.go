package web

import (
	"html/template"
	"net/netip"
	"slices"
	"strings"
	"time"

	"coop/node/desk"
	"coop/ui/api"
)

// syncD says with whom this computer shares what, who keeps the minutes, and what nobody else has yet.
type syncD struct {
	api.PeersA
	api.TellersA
	Silent []api.Member // nothing was heard of them for a day, the longest first
	More   int          // of them
	Relay  bool         // this computer is one
}

// LacksMost is where counting stops.
func (syncD) LacksMost() int { return desk.LacksMost }

// next is a page on which something can be put right.
type next struct {
	Path string
	Does template.HTML
}

const (
	silentAfter = 24 * time.Hour
	silentMost  = 12
)

func syncPage(v *api.View, r *visit) (out shown, err error) {
	d := syncD{Relay: r.inside.relaying != nil && r.inside.relaying()}
	if d.PeersA, err = api.PeersR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	if d.TellersA, err = api.TellersR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	all, err := api.MembersR.Answer(v, api.MembersQ{Page: api.Page{Limit: api.PageMost}})
	for _, m := range all.Members {
		if m.Standing != "awaited" && (m.Heard == nil || v.Now.Sub(*m.Heard) > silentAfter) {
			d.Silent = append(d.Silent, m)
		}
	}
	slices.SortStableFunc(d.Silent, func(a, b api.Member) int { return heardAt(a).Compare(heardAt(b)) })
	d.More = max(0, len(d.Silent)-silentMost)
	d.Silent = d.Silent[:len(d.Silent)-d.More]
	return shown{file: "sync", title: "Sharing", data: d, live: "word peers minutes kept behind"}, err
}

func heardAt(m api.Member) (at time.Time) {
	if m.Heard != nil {
		at = *m.Heard
	}
	return at
}

// WhereTo are the pages on which one does what an advice says.
func (v voice) WhereTo(advice *api.Said) (all []next) {
	for _, to := range []struct {
		code string
		next
	}{
		{"tellers/propose", next{"/decisions/new?what=tellers", v.say("Propose who keeps the minutes")}},
		{"tellers/nobody-else", next{"/people", v.say("See who could be a member")}},
		{"reseat/sign-others", next{"/sync/others", v.say("Put others in their place")}},
		{"reseat/too-few-left", next{"/sync/others#anew", v.say("Go on anew")}},
		{"reseat/reach-them", next{"/sync/others#anew", v.say("Go on anew")}},
		{"device/pass-seat", next{"/computer", v.say("Let another of your computers take over")}},
		{"device/no-other", next{"/invites", v.say("Add another computer of yours")}},
	} {
		if within(advice, to.code) != nil {
			all = append(all, to.next)
		}
	}
	return all
}

// within returns the reason of a code: the one that is given, or one in it; nil: neither is.
func within(said *api.Said, code string) *api.Said {
	if said == nil || said.Code == code {
		return said
	}
	for _, arg := range said.Args {
		if inner, ok := arg.(*api.Said); ok {
			if found := within(inner, code); found != nil {
				return found
			}
		}
	}
	return nil
}

// advised are the computers of which a reason says that they should keep the minutes: they are the last that it names.
func advised(said *api.Said) (keys []string) {
	if said != nil && len(said.Args) > 0 {
		_ = reread(said.Args[len(said.Args)-1], &keys)
	}
	return keys
}

// Way says by which way another computer is reached, as its address shows.
func (f frame) Way(addr string) template.HTML {
	parts := strings.Split(strings.TrimPrefix(addr, "/"), "/")
	switch {
	case slices.Contains(parts, "p2p-circuit"):
		return f.say("through another computer")
	case len(parts) < 2:
		return ""
	}
	ip, err := netip.ParseAddr(parts[1])
	switch {
	case err != nil:
		return ""
	case ip.IsLoopback():
		return f.say("on this very computer")
	case ip.IsPrivate(), ip.IsLinkLocalUnicast():
		return f.say("on this network")
	}
	return f.say("over the internet")
}

func askForNews(v *visit) (string, error) {
	_, err := api.Ask(v.once(), v.inside.client, api.SyncR, api.SyncQ{Peer: v.typed("peer")})
	if err == nil {
		v.did(v.say("Asked. What is new comes in by itself."))
	}
	return "", err
}

func switchRelay(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.RelayR, api.RelayQ{On: v.typed("on") != ""})
	return "#relay", err
}

func allow(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.AllowR, api.AllowQ{Who: v.typed("who")})
	if err == nil {
		v.did(v.say("Allowed. If it came in a file, read that again."))
	}
	return "", err
}
