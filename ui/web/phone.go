package web

import (
	"bytes"
	"net/http"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/words"
)

// notOnPhones lists the pages that only a computer has. An entry also covers the pages below it.
var notOnPhones = []string{
	"/found", "/restore", "/homes", "/sample", "/computer/guard", pastPath, stickPath, moveInPath,
}

// actionsNotOnPhones lists the actions that only a computer has, by the path of their page.
var actionsNotOnPhones = map[string][]string{
	"/settings": {"backup", "stop", "habits"}, "/computer": {"backup", "stop", "habits"}, "/sync": {"relay"},
}

func needsComputer(path string) bool {
	return slices.ContainsFunc(notOnPhones, func(p string) bool { return path == p || strings.HasPrefix(path, p+"/") })
}

// forDevice returns p as this server offers it. On a phone, what needs a computer is replaced by an explanation.
func (s *Server) forDevice(p page) page {
	if !s.Phone || p.acts == nil && !needsComputer(p.path) {
		return p
	}
	refusal := reason.New("phone/not-available")
	adapted := page{p.path, p.show, acts{}}
	if needsComputer(p.path) {
		adapted.show = func(*api.View, *visit) (shown, error) { return shown{}, refusal }
	}
	for name, action := range p.acts {
		if needsComputer(p.path) || slices.Contains(actionsNotOnPhones[p.path], name) {
			action = func(*visit) (string, error) { return "", refusal }
		}
		adapted.acts[name] = action
	}
	return adapted
}

// spoken returns the server's languages, adapted to its device.
func (s *Server) spoken() []*words.Language {
	if s.Phone {
		return words.PhoneLanguages()
	}
	return s.languages
}

// Connected reports whether the node has a session with a peer.
func (f frame) Connected() bool { return f.connectedPeers().count > 0 }

// DeviceIcon returns the name of the icon for this device.
func (f frame) DeviceIcon() string {
	if f.Phone {
		return "smartphone"
	}
	return "laptop"
}

// syncHeader serves the parts of the page header that describe syncing, so that phone.js can keep them current.
func (s *Server) syncHeader(w http.ResponseWriter, r *http.Request) {
	v := s.visited(w, r)
	var status api.Status
	read := func(view *api.View) (err error) {
		status, err = api.StatusR.Answer(view, api.StatusQ{})
		return err
	}
	if v.inside == nil || v.see(read) != nil || !status.Joined {
		http.NotFound(w, r)
		return
	}
	f := v.frame("", status)
	f.Phone, f.newProblems = s.Phone, status.Attention-v.seenTrouble()
	var out bytes.Buffer
	if err := f.template("connect").ExecuteTemplate(&out, "sync-header", f); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(out.Bytes()) // a client that went away is not our error
}
