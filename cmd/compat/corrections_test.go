package compat

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// A correction is a step of a frozen story that now ends differently, because the release's result was wrong.
type correction struct {
	release string
	command string     // a command that is refused, or else
	wait    string     // a wait for a period that began by a doubted clock
	code    string     // the reason code of the refusal or the doubt
	instead func(*lab) // does what a user must do now, so that the story can go on
	needed  bool       // whether the story has run into it
}

// corrections lists the only differences that a frozen story may meet, besides that of [endVoterWait].
// docs/reference/releases.md explains each.
var corrections = []*correction{
	{release: "056cc02", command: "period close 1 --early", code: "period/not-begun", instead: closeCurrentPeriod},
	{release: "89b9a16", wait: "the delivery is overdue", code: "clock/set-back"},
	{release: "89b9a16", wait: "the time to object is over", code: "clock/set-back"},
}

// closeCurrentPeriod moves the first period from 2199 to the story's own time, and closes it with a witness.
func closeCurrentPeriod(l *lab) {
	month := time.Now().UTC().AddDate(0, 0, -backdatedDays).Format("2006-01")
	proposal := l.do("eva", "period", "start", month, "--months", "12", "--quiet")
	for _, command := range [][]string{{"vote", proposal, "yes"}, {"period", "close", "1", "--early"}} {
		for _, home := range []string{"eva", "max"} {
			l.settle()
			l.do(home, command...)
		}
	}
}

// applyCorrection reports whether a failed call is one of the [corrections], and if so takes the other steps.
func applyCorrection(l *lab, failed call) bool {
	for _, c := range corrections {
		if c.release != *frozenRelease || c.needed || c.command == "" ||
			!strings.HasPrefix(strings.Join(failed.Args, " "), c.command) {
			continue
		}
		args := slices.DeleteFunc(slices.Clone(failed.Args), func(arg string) bool { return arg == "--quiet" })
		if lookup(l.try(failed.Home, append(args, "--json")...).Stderr, "error.code") == c.code {
			c.needed = true
			c.instead(l)
			return true
		}
	}
	return false
}

// correctWait lets time pass where a story shortened a period by setting the teller's clock back.
func correctWait(l *lab, what string, done func() bool) {
	endVoterWait(l, what, done)
	for _, c := range corrections {
		if c.release == *frozenRelease && c.wait == what {
			l.settle()
			c.needed = !done()
			l.passDeadline("eva", what, done)
		}
	}
}

// voterWaitField names the corrected result that [endVoterWait] allows for.
const voterWaitField = "voter_wait"

// endVoterWait applies to the stories of all releases. Their sole tellers start long after a deadline while a voter is
// away, and were wrong to close without her. Now they wait for a week, unless a command reads a sync file.
func endVoterWait(l *lab, what string, _ func() bool) {
	homes, waits := map[string]struct{ teller, other string }{
		"the teller closes the proposal": {"ana", "bo"},
		"the deadlines pass":             {"eva", "max"},
	}[what]
	if !waits {
		return
	}
	file := filepath.Join(l.t.TempDir(), "votes")
	l.do(homes.other, "bundle", "write", file)
	l.do(homes.teller, "bundle", "read", file)
}

func checkCorrectionsWereNeeded(t *testing.T) {
	for _, c := range corrections {
		if c.release == *frozenRelease && !c.needed {
			t.Errorf("%q did not need its correction (%s)", c.command+c.wait, c.code)
		}
	}
}

func TestCorrectionsAreDocumented(t *testing.T) {
	list := ""
	for section := range strings.SplitSeq(string(readFile(t, "../../docs/reference/releases.md")), "\n#") {
		if strings.HasPrefix(section, "## Corrected results in ") {
			list += section
		}
	}
	for _, c := range append(corrections, &correction{code: voterWaitField}) {
		if !strings.Contains(list, "`"+c.code+"`") {
			t.Errorf("the list of corrected results lacks %s", c.code)
		}
	}
}
