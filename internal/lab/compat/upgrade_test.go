package compat

import (
	"strconv"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
)

// workingRules is the oldest version of the rules under which a co-op does new work.
const workingRules = 7

// The commits of releases whose fixtures a test needs.
const (
	release07 = "1453f42"
	release08 = "97b918f"
)

// mustUpgrade reports whether the co-op of a data folder has rules before [workingRules].
func (l *lab) mustUpgrade(home string) bool {
	rules, err := strconv.Atoi(l.field("rules", home, "status"))
	return err == nil && rules < workingRules // a folder without a co-op has none
}

// resumeCopies starts the nodes of a fixture's data folders, and allows them to sign.
func (l *lab) resumeCopies(homes ...string) {
	for _, home := range homes {
		l.do(home, "device", "trust", "--yes")
		l.up(home)
		l.do(home, "clock", "ok")
	}
	l.settle()
}

// resumeWillow starts the nodes of all voters in the first co-op of a fixture.
func resumeWillow(l *lab) *willow {
	l.resumeCopies("ana", "bo", "cleo", "dee3")
	return &willow{story: &story{lab: l}}
}

// wantPaymentRefused checks that a payment is refused with a message that says how to upgrade.
func (l *lab) wantPaymentRefused(home string) {
	l.t.Helper()
	c := l.try(home, "pay", "treasury", "1", "--json")
	failure := c.Stderr
	if c.Status != 5 || lookup(failure, "error.code") != "rules/upgrade-first" ||
		!strings.Contains(lookup(failure, "error.text"), "upgrade") ||
		!strings.Contains(lookup(failure, "error.hint"), "--effect "+upgradeEffect) {
		l.t.Errorf("%s: exit status %d\n%s", c, c.Status, c.Stderr)
	}
}

// wantToldWhatStops checks that the status and the pages of a running node say that new work waits for the upgrade.
func (l *lab) wantToldWhatStops(home string) {
	l.t.Helper()
	const task = "must upgrade its rules before it can take on new work"
	status := l.do(home, "status", "--json")
	if !strings.Contains(status, `"kind":"upgrade"`) || !strings.Contains(status, task) {
		l.t.Errorf("no task asks for the upgrade: %s", status)
	}
	browser, origin := l.browser(home)
	for path, want := range map[string]string{"/": task, "/money": "New payments, orders and other work must wait"} {
		if _, page := l.get(browser, origin+path); !strings.Contains(page, want) {
			l.t.Errorf("the page %s does not say %q", path, want)
		}
	}
}

var upgradeEffect = "rules:" + strconv.Itoa(member.Rules)

// proposeUpgrade opens the vote, once the node knows that the tellers have updated.
func (l *lab) proposeUpgrade(home string) (id string) {
	l.await("the upgrade can be proposed", func() bool {
		id = l.field("id", home, "proposal", "open", "--title", "Upgrade", "--effect", upgradeEffect)
		return id != ""
	})
	l.settle()
	return id
}

// payCleo checks that a payment is confirmed, and accepted by the rule that Cleo set in the story.
func (s *willow) payCleo() {
	payment := s.do("bo", "pay", "Cleo", "4", "--unit", "hour", "--note", "after the update", "--quiet")
	s.settle()
	if got := s.do("dee3", "ledger", "payments", "--status", "accepted"); !strings.Contains(got, payment) {
		s.t.Errorf("the payment was not accepted automatically:\n%s", got)
	}
}

// TestStoredCoopsWorkAfterUpgrade starts the nodes of each fixture, and posts, decides and pays. On rules 1 to 6, every
// co-op in it refuses a payment, and the members vote to upgrade first.
func TestStoredCoopsWorkAfterUpgrade(t *testing.T) {
	tier.Long(t)
	forEachFixture(t, func(t *testing.T, l *lab, _ manifest) {
		for _, home := range l.oneHomeOfEachCoop() {
			if l.mustUpgrade(home) {
				l.do(home, "device", "trust", "--yes")
				l.wantPaymentRefused(home)
			}
		}
		s := resumeWillow(l)
		if s.mustUpgrade("bo") {
			s.wantPaymentRefused("bo")
			s.wantToldWhatStops("bo")
			s.vote(s.proposeUpgrade("bo"), "yes", "passed")
			s.want(strconv.Itoa(member.Rules), "rules", "cleo", "status")
		}
		s.list("bo", "--offer", "--title", "Plums")
		s.pass("More credit", "credit-limit:Bo,60 hour")
		s.payCleo()
	})
}

// TestCoopWithAbsenteesUpgrades has two of four members on rules 2 mark the others inactive, and then upgrade.
func TestCoopWithAbsenteesUpgrades(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l, _ := openFixture(t, release08)
	l.resumeCopies("eva", "max")
	s := &pair{story: &story{lab: l}}
	s.wantPaymentRefused("max")
	absent := s.decide("Tom and Zoe are away", "rest:Tom", "rest:Zoe")
	s.downAll()
	s.restartLater(-longAgo, "eva", "max")
	s.await("Tom and Zoe are inactive", func() bool { return s.passed(absent) })

	s.approve(s.proposeUpgrade("max"))
	s.want(strconv.Itoa(member.Rules), "rules", "eva", "status")
	s.max("pay", "treasury", "1")
	s.want("31.76", "balances.0.balance", "eva", "ledger", "show", "Max")
}

// TestFailedUpgradeCanBeProposedAgain has members reject the upgrade from rules 6, and adopt it in a second vote.
func TestFailedUpgradeCanBeProposedAgain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l, _ := openFixture(t, release07)
	s := resumeWillow(l)
	s.vote(s.proposeUpgrade("ana"), "no", "rejected")
	s.wantPaymentRefused("bo")
	s.wantToldWhatStops("bo")

	s.vote(s.proposeUpgrade("ana"), "yes", "passed")
	s.payCleo()
}
