package computer

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"coop/cmd/internal/hosting"
)

func TestHostKeepsTheSettingsThatAreNotNamed(t *testing.T) {
	saved := hosting.Settings{Name: "old.test", Port: 5000, App: "/app", Router: true, Storefront: "shop.old.test",
		Email: "it@old.test", Certificate: "/own.pem"}
	for flags, change := range map[string]func(*hosting.Settings){
		"":                               func(*hosting.Settings) {},
		"--app=false --router=false":     func(s *hosting.Settings) { s.App, s.Router = "", false },
		"--storefront=false --email=":    func(s *hosting.Settings) { s.Storefront, s.Email = "", "" },
		"--storefront-name=buy.new.test": func(s *hosting.Settings) { s.Storefront = "buy.new.test" },
		"--acme=https://ca.test":         func(s *hosting.Settings) { s.ACME, s.Certificate = "https://ca.test", "" },
	} {
		var f hostFlags
		set := pflag.NewFlagSet("host", pflag.ContinueOnError)
		f.add(set)
		if err := set.Parse(strings.Fields(flags)); err != nil {
			t.Fatal(err)
		}
		want := saved
		want.Name, want.Storefront = "new.test", "shop.new.test"
		change(&want)
		f.keep(saved, set)
		if err := f.resolve("new.test"); err != nil || f.Settings != want {
			t.Errorf("%s: got %+v, %v, want %+v", flags, f.Settings, err, want)
		}
	}
}
