package main_test

import (
	"errors"
	"os/exec"
	"testing"

	"coop/cmd/internal/release"
	"coop/internal/tier"
	"coop/node/nodetest/internet"
)

// TestRelease08IsMetFromHome has a computer with release 0.8 join by email, and return at another address.
func TestRelease08IsMetFromHome(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	const release08 = "97b918f"
	program, err := release.Program(release08)
	if errors.Is(err, release.ErrNoHistory) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	l := newHomeLab(t, "--rules", "7") // the newest that 0.8 knows
	ana := l.ana
	ana.run("up", "--from-home")
	old := l.computerAt(l.Router(internet.Tracking))
	oldCoop := func(args ...string) *exec.Cmd {
		return old.Command(program, append([]string{"--home", old.home}, args...)...)
	}
	join := oldCoop(l.withDHT("join", ana.run("invite"), "--as", "Olga", "--from-home", "--wait", "3m")...)
	if out, err := join.CombinedOutput(); err != nil {
		t.Fatalf("release 0.8 cannot join: %v\n%s", err, out)
	}
	oldHome := l.goHome(old, internet.Tracking)
	old.start(oldCoop("up", "--no-browser"))
	ana.awaitPeer("Olga", oldHome.IP+"/")
}
