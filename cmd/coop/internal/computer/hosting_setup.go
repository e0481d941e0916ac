package computer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/host"
	"coop/cmd/internal/hosting"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/health"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/p2p"
	"coop/ui/api/allapi"
)

const hostHelp = `Run this on a rented server or a Raspberry Pi that the domain NAME leads to. It asks for an
invitation code, gets a certificate, and installs a system service. A member then adds the
node in Settings, and the members vote on it. It stores and relays the co-op's records, and
cannot vote or pay.

The certificate comes from Let's Encrypt, whose subscriber agreement you accept by running
this command. To change a setting, run it again with that flag. The others keep their values.
Turn one off with a value such as --app=false.`

func hostCmd(t *cli.Terminal) *cobra.Command {
	var f hostFlags
	c := &cobra.Command{
		Use: "host NAME", Short: "Make this computer your co-op's always-on node", Long: hostHelp,
		Example: "coop host coop.example.org", Args: cli.Args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			dir := cmp.Or(t.Home, t.Getenv("COOP_HOME"), hosting.ServiceDir)
			if f.noService || f.setUpOnly {
				dir, _ = t.HomeDir() // runHost reports an error
			}
			if saved, err := hosting.Load(dir); err == nil && dir != "" { // damaged settings are replaced
				f.keep(saved, c.Flags())
			}
			if err := f.resolve(a[0]); err != nil {
				return err
			}
			if f.noService || f.setUpOnly {
				return runHost(t, c.Context(), f)
			}
			return installHost(t, c.Context(), dir, f, c.Flags())
		},
	}
	f.add(c.Flags())
	cli.AtMostOne(c, "acme", "certificate")
	cli.AtMostOne(c, "no-service", "no-start", "user")
	return c
}

// installHost repeats the command with --no-start as the service's user, and then installs the service.
func installHost(t *cli.Terminal, ctx context.Context, dir string, f hostFlags, flags *pflag.FlagSet) error {
	program, errProgram := os.Executable()
	dir, errDir := filepath.Abs(dir)
	service := hosting.Service{User: f.user, Program: program, Dir: dir}
	if err := cmp.Or(errProgram, errDir, service.Check()); err != nil {
		return err
	}
	again := []string{"host", f.Name, "--no-start"}
	flags.Visit(func(given *pflag.Flag) {
		if given.Name != "home" && given.Name != "user" {
			again = append(again, "--"+given.Name+"="+given.Value.String())
		}
	})
	setUp, err := service.Command(ctx, again...)
	if err != nil {
		return err
	}
	setUp.Stdin = os.Stdin
	setUp.Stdout = t.Out
	setUp.Stderr = os.Stderr
	err = service.Install(ctx, func() error {
		err := setUp.Run()
		if _, failed := errors.AsType[*exec.ExitError](err); failed { // it has said why
			return reason.New("host/not-installed")
		} else if err != nil {
			return reason.New("host/cannot-run", program, f.user)
		}
		return nil
	})
	if err == nil {
		t.Note("✓ the service is installed. To check it: sudo -u %s coop --home %s doctor", f.user, dir)
	}
	return err
}

// hostSetUp is the JSON output of "coop host".
type hostSetUp struct {
	Name string `json:"name"`
	Home string `json:"home"`
	Code string `json:"code"` // the verification code
}

// runHost sets up the data folder, and runs it unless the flags say not to.
func runHost(t *cli.Terminal, ctx context.Context, f hostFlags) error {
	dir, err := t.HomeDir()
	if err != nil {
		return err
	}
	code, err := joinAsHost(t, ctx, dir, f)
	if err != nil {
		return err
	}
	status, err := cli.CallRoute(t, ctx, allapi.StatusRoute, allapi.StatusRequest{})
	if err != nil {
		return err
	}
	if status.Standing == member.StatusMember.String() || status.Standing == member.StatusResting.String() {
		return reason.New("host/is-member")
	}
	// A restart in the foreground must work without the internet. Damaged settings are replaced.
	if saved, _ := hosting.Load(dir); saved != f.Settings || f.setUpOnly {
		if err := trySettings(t, ctx, dir, f.Settings); err != nil {
			return err
		}
	}
	if f.kept != nil {
		t.Note("  kept from the earlier set-up: %s", strings.Join(f.kept, " "))
	}
	t.Note("  verification code: %s", code)
	if status.Standing != member.StatusArchive.String() {
		t.Note("  On your computer, open Settings, choose Always-on node, and enter %s", f.Name)
	}
	if f.setUpOnly {
		return t.PrintResult(hostSetUp{f.Name, dir, code}, func() {})
	}
	t.PhotosMiB, t.NoBrowser = archivePhotosMiB, true
	return up(t, ctx, networkFlags{}, true)
}

