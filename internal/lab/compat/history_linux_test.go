package compat

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/resident"
	"coop/internal/lab/target"
)

// earlierRules is a version of the rules that co-ops still work under.
const earlierRules = 8

var historyDir = flag.String("history", "", "keep the data folders of BenchmarkTargetHistory here, and use them again")

// BenchmarkTargetHistory measures what members feel in a co-op that is five years old, under the latest rules and
// under [earlierRules].
func BenchmarkTargetHistory(b *testing.B) {
	kept := cmp.Or(*historyDir, b.TempDir())
	b.Run("export", func(b *testing.B) {
		source := keptHistory(b, kept, earlierRules)
		for b.Loop() {
			l := newLab(b, only(current))
			l.copyHistory(source, "ana")
			target.AtMost(b, l.exportMemory("ana")/1e6, "export-MB", 350)
		}
	})
	for _, rules := range []int64{earlierRules, member.Rules} {
		b.Run(fmt.Sprint("rules-", rules), func(b *testing.B) {
			source := keptHistory(b, kept, rules)
			for b.Loop() {
				l := newLab(b, only(current))
				l.copyHistory(source, "ana")
				b.ReportMetric(l.applyingTime("ana").Seconds(), "apply-s")
				l.start("ana")
				idle, afterPayment := l.homeTimes("ana")
				b.ReportMetric(idle.Seconds()*1000, "home-ms")
				b.ReportMetric(afterPayment.Seconds()*1000, "home-after-payment-ms")
				joining := l.measureJoin("ana", "cy")
				b.ReportMetric(joining.resident/1e6, "join-MB")
				target.AtMost(b, joining.anonymous/1e6, "join-without-files-MB", 125)
				b.Log("records:", l.field("records", "ana", "status"))
			}
		})
	}
}

// keptHistory returns the data folder of [writeHistory] in dir, and writes it unless an earlier run has.
func keptHistory(b *testing.B, dir string, rules int64) string {
	source := filepath.Join(dir, fmt.Sprint("rules-", rules))
	if _, err := os.Stat(source); err != nil {
		writeHistory(b, source, rules)
	}
	return source
}

// copyHistory copies a data folder, and allows the copy to sign.
func (l *lab) copyHistory(source, home string) {
	if out, err := exec.Command("cp", "-a", "--sparse=always", source, l.path(home)).CombinedOutput(); err != nil {
		l.t.Fatalf("%v\n%s", err, out)
	}
	l.do(home, "device", "trust", "--yes")
	l.do(home, "clock", "ok") // a kept folder may be weeks old
}

// applyingTime returns the least processor time of three starts without a cache.
func (l *lab) applyingTime(home string) time.Duration {
	var times []time.Duration
	for range 3 {
		l.removeCaches(home)
		times = append(times, l.measureStart(home).processor)
	}
	return slices.Min(times)
}

// exportMemory returns the highest peak of memory in five runs of "coop export all", in bytes.
func (l *lab) exportMemory(home string) (peak float64) {
	for range 5 {
		peak = max(peak, l.measure(home, "export", "all", "all").resident)
		check(l.t, os.RemoveAll(l.path("all")))
	}
	return peak
}

// homeTimes returns the median time for Home if nothing has changed, and after a payment.
func (l *lab) homeTimes(home string) (idle, afterPayment time.Duration) {
	const runs = 11
	client, origin := l.browser(home)
	var times [2][]time.Duration
	for range runs {
		l.do(home, "pay", "Bo", "0.01", "--unit", "euro")
		for i := range times {
			began := time.Now()
			l.get(client, origin+"/")
			times[i] = append(times[i], time.Since(began))
		}
	}
	return slices.Sorted(slices.Values(times[1]))[runs/2], slices.Sorted(slices.Values(times[0]))[runs/2]
}

func (l *lab) removeCaches(home string) {
	caches, _ := filepath.Glob(l.path(home + "/*/cache"))
	if len(caches) != 1 {
		l.t.Fatalf("want one folder of caches, got %q", caches)
	}
	check(l.t, os.RemoveAll(caches[0]))
}

// measureStart measures a command that does little but start a node.
func (l *lab) measureStart(home string) cost { return l.measure(home, "member", "show", "Bo") }

// measureJoin measures a newcomer's join. Their name is that of their data folder.
func (l *lab) measureJoin(inviter, home string) cost {
	args := []string{"join", l.do(inviter, "invite", "--guest", "--quiet"), "--as", home, "--wait", "80s"}
	return l.measure(home, append(args, loopback...)...)
}

// A cost is what a command took, together with its child processes.
type cost struct {
	processor time.Duration
	resident  float64 // the peak of its memory, in bytes
	anonymous float64 // the same without mapped files
}

// measure runs a command that must succeed. It samples the memory, because the figure that the system reports at the
// exit would include this process's.
func (l *lab) measure(home string, args ...string) (took cost) {
	var stderr bytes.Buffer
	c := l.command(l.t.Context(), home, args...)
	c.Stderr = &stderr
	check(l.t, c.Start())
	var children resident.Memory
	for sample := 0; ; sample++ {
		own, err := resident.Of(c.Process.Pid)
		if err != nil {
			break // it has ended
		}
		if sample%20 == 0 { // finding them takes long
			children = memoryOfChildren(c.Process.Pid)
		}
		took.resident = max(took.resident, own.Peak, own.Now+children.Now)
		took.anonymous = max(took.anonymous, own.Anonymous+children.Anonymous)
		time.Sleep(5 * time.Millisecond)
	}
	if err := c.Wait(); err != nil {
		l.t.Fatalf("coop %s: %v\n%s", args[0], err, &stderr)
	}
	took.processor = c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	return took
}

// memoryOfChildren returns the present memory of a process's children.
func memoryOfChildren(parent int) (sum resident.Memory) {
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", parent))
	for _, list := range lists {
		pids, _ := os.ReadFile(list) // its thread may have ended
		for field := range strings.FieldsSeq(string(pids)) {
			pid, _ := strconv.Atoi(field)
			if commandLine(pid) == commandLine(parent) {
				continue // until it starts its program, it shares the parent's memory and reports that
			}
			child, _ := resident.Of(pid) // zero once it has ended
			sum.Now += child.Now
			sum.Anonymous += child.Anonymous
		}
	}
	return sum
}

// commandLine returns the arguments of a process, or "" once it has ended.
func commandLine(pid int) string {
	line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	return string(line)
}
