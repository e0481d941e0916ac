package computer

import (
	"cmp"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/apphost"
	"coop/cmd/internal/hosting"
	"coop/crdt/rules/member"
)

// hostFlags holds the flags of "coop host".
type hostFlags struct {
	hosting.Settings
	port                             uint16
	user                             string
	app, noService, setUpOnly, again bool
	storefront                       bool

	kept      []string // the flags that were not given, and whose earlier value stays
	keptFiles bool     // whether the folder of the app is that of the earlier set-up
}

func (f *hostFlags) add(fs *pflag.FlagSet) {
	fs.BoolVar(&f.app, "app", false, "also serve the phone app (this computer could then take phones' keys)")
	fs.StringVar(&f.App, "files", "", "the folder with the app (default: the one installed with this program)")
	fs.BoolVar(&f.storefront, "storefront", false, "also serve the public storefront")
	fs.StringVar(&f.Storefront, "storefront-name", "", "the storefront's domain name (default: shop.NAME)")
	fs.BoolVar(&f.Router, "router", false, "ask your router to forward the ports, by UPnP or NAT-PMP")
	fs.Uint16Var(&f.port, "port", hosting.DefaultPort, "the TCP and UDP port for members' devices, besides 443")
	fs.StringVar(&f.Email, "email", "", "a contact address for the certificate authority")
	fs.StringVar(&f.ACME, "acme", "", "the ACME directory URL of another certificate authority")
	fs.StringVar(&f.Certificate, "certificate", "", "a PEM file with your own certificate and its key")
	fs.StringVar(&f.user, "user", hosting.ServiceUser, "the system user of the service; created if missing")
	fs.BoolVar(&f.again, "new-invitation", false, "ask for an invitation again, because the first no longer works")
	fs.BoolVar(&f.noService, "no-service", false, "run in the foreground instead of installing a service")
	fs.BoolVar(&f.setUpOnly, "no-start", false, "only set up the data folder, which \"coop up --archive\" then runs")
}

// keep takes the settings that the flags do not name from an earlier set-up.
func (f *hostFlags) keep(saved hosting.Settings, flags *pflag.FlagSet) {
	keeps := func(flag string, isSet bool) bool {
		if isSet = isSet && !flags.Changed(flag); isSet {
			f.kept = append(f.kept, "--"+flag)
		}
		return isSet
	}
	if f.app = keeps("app", saved.App != "") || f.app; f.app && !flags.Changed("app") && f.App == "" {
		f.App, f.keptFiles = saved.App, true
	}
	f.storefront = keeps("storefront", saved.Storefront != "") || f.storefront
	if keeps("storefront-name", f.storefront && saved.Storefront != "" && saved.Storefront != "shop."+saved.Domain()) {
		f.Storefront = saved.Storefront
	}
	f.Router = keeps("router", saved.Router) || f.Router
	if keeps("port", saved.Port != 0 && saved.Port != hosting.DefaultPort) {
		f.port = uint16(saved.Port)
	}
	if keeps("email", saved.Email != "") {
		f.Email = saved.Email
	}
	if keeps("acme", saved.ACME != "" && f.Certificate == "") {
		f.ACME = saved.ACME
	}
	if keeps("certificate", saved.Certificate != "" && f.ACME == "") {
		f.Certificate = saved.Certificate
	}
}

// resolve checks the flags, and completes the settings.
func (f *hostFlags) resolve(name string) (err error) {
	if f.Name, err = member.TidyHostName(name); err != nil {
		return err
	}
	if f.Port = int(f.port); f.Port == 0 {
		return cli.UsageError("--port must be between 1 and 65535")
	}
	if f.App != "" && !f.app {
		return cli.UsageError("--files needs --app")
	}
	if f.storefront || f.Storefront != "" {
		if f.Storefront, err = member.TidyHostName(cmp.Or(f.Storefront, "shop."+f.Domain())); err != nil {
			return err
		}
	}
	if f.app && !f.keptFiles {
		program, err := os.Executable()
		f.App = cmp.Or(f.App, apphost.FindFiles(program))
		if err := cmp.Or(err, apphost.CheckFiles(f.App)); err != nil {
			return err
		}
	}
	for _, path := range []*string{&f.App, &f.Certificate} {
		if *path != "" && err == nil {
			*path, err = filepath.Abs(*path)
		}
	}
	return cmp.Or(err, f.Check())
}
