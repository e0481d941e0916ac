package main_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/target"
	"coop/internal/lab/tier"
)

func TestTerminalAsksAboutTables(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := newBankHome(t)
	for command, file := range map[string]string{
		"year opening --day 2020-12-31": "Name;Balance;Settled\nAna;1.00;77.00\n",
		"bank import":                   "Date;Amount;Settled\n2020-01-10;1.00;77.00\n",
		"move-in komunitin":             "code;balance\nA;77.000\nB;1\n",
		"listing import --unit euro":    "Name;Price 2024;Price 2025\nTea;1.00;77.00\n",
	} {
		c, typed, seen := startOnTerminal(t, h.args(append(strings.Fields(command), h.file(file), "--dry-run")...)...)
		waitForScreen(t, seen, func(s string) bool { return strings.Contains(s, "number of your choice") })
		fmt.Fprintln(typed, "2")
		waitForScreen(t, seen, func(s string) bool {
			_, after, _ := strings.Cut(s, "number of your choice")
			return strings.Contains(after, "77")
		})
		if err := c.Wait(); err != nil {
			t.Errorf("%s: %v", command, err)
		}
	}
}

// largeOpening returns a co-op with many members, and the arguments that give each 10 euro and two shares of 50.
func largeOpening(tb testing.TB, members int) (bankHome, []string) {
	h := newBankHome(tb)
	register, sheet := "code,name,balance\n", fmt.Sprintf("Name,Balance,Shares\nCurrent,%d,\n", 110*members+7)
	for i := range members {
		register += fmt.Sprintf("%d,José Núñez %[1]d,0\n", i)
		sheet += fmt.Sprintf("José Núñez %d,10.00,2\n", i)
	}
	h.run("proposal", "open", "--title", "Shares", "--effect", "capital:basic,50 euro")
	h.run("move-in", "komunitin", h.file(register), "--without-device")
	for id := range strings.FieldsSeq(h.run("proposal", "list", "--status", "open", "--quiet")) {
		h.run("vote", id, "yes")
	}
	return h, []string{"year", "opening", h.file(sheet), "--day", "2020-12-31", "--quiet"}
}

func TestLongOpeningSheetIsDividedAmongProposals(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h, args := largeOpening(t, 1000)
	ids := strings.Fields(h.run(args...))
	if len(ids) != 3 {
		t.Fatalf("the proposals are %q, want three", ids)
	}
	for _, id := range slices.Backward(ids) {
		if shown := strings.Fields(h.run("proposal", "show", id)); !slices.Contains(shown, "7.00") {
			t.Errorf("proposal %s does not show what the whole sheet leaves for the treasury", id)
		}
		h.run("vote", id, "yes")
	}
	var report struct{ Assets, Liabilities, Equity struct{ Amount string } }
	err := json.Unmarshal([]byte(h.run("report", "--year", "2021", "--json")), &report)
	if got := fmt.Sprint(report); err != nil || got != "{{110007.00} {10000.00} {100007.00}}" {
		t.Errorf("the report has %s, %v", got, err)
	}
}

// BenchmarkTargetOpeningSheet measures the command that proposes the balances and shares of 1,000 members, and runs the
// node itself.
func BenchmarkTargetOpeningSheet(b *testing.B) {
	h, args := largeOpening(b, 1000)
	c := exec.Command("coop", h.args(args...)...)
	c.Env = append(os.Environ(), "GOGC=100")
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // or the command inherits this process's peak
	start := time.Now()
	if out, err := c.CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	took, mb := time.Since(start), float64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)*1024/1e6
	target.AtMost(b, took.Seconds(), "s", 1)
	target.AtMost(b, mb, "peak-MB", 200)
}
