package computer

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/cmd/internal/apphost"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web"
)

// addPhoneCommands adds the commands with which a co-op offers the phone app.
func addPhoneCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "phone", Short: "Offer the phone app to your members"}
	c.AddCommand(phoneAddressCmd(t), phoneServeCmd(t))
	root.AddCommand(c)
}

func phoneAddressCmd(t *cli.Terminal) *cobra.Command {
	var remove bool
	c := &cobra.Command{
		Use: "address [URL | --remove]", Short: "Show or propose the address of the phone app",
		Args: cli.Args(cobra.MaximumNArgs(1)),
		Long: `Shows the HTTPS address at which your co-op hosts the phone app. Posters and device codes
lead there. With a URL, it starts a vote on a new address.

Whoever controls that address could ship an update that takes members' keys. Phones keep
their data under the address from which they installed the app, so choose it once.`,
		Example: "coop phone address https://app.example.org",
		RunE: func(c *cobra.Command, a []string) error {
			address := strings.TrimSpace(strings.Join(a, ""))
			if (remove && len(a) > 0) || (len(a) > 0 && address == "") {
				return cli.UsageError("give either an address or --remove")
			}
			current, err := appAddress(t, c.Context())
			switch {
			case err != nil:
				return err
			case remove || address != "":
				cmd := decide.OpenProposal{
					Title:   t.Tr("Address of the phone app"),
					Effects: []string{"bylaw:" + member.AppAddress + "=" + address},
				}
				return t.Sign(c.Context(), cmd, "proposal opened", shared.VoteHint)
			}
			return t.PrintResult(current, func() {
				if current.Value == "" {
					t.Note("  no address is set. To propose one: coop phone address URL")
					return
				}
				fmt.Fprintln(t.Out, current.Value)
			})
		},
	}
	c.Flags().BoolVar(&remove, "remove", false, "propose that invitations no longer lead to the app")
	return c
}

// appAddress returns the bylaw with the app's address.
func appAddress(t *cli.Terminal, ctx context.Context) (decideapi.Clause, error) {
	all, err := cli.CallRoute(t, ctx, decideapi.BylawsRoute, api.Nothing{})
	if err != nil {
		return decideapi.Clause{}, err
	}
	i := slices.IndexFunc(all.Clauses, func(c decideapi.Clause) bool { return c.Name == member.AppAddress })
	if i < 0 {
		return decideapi.Clause{}, reason.New(member.NeedsUpgrade, member.PhoneApp.Since())
	}
	return all.Clauses[i], nil
}

// phoneServeFlags are the flags of "coop phone serve".
type phoneServeFlags struct {
	host, files, certificates string
	port, setupPort           uint16
}

func phoneServeCmd(t *cli.Terminal) *cobra.Command {
	var f phoneServeFlags
	c := &cobra.Command{
		Use: "serve", Short: "Serve the phone app on a network without internet", Args: cli.Args(cobra.NoArgs),
		Long: `Serves the phone app's files over HTTPS on your local network until you press Ctrl-C. Run
it beside "coop up". Phones need it only to install or update the app.

Each phone must first install a certificate authority that is valid only for this
computer's address. A second address serves a page that explains how. Give this computer
a fixed address, because phones keep their data under it.

Whoever controls this computer could ship an update that takes members' keys.`,
		Example: "coop phone serve --host 192.168.1.10",
		RunE:    func(c *cobra.Command, _ []string) error { return servePhoneApp(t, c.Context(), f) },
	}
	fs := c.Flags()
	fs.StringVar(&f.host, "host", "", "this computer's address or name on the local network (default: detected)")
	fs.Uint16Var(&f.port, "port", 8443, "the port of the app")
	fs.Uint16Var(&f.setupPort, "setup-port", 8480, "the port of the set-up page")
	fs.StringVar(&f.files, "files", "", "the folder with the app (default: the one installed with this program)")
	fs.StringVar(&f.certificates, "certificates", "",
		"the file that keeps the certificates (default: in your configuration folder)")
	return c
}

// withDefaults checks the flags and fills in those that were not given.
func (f phoneServeFlags) withDefaults() (_ phoneServeFlags, err error) {
	if f.host, err = apphost.ChooseHost(f.host); err != nil {
		return f, err
	}
	if f.files == "" {
		program, err := os.Executable()
		if err != nil {
			return f, err
		}
		f.files = apphost.FindFiles(program)
	}
	if f.certificates == "" {
		var config string
		config, err = os.UserConfigDir()
		f.certificates = filepath.Join(config, "coop-phone", strings.ReplaceAll(f.host, ":", "-")+".pem")
	}
	return f, cmp.Or(err, apphost.CheckFiles(f.files))
}

// phoneAppServed is the JSON output of "coop phone serve".
type phoneAppServed struct {
	Ready        bool   `json:"ready"`
	App          string `json:"app"`          // the app's address
	Setup        string `json:"setup"`        // the address of the set-up page
	Fingerprint  string `json:"fingerprint"`  // SHA-256 of the authority's certificate
	Certificates string `json:"certificates"` // the file that keeps them
}

func servePhoneApp(t *cli.Terminal, ctx context.Context, f phoneServeFlags) (err error) {
	if f, err = f.withDefaults(); err != nil {
		return err
	}
	s, err := apphost.Listen(f.host, f.port, f.setupPort)
	if err != nil {
		return err
	}
	defer s.Close()
	certificates, err := apphost.LoadCertificates(f.certificates, f.host, time.Now())
	if err != nil {
		return err
	}
	setup := web.PhoneSetup{
		AppURL: s.AppURL, SetupURL: s.SetupURL, Host: f.host,
		Authority: certificates.Authority.Raw, AuthorityName: certificates.Authority.Subject.CommonName,
	}
	out := phoneAppServed{true, s.AppURL, s.SetupURL, setup.Fingerprint(), f.certificates}
	err = t.PrintResult(out, func() {
		t.Note("  on each phone, first open %s", out.Setup)
		t.Note("  the certificate's SHA-256 fingerprint is %s", out.Fingerprint)
		t.Note("  to make posters lead here: coop phone address %s", out.App)
		t.Note("! whoever controls this computer could ship an update that takes members' keys")
		fmt.Fprintf(t.Out, "ready %s\n", out.App) // scripts wait for this word, so it is never translated
	})
	if err != nil {
		return err
	}
	return s.Serve(ctx, f.files, certificates, setup.Handler(slog.New(slog.NewTextHandler(t.Err, nil))))
}
