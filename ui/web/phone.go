package web

import (
	"bytes"
	"context"
	"net/http"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/words"
)

// needsComputer reports whether a phone lacks a page or an action. See [section] for their form.
func needsComputer(what string) bool { return slices.Contains(declared.needsComputer, what) }

// listsAction reports whether a list of a [section] has an action, or its whole page.
func listsAction(list []string, path, action string) bool {
	return slices.Contains(list, path) || slices.Contains(list, path+" "+action)
}

// forDevice returns p as this server offers it. On a phone, what needs a computer is replaced by an explanation.
func (s *Server) forDevice(p page) page {
	if !s.Phone || p.actions == nil && !needsComputer(p.path) {
		return p
	}
	refusal := reason.New("phone/not-available")
	adapted := page{p.path, p.show, actions{}}
	if needsComputer(p.path) {
		adapted.show = func(*api.View, *visit) (pageResult, error) { return pageResult{}, refusal }
	}
	for name, action := range p.actions {
		if listsAction(declared.needsComputer, p.path, name) {
			action = func(*visit) (string, error) { return "", refusal }
		} else if !listsAction(declared.skipsStartCheck, p.path, name) {
			action = afterStartCheck(action)
		}
		adapted.actions[name] = action
	}
	return adapted
}

// startCheck is the code with which a node refuses to sign until it has asked a peer whether its data was rolled
// back, or has found none for 15 seconds. A computer does so after a reboot, and a phone whenever the app is opened.
const startCheck = "home/unasked"

// maxStartCheckWait is how long an action waits for the end of the [startCheck].
const maxStartCheckWait = 20 * time.Second

// afterStartCheck delays an action until the [startCheck] is over, so that the user need not send the form again.
func afterStartCheck(action func(*visit) (string, error)) func(*visit) (string, error) {
	return func(v *visit) (string, error) {
		if v.backend != nil {
			v.backend.awaitStartCheck(v.Context())
		}
		return action(v)
	}
}

// awaitStartCheck returns when the [startCheck] is over or [maxStartCheckWait] has passed.
func (in *backend) awaitStartCheck(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxStartCheckWait)
	defer cancel()
	changed, err := in.node.Follow(ctx)
	for err == nil && in.checksStart(ctx) {
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (in *backend) checksStart(ctx context.Context) bool {
	checks := false
	err := in.node.Read(ctx, func(d *desk.Desk) { checks = d.Broken != nil && d.Broken.Code == startCheck })
	return err == nil && checks
}

// Starting reports whether a phone is in its routine [startCheck], which is no reason for a warning.
func (f frame) Starting() bool {
	return f.Phone && f.Status.Broken != nil && f.Status.Broken.Code == startCheck
}

// deviceLanguages returns the server's languages, adapted to its device.
func (s *Server) deviceLanguages() []*words.Language {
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
	v := s.newVisit(w, r)
	var status api.Status
	read := func(view *api.View) (err error) {
		status, err = api.StatusR.Answer(view, api.StatusQ{})
		return err
	}
	if v.backend == nil || v.readView(read) != nil || !status.Joined {
		http.NotFound(w, r)
		return
	}
	f := v.frame("", status)
	f.Phone, f.newProblems = s.Phone, status.Attention-v.seenProblems()
	var out bytes.Buffer
	if err := f.template("connect").ExecuteTemplate(&out, "sync-header", f); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(out.Bytes()) // a client that went away is not our error
}
