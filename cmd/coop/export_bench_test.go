//go:build cgo

package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"coop/internal/lab/target"
)

// BenchmarkTargetExportAndDoctor reports the time for the first health check and for a full export of a co-op with
// 10,000 listings. The target for the check is 20 s. An export is rare, and has none.
func BenchmarkTargetExportAndDoctor(b *testing.B) {
	const listings = 10_000
	list := []byte("title,price\n")
	for i := range listings {
		list = fmt.Appendf(list, "Bread number %d,1 hour\n", i)
	}
	for b.Loop() {
		dir := b.TempDir()
		run := func(args ...string) (seconds float64) {
			c, began := exec.Command("coop", append([]string{"--home", "home"}, args...)...), time.Now()
			c.Dir = dir
			out, err := c.CombinedOutput()
			if err != nil {
				b.Fatalf("%v: %v\n%s", args, err, out)
			}
			b.Logf("%v: %.300s", args, out)
			return time.Since(began).Seconds()
		}
		if err := os.WriteFile(filepath.Join(dir, "list.csv"), list, 0o600); err != nil {
			b.Fatal(err)
		}
		run("create", "--name", "Willow Street", "--as", "Ana")
		run("listing", "import", "list.csv", "--yes", "--quiet")
		target.AtMost(b, run("doctor"), "s/doctor", 20)
		b.ReportMetric(run("export", "all", "out"), "s/export")
		if files, _ := os.ReadDir(filepath.Join(dir, "out", "documents")); len(files) != listings {
			b.Fatalf("%d documents were exported", len(files))
		}
	}
}