// joinAsHost makes sure that the folder has a join request, and returns its verification code.
func joinAsHost(t *cli.Terminal, ctx context.Context, dir string, f hostFlags) (code string, err error) {
	dataDir, err := t.OpenKeys(ctx, dir)
	if err != nil {
		return "", err
	}
	defer dataDir.Close()
	if dataDir.Empty() || f.again {
		err = readHostInvitation(t, dataDir, f)
	} else {
		renameHost(t, dataDir, f.Domain())
	}
	return view.WordsOf(dataDir.Secrets().JoinRequest), err
}

// renameHost corrects the name in a join request that has not been approved yet. If the invitation has expired, the
// request stays as it is, and a new invitation replaces it.
func renameHost(t *cli.Terminal, dataDir *keys.DataDir, name string) {
	secrets := dataDir.Secrets()
	request, err := member.ParseJoinRequest(secrets.JoinRequest)
	if err != nil || secrets.Kept.Joined || request.DeviceName != view.HostDeviceName || request.Name == name {
		return
	}
	_, _ = host.Fill(dataDir, func(dataDir *keys.DataDir, s *store.Store) (string, error) {
		return "", start.JoinAgain(dataDir, s, start.JoinAs{Code: secrets.Invite, As: name}, t.Now())
	})
}

// readHostInvitation reads an invitation and prepares the join request. It does not show the recovery phrase, because
// the node has nothing to recover.
func readHostInvitation(t *cli.Terminal, dataDir *keys.DataDir, f hostFlags) (err error) {
	t.Note("  this computer needs an invitation from your co-op")
	in := start.JoinAs{As: f.Domain(), Device: view.HostDeviceName}
	if in.Code, err = readInviteCode(t, "-"); err != nil {
		return err
	}
	if invite, err := member.ParseInvite(in.Code); err == nil && (invite.ForDevice() || invite.ForRecovery()) {
		return reason.New("host/is-member")
	}
	_, err = host.Fill(dataDir, func(dataDir *keys.DataDir, s *store.Store) (string, error) {
		if dataDir.Empty() {
			return start.Join(dataDir, in, t.Now())
		}
		return "", start.JoinAgain(dataDir, s, in, t.Now())
	})
	return err
}

// trySettings checks the ports and the name and gets a certificate. If all that works, it saves the settings.
func trySettings(t *cli.Terminal, ctx context.Context, dir string, s hosting.Settings) error {
	if why := p2p.Taken([]string{fmt.Sprint("127.0.0.1:", s.Port)}); why != nil {
		return reason.New("host/listen", fmt.Sprint(s.Port), why)
	}
	server, err := hosting.Listen(dir, s)
	if err != nil {
		return err
	}
	defer server.Close()
	t.Note("  checking that %s leads to this computer", s.Domain())
	if why := server.CheckRouter(); why != nil { // the ports may have been forwarded by hand
		t.Warn(&t.Localize(why).Localized)
	}
	if err := server.CheckName(ctx); err != nil {
		return err
	}
	expires, err := server.Overdue(ctx, t.Now())
	if err != nil {
		return err
	}
	t.Note("✓ %s has a certificate", s.Domain())
	for _, fault := range (health.Report{Expires: expires}).Faults(s.Domain(), t.Now()) {
		t.Warn(&t.Localize(fault).Localized)
	}
	return s.Save(dir)
}
