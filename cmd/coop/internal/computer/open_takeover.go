package computer

import (
	"cmp"
	"context"
	"fmt"
	"os"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/desktop"
	"coop/cmd/internal/host"
	"coop/crdt/reason"
	"coop/node/keys"
)

// takeOver makes this program replace an older one, and returns the folders that it has stopped. A program from an
// archive continues as its copy, so the call may not return. If ok is false, it has left the other program in charge,
// and the group's notices say why.
func takeOver(t *cli.Terminal, g *host.Group) (stopped []string, ok bool) {
	h := t.Host()
	program, err := g.PlaceProgram()
	if own, _ := h.Session.Executable(); err == nil && program != own {
		h.Session.LogStep("run", program)
		err = reason.New("desktop/copy-failed", program, continueAs(program, t.OpenedInvite).Error())
	}
	if err != nil {
		g.NoteFailedUpdate(err)
		return nil, false
	}
	return g.TakeOver(), true
}

// loginEntry returns the login entry that started this process, if there is one. The process then also learns of the
// desktop, which may start later.
func loginEntry(t *cli.Terminal, ctx context.Context) (desktop.Service, bool) {
	s, found := t.Session().ServiceOfProcess(ctx, os.Getpid())
	if found {
		t.Program.Desktop.AtLogin = true
		go t.Session().AwaitDesktop(ctx)
	}
	return s, found && !t.CanPrompt()
}

// waitsForUser reports whether an entry's folders need [upAtLogin]. A single folder without a passphrase fails instead,
// so that the system restarts it.
func waitsForUser(s desktop.Service) bool {
	return s.Dir == desktop.AllFolders || keys.WantsPassphrase(s.Dir)
}

// upAtLogin runs the folders of a login entry. Nobody sees its output, so it turns to the user through the desktop.
func upAtLogin(t *cli.Terminal, ctx context.Context, s desktop.Service, f networkFlags) error {
	g := newGroup(t, ctx, f)
	if s.Dir == desktop.AllFolders {
		g = newGroupForAll(t, ctx, f)
	}
	waiting := g.StartAtLogin(s, func(dir, address string) { fmt.Fprintf(t.Out, "ready %s\n%s\n", dir, address) })
	err := g.AwaitUser(waiting, t.DesktopLanguageTag(), func(address string) {
		fmt.Fprintln(t.Err, t.Tr("Choose a co-op in your browser:"))
		fmt.Fprintln(t.Err, address)
	})
	return cmp.Or(err, g.Wait())
}
