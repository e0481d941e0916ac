package member_test

import (
	"net"
	"net/url"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func TestHostNameIsNormalizedOrRefused(t *testing.T) {
	w := found(t, "Ana")
	w.Rules = 2
	refuse(t, w.CheckClause(member.HostName, 0, "coop.test"), "clause/unknown", member.HostName)
	w.Rules = member.Rules
	w.must(w.CheckClause(member.HostName, 0, ""))
	for typed, want := range map[string]string{
		" HTTPS://Coop.Test:443/ ": "coop.test", "coop.test.": "coop.test", "localhost:8443": "localhost:8443",
	} {
		if got, err := member.TidyHostName(typed); got != want || err != nil {
			t.Errorf("%q: got %q, %v", typed, got, err)
		}
	}
	for _, name := range []string{"coop", "192.0.2.1", "coop.test/x", "a@coop.test", "cöop.test", "coop.test:65536"} {
		refuse(t, w.CheckClause(member.HostName, 0, name), "host/name", name)
	}
	if err := w.CheckClause(member.HostName, 0, text(44)+".test"); !reason.Is(err, "host/name-long") {
		t.Errorf("a long name: %v", err)
	}
}

// FuzzTidyHostName checks that an accepted name is all of a URL's authority, and no IP address.
func FuzzTidyHostName(f *testing.F) {
	f.Add("https://coop.test:8443/")
	f.Fuzz(func(t *testing.T, typed string) {
		name, err := member.TidyHostName(typed)
		if err != nil {
			return
		}
		if u, err := url.Parse("wss://" + name + "/pipe"); err != nil || u.Host != name || net.ParseIP(u.Hostname()) != nil {
			t.Errorf("%q became %q", typed, name)
		}
	})
}

func TestGuestMayBeTellerOnlyAsArchive(t *testing.T) {
	w := found(t, "Ana")
	w.join("Pi")
	pi := []record.Key{deviceOf("Pi").Public()}
	w.Rules = member.Rules
	refuse(t, w.CheckTellers(pi), "member/associate", w.id("Pi"))
	w.must(w.MakeArchive(w.id("Pi")))
	w.must(w.CheckTellers(pi))
	w.Rules = 2
	refuse(t, w.CheckTellers(pi), "member/associate", w.id("Pi"))
}
