package host

import (
	"context"
	"slices"
	"time"

	"coop/cmd/internal/desktop"
	"coop/cmd/internal/remind"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/web"
)

const (
	// The desktop's notification service may start after Coop.
	notifyRetryInterval = 5 * time.Second
	maxNotifyAttempts   = 60

	unlockPollInterval = 2 * time.Second
)

// StartAtLogin starts the folders of a login entry in the background, and calls ready with a link to each. It returns
// those that need a passphrase or have failed.
func (g *Group) StartAtLogin(s desktop.Service, ready func(dir, address string)) (waiting []string) {
	var plain, inKeyring []string
	for _, dir := range g.host.loginPlan().dirsOf(s) {
		switch {
		case !isIdle(dir):
		case keys.WantsKeyring(dir):
			inKeyring = append(inKeyring, dir)
		default:
			plain = append(plain, dir)
		}
	}
	for i, dir := range append(plain, inKeyring...) {
		if i == len(plain) {
			g.host.Session.AwaitDesktop(g.ctx) // where the keyring can ask to be unlocked
		}
		address, err := g.Open(g.ctx, dir, "")
		switch {
		case g.ctx.Err() != nil:
			return nil
		case err == nil:
			ready(dir, address)
			continue
		case !reason.Is(err, keys.Locked):
			g.host.Observer.Failed(dir, err)
		}
		waiting = append(waiting, dir)
	}
	return waiting
}

// AwaitUser asks the user to open some folders. It serves the list of co-ops, calls show with a link to it, and shows
// one notification whose click opens it. It returns once each folder is gone or running, in whichever process.
func (g *Group) AwaitUser(dirs []string, language string, show func(address string)) error {
	if len(dirs) == 0 {
		return nil
	}
	l, err := web.Listen(anyLoopbackPort)
	if err != nil {
		return err
	}
	ui := newWebUI(l, web.NewChoice(g.host.Log), thisComputer{group: g})
	defer ui.close()
	show(ui.address(""))
	ctx, cancel := context.WithCancel(g.ctx)
	defer cancel()
	text := reason.New("desktop/not-started", g.host.titleOf(dirs[0]))
	if i := slices.IndexFunc(dirs, keys.WantsPassphrase); i >= 0 {
		text = reason.New("desktop/needs-passphrase", g.host.titleOf(dirs[i]))
	}
	go g.notifyPatiently(ctx, notification(remind.Notice(language, text), ui))
	for len(dirs) > 0 {
		// The pause comes last, so that the page that opened the last folder is answered.
		dirs = slices.DeleteFunc(dirs, func(dir string) bool { return !isIdle(dir) })
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(unlockPollInterval):
		}
	}
	return nil
}

// notifyPatiently shows a notification as soon as the desktop accepts it.
func (g *Group) notifyPatiently(ctx context.Context, n desktop.Notification) {
	for attempt := 1; ; attempt++ {
		err := g.host.Session.Notify(ctx, n)
		if err == nil {
			return
		}
		if attempt == maxNotifyAttempts {
			g.host.Log.Warn("desktop notifications failed", "error", err)
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(notifyRetryInterval):
		}
	}
}
