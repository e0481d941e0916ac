package compat

import (
	"strconv"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
)

// TestCoopAdoptsNewRulesBesideLastRelease has everyone but Bo update. The co-op goes on admitting, voting and paying
// with him, and then adopts the latest rules. Bo and a guest keep their access.
func TestCoopAdoptsNewRulesBesideLastRelease(t *testing.T) {
	tier.Long(t)
	tier.Versions(t)
	t.Parallel()
	last := released(t, lastRelease(t))
	l := newLab(t, only(last))
	l.do("ana", "create", "--name", "Wheels", "--as", "Ana", "--template", "worker", "--unit", "euro")
	latest := strconv.Itoa(member.Rules)
	if l.field("rules", "ana", "status") == latest {
		t.Skip("the last release has the latest rules")
	}
	l.program = func(home string) program {
		if home == "bo" {
			return last
		}
		return current
	}
	l.up("ana")
	l.join("gus", l.do("ana", "invite", "--guest", "--quiet"), "Gus")
	l.approve("bo", "Bo")
	l.approve("cy", "Cy", "bo")
	l.payAndAccept("bo", "cy", "Cy")
	l.payAndAccept("cy", "bo", "Bo")
	l.wantStandings("ana")
	l.overwriteAndPutBack()

	upgrade := l.propose("ana", "Upgrade", "rules:"+latest)
	l.settle()
	l.do("ana", "vote", upgrade, "yes")
	l.do("cy", "vote", upgrade, "yes")
	l.await("the guest has the new rules", func() bool { return l.field("rules", "gus", "status") == latest })
	l.await("Bo is told to update", func() bool {
		return strings.Contains(l.try("bo", "pay", "Cy", "1", "--dry-run", "--json").Stderr, "rules/newer")
	})
	l.do("bo", "ledger")
	l.down("bo")
	l.payAndAccept("ana", "gus", "Gus")

	l.program = only(current)
	l.up("bo")
	l.payAndAccept("bo", "cy", "Cy")
	l.wantStandings("bo")
	l.want("-1.00", "balances.0.balance", "gus", "ledger", "show", "Bo")
}

// wantStandings checks that a data folder has the three members and the guest.
func (l *lab) wantStandings(home string) {
	l.t.Helper()
	for name, standing := range map[string]string{"Ana": "member", "Bo": "member", "Cy": "member", "Gus": "associate"} {
		l.want(standing, "standing", home, "member", "show", name)
	}
}

// overwriteAndPutBack has Bo's program overwrite an edit that it has not seen. Ana's tells her, and both go on agreeing
// after she has put it back.
func (l *lab) overwriteAndPutBack() {
	l.t.Helper()
	role := l.propose("ana", "Treasurer", "office:Bo,treasurer")
	l.settle()
	l.do("ana", "vote", role, "yes")
	l.do("cy", "vote", role, "yes")
	l.do("ana", "tax", "set", "19", "--from", "2020-01-01")
	l.settle()
	l.down("bo")
	l.do("ana", "tax", "set", "20")
	l.settle()
	l.do("bo", "tax", "set", "--name", "MwSt")
	l.up("bo")
	l.settle()
	l.do("ana", "edits", "apply", l.field("edits.0.id", "ana", "edits", "list"))
	l.settle()
	if setup := l.do("bo", "billing", "setup", "--json"); !strings.Contains(setup, `"20"`) || !strings.Contains(setup, "MwSt") {
		l.t.Errorf("Bo lacks one of the changes: %s", setup)
	}
}

// approve has a newcomer ask to join and Ana approve, and the other voters vote yes.
func (l *lab) approve(home, name string, voters ...string) {
	l.t.Helper()
	code := l.do("ana", "invite", "--quiet")
	l.try(home, append([]string{"join", code, "--as", name, "--wait", "0s"}, loopback...)...)
	l.up(home)
	l.await(name+" is approved", func() bool { return l.try("ana", "member", "approve", name).Status == 0 })
	for _, voter := range voters {
		admission := l.field("proposals.0.id", "ana", "proposal", "list", "--status", "open")
		l.await(voter+" votes", func() bool { return l.try(voter, "vote", admission, "yes").Status == 0 })
	}
	l.settle()
}

// payAndAccept pays 1.00 between two running nodes.
func (l *lab) payAndAccept(payer, payee, name string) {
	l.t.Helper()
	l.settle()
	payment := l.do(payer, "pay", name, "1", "--quiet")
	l.settle()
	l.do(payee, "accept", payment)
	l.settle()
}
