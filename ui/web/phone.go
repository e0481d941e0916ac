package web

import (
	"bytes"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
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
		} else if name != "scan" && p.path != connectPath {
			action = afterStartCheck(action)
		}
		adapted.acts[name] = action
	}
	return adapted
}

// startCheck is the code with which a node refuses to sign until it has asked a peer whether its data was rolled
// back, or has found none for 15 seconds. A computer does so after a reboot, and a phone whenever the app is opened.
const startCheck = "home/unasked"

// How an action waits for the end of the [startCheck].
const (
	maxStartCheckWait  = 20 * time.Second
	startCheckInterval = 100 * time.Millisecond
)

// afterStartCheck delays an action until the [startCheck] is over, so that the user need not send the form again.
func afterStartCheck(action func(*visit) (string, error)) func(*visit) (string, error) {
	return func(v *visit) (string, error) {
		for range maxStartCheckWait / startCheckInterval {
			if v.inside == nil || !v.inside.checksStart(v.Context()) {
				break
			}
			time.Sleep(startCheckInterval)
		}
		return action(v)
	}
}

func (in *inside) checksStart(ctx context.Context) bool {
	checks := false
	err := in.node.Read(ctx, func(d *desk.Desk) { checks = d.Broken != nil && d.Broken.Code == startCheck })
	return err == nil && checks
}

// Starting reports whether a phone is in its routine [startCheck], which is no reason for a warning.
func (f frame) Starting() bool {
	return f.Phone && f.Status.Broken != nil && f.Status.Broken.Code == startCheck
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
