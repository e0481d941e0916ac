package main_test

import (
	"os/exec"
	"slices"
	"strconv"
	"testing"

	"coop/internal/lab/internet"
	"coop/internal/lab/release"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// TestLastReleaseIsMetFromHome has a computer with the last release join by email, and return at another address.
func TestLastReleaseIsMetFromHome(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	program := releasedProgram(t)
	l := newHomeLab(t, "--rules", strconv.Itoa(release.LastRules))
	ana := l.ana
	ana.run("up", "--from-home")
	old := l.computerAt(l.Router(internet.Tracking))
	oldCoop := func(args ...string) *exec.Cmd {
		return old.Command(program, append([]string{"--home", old.home}, args...)...)
	}
	join := oldCoop(l.withDHT("join", ana.run("invite", "--guest"), "--as", "Olga", "--from-home", "--wait", "3m")...)
	if out, err := join.CombinedOutput(); err != nil {
		t.Fatalf("the release cannot join: %v\n%s", err, out)
	}
	oldHome := l.goHome(old, internet.Tracking)
	old.start(oldCoop("up", "--no-browser"))
	ana.awaitPeer("Olga", oldHome.IP+"/")
}

// TestLastReleaseSyncsWithMembersAtHome has a computer with the last release in the hall, and Bo at home.
func TestLastReleaseSyncsWithMembersAtHome(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	program := releasedProgram(t)
	l := newHomeLab(t, "--rules", strconv.Itoa(release.LastRules))
	ana, bo, old := l.ana, l.joinInHall("Bo"), l.computerAt(l.hall)
	ana.run("up", "--from-home")
	atOld := old.Capture()
	oldCoop := func(args ...string) *exec.Cmd {
		return old.Command(program, append([]string{"--home", old.home}, args...)...)
	}
	if out, err := oldCoop("join", ana.run("invite", "--guest"), "--as", "Olga", "--wait", "3m").CombinedOutput(); err != nil {
		t.Fatalf("the release cannot join: %v\n%s", err, out)
	}
	old.start(oldCoop("up", "--no-browser"))
	boHome := l.goHome(bo)
	bo.run("up", "--from-home")
	ana.awaitPeer("Bo", boHome.IP+"/")
	bo.run("listing", "add", "--offer", "--title", "Bread")
	if out, err := oldCoop("listing", "add", "--offer", "--title", "Eggs").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ana.run("pay", "Olga", "1")
	awaitAgreement(ana, bo, old)
	bo.awaitOutput("Eggs", "listing", "list")
	wantNoOutsider(t, atOld)
	status, err := api.Call(t.Context(), api.Dial(keys.Socket(old.home)), allapi.StatusRoute, allapi.StatusRequest{})
	if err != nil || slices.ContainsFunc(status.Events, func(e api.Event) bool { return e.Trouble }) {
		t.Errorf("the release reports %+v, %v", status.Events, err)
	}
}
