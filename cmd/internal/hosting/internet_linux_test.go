package hosting

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/internet"
	"coop/internal/lab/tier"
)

// TestMain lets the test binary run a server, because only a whole process can be moved to another machine.
func TestMain(m *testing.M) {
	if dir := os.Getenv("COOP_TEST_SERVE"); dir != "" {
		serveUntilEOF(dir)
		return
	}
	m.Run()
}

// serveUntilEOF sets up a server, and prints one line with the outcome.
func serveUntilEOF(dir string) {
	settings, _ := Load(dir)
	s, err := Listen(dir, settings)
	if err != nil {
		panic(err)
	}
	defer s.Close()
	if why := s.CheckRouter(); why != nil {
		err = why
	} else if err = s.CheckName(context.Background()); err == nil {
		_, err = s.Overdue(context.Background(), time.Now())
	}
	fmt.Println(err)
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// serveOn runs a server on a machine, and checks how its set-up ends.
func serveOn(t *testing.T, m *internet.Machine, dir string, s Settings, want string) (stop func()) {
	t.Helper()
	s.ACME, s.Port = internet.ACME, DefaultPort
	if err := s.Save(dir); err != nil {
		t.Fatal(err)
	}
	program, _ := os.Executable()
	c := m.Command(program)
	c.Env = append(c.Env, "COOP_TEST_SERVE="+dir)
	in, _ := c.StdinPipe()
	out, _ := c.StdoutPipe()
	m.Start(c)
	if got, _ := bufio.NewReader(out).ReadString('\n'); !strings.Contains(got, want) {
		t.Fatalf("%s: got %q, want %s", s.Name, got, want)
	}
	return func() {
		in.Close()
		_, _ = io.Copy(io.Discard, out)
	}
}

func TestRentedMachineGetsAndKeepsCertificate(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	in := internet.New(t)
	m, other, dir, s := in.Server(), in.Server(), t.TempDir(), Settings{Name: "coop.test"}
	serveOn(t, m, dir, s, "host/unknown")()
	in.SetName(s.Name, other.IP)
	serveOn(t, m, dir, s, "host/elsewhere")()

	// The provider forwards a floating address, which no interface of the machine has.
	other.Shell(`echo 1 > /proc/sys/net/ipv4/ip_forward; nft 'table ip floating {
		chain in { type nat hook prerouting priority -100; tcp dport 443 dnat to %s; }
		chain out { type nat hook postrouting priority 100; masquerade; }
	}'`, m.IP)
	serveOn(t, m, dir, s, "<nil>")()

	// After a restart, the certificate is there without the authority.
	in.SetName(s.Name, m.IP)
	m.Shell("nft 'table ip t { chain out { type filter hook output priority 0; tcp dport 14000 reject; }; }'")
	serveOn(t, m, dir, s, "<nil>")
	if _, err := Probe(t.Context(), other.Client(), s.Name); err != nil {
		t.Error(err)
	}
	in.SetName("other.test", m.IP)
	_, err := Probe(t.Context(), other.Client(), "other.test")
	wantCode(t, err, "host/untrusted")
	_, err = Probe(t.Context(), other.Client(), "typo.test")
	wantCode(t, err, "host/unknown")
}

func TestRouterForwardsPortsWhileServing(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for name, trait := range map[string]internet.Trait{"UPnP": internet.UPnP, "NAT-PMP": internet.NATPMP} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			in := internet.New(t)
			r := in.Router(trait)
			pi, dir, s := r.Computer(), t.TempDir(), Settings{Name: "coop.test"}
			wantForwarded := func(when string, want int) {
				t.Helper()
				if rules := r.Shell("nft list ruleset"); strings.Count(rules, "dnat ip to") != want {
					t.Errorf("%s, want %d forwarded ports:\n%s", when, want, rules)
				}
			}
			in.SetName(s.Name, r.IP)
			r.Shell("nft insert rule inet filter input tcp dport 443 reject with tcp reset")
			stop := serveOn(t, pi, dir, s, "host/no-certificate")
			wantForwarded("unless the user chooses it", 0)
			stop()

			s.Router = true
			stop = serveOn(t, pi, dir, s, "<nil>")
			if _, err := Probe(t.Context(), in.Server().Client(), s.Name); err != nil {
				t.Error(err)
			}
			serveOn(t, r.Computer(), t.TempDir(), s, "TCP 443, TCP 4747, UDP 4747")() // they are taken
			wantForwarded("while it runs", 3)
			stop()
			wantForwarded("after it has stopped", 0)
		})
	}
}
