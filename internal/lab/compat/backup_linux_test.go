package compat

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/internal/lab/tier"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/store"
)

// A backupLab has Ana's data folder, with automatic backups.
type backupLab struct {
	*lab
	phrase   keys.Phrase
	receipts int // how many she has attached
}

// chooseBackupFolder has Ana write down her phrase and turn on automatic backups.
func (l *backupLab) chooseBackupFolder() {
	var err error
	l.phrase, err = keys.ParsePhrase(l.field("words", "ana", "words", "show"))
	check(l.t, err)
	l.do("ana", "words", "forget", "--yes")
	check(l.t, os.Mkdir(l.path("drive"), 0o700))
	l.do("ana", "backup", "auto", "drive")
}

// enterInvoice enters an invoice with a new receipt of about the given size.
func (l *backupLab) enterInvoice(size int) {
	l.receipts++
	receipt := l.file("receipt.pdf", nodetest.PDF(size+l.receipts))
	l.do("ana", "invoice", "add", fmt.Sprint("Supplier ", l.receipts), strconv.Itoa(l.receipts), "--new",
		"--attach", receipt)
}

// readBackup reads a backup, or the latest in a folder. It must be whole, with all its receipts.
func (l *backupLab) readBackup(path string) (records int) {
	l.t.Helper()
	f, err := backup.Open(path)
	check(l.t, err)
	defer f.Close()
	held, err := backup.Read(f, l.phrase.Root(), backup.Into{})
	if err != nil || held.Incomplete {
		l.t.Fatalf("%s: error %v, incomplete %t", f.Name(), err, held.Incomplete)
	}
	return int(held.Records)
}

// wantAllBackedUp checks that the latest backup has every record of the stopped node.
func (l *backupLab) wantAllBackedUp() {
	l.t.Helper()
	s, err := store.Open(l.path("ana/store"))
	check(l.t, err)
	stored := s.Count()
	check(l.t, s.Close())
	if saved := l.readBackup(l.path("drive")); saved != stored {
		l.t.Fatalf("after a stop, the latest backup has %d of %d records", saved, stored)
	}
}

// timeStop stops Ana's node, and returns how long that took.
func (l *backupLab) timeStop() time.Duration {
	began := time.Now()
	l.down("ana")
	return time.Since(began)
}

// TestStopsAndKillsLeaveAWholeBackup ends the program 50 times. The kills come while it stops, because that is when
// it writes a backup, or just after it has started and catches up with the backup that the last kill prevented.
func TestStopsAndKillsLeaveAWholeBackup(t *testing.T) {
	tier.Long(t)
	random := rand.New(rand.NewPCG(131, 6))
	l := &backupLab{lab: newLab(t, only(current))}
	l.do("ana", "create", "--name", "Larder", "--as", "Ana", "--unit", "euro")
	l.chooseBackupFolder()
	saved := l.readBackup(l.path("drive"))
	stopTakes := 50 * time.Millisecond // scales the random moments to this machine
	for range 50 {
		l.start("ana")
		for range random.IntN(3) {
			l.enterInvoice(random.IntN(300<<10) + 100)
		}
		moment := time.Duration(random.Float64() * float64(stopTakes))
		if random.IntN(2) == 0 {
			time.Sleep(moment)
			stopTakes = l.timeStop()
			l.wantAllBackedUp()
		} else {
			process := l.running["ana"].Process
			check(t, process.Signal(syscall.SIGTERM))
			time.Sleep(moment)
			check(t, process.Kill()) // nobody has waited for it, so it is there even if it has ended
			l.down("ana")
		}

		all, err := filepath.Glob(l.path("drive/*/*.backup"))
		check(t, err)
		for _, path := range all {
			l.readBackup(path)
		}
		latest := l.readBackup(l.path("drive"))
		if latest < saved {
			t.Fatalf("the latest backup has %d records, and an earlier one had %d", latest, saved)
		}
		saved = latest
	}

	l.start("ana")
	l.enterInvoice(100)
	l.down("ana")
	for _, pattern := range []string{"drive/*/.*", "drive/*/files/*/.*"} {
		if left, _ := filepath.Glob(l.path(pattern)); len(left) > 0 {
			t.Errorf("the kills have left %q", left)
		}
	}
}

// BenchmarkTargetStopWithBackup measures how long the program takes to stop in a food co-op that is five years old
// and has 1 GB of receipts, when it must first back up an invoice with a new receipt. It reports the slowest of five.
func BenchmarkTargetStopWithBackup(b *testing.B) {
	const weeklyReceiptBytes = 4 << 20
	source := keptHistory(b, cmp.Or(*historyDir, b.TempDir()), member.Rules)
	for b.Loop() {
		l := &backupLab{lab: newLab(b, only(current))}
		l.copyHistory(source, "ana")
		l.start("ana")
		for range historyWeeks {
			l.enterInvoice(weeklyReceiptBytes)
		}
		began := time.Now()
		l.chooseBackupFolder()
		b.ReportMetric(time.Since(began).Seconds(), "first-backup-s")
		l.down("ana")

		var slowest time.Duration
		for range 5 {
			l.start("ana")
			l.enterInvoice(weeklyReceiptBytes)
			slowest = max(slowest, l.timeStop())
		}
		l.wantAllBackedUp()
		target.AtMost(b, slowest.Seconds(), "stop-s", 3)
		b.Log("records:", l.field("records", "ana", "status"))
	}
}
