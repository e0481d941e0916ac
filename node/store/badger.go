//go:build !js

package store

import (
	"errors"
	"fmt"
	"log/slog"
	"math"
	"runtime"
	"strings"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"coop/node/files"
)

// desktopOptions sizes Badger for a desktop computer. Its defaults create sparse
// files of 2.2 GB and use hundreds of megabytes of memory.
func desktopOptions(o badger.Options) badger.Options {
	o.SyncWrites = true
	o.DetectConflicts = false // there is only one writer
	o.MetricsEnabled = false
	o.Logger = &logger{}
	o.Compression = options.None // hashes and signatures do not compress
	o.BlockCacheSize = 0         // the system's page cache is enough
	o.ChecksumVerificationMode = options.OnBlockRead
	o.MemTableSize = tableBytes // a log is a sparse file of twice this size
	o.NumMemtables = 2
	o.BaseTableSize = 8 << 20 // keeps the number of open files low
	o.BlockSize = 16 << 10
	o.ValueLogFileSize = 1 << 20 // unused, because no value is large enough
	o.ValueThreshold = 1 << 20   // to leave the tables
	o.NumCompactors = 0          // see compact
	o.NumLevelZeroTablesStall = math.MaxInt
	return o
}

// compact merges the newest tables once there are many. It replaces Badger's
// background workers, which wake up 40 times a second even when idle.
//
// It needs space for a copy of all tables, because a body that arrived late can
// force them all to be rewritten. After a failure the tables stay as they are
// until the next start or rebuild.
func (s *Store) compact() {
	levels := s.db.Levels()
	all := uint64(0)
	if s.compactFailed || (levels[0].Size < maxUnmergedBytes && levels[0].NumTables < maxUnmergedTables) {
		return
	}
	for _, l := range levels[1:] {
		all += uint64(l.Size)
	}
	if s.journaled {
		if !s.reading.TryLock() {
			return // a later append tries again
		}
		defer s.reading.Unlock()
	}
	if s.requireSpace(appendRoomBytes+all) == nil {
		s.compactFailed = s.rewriteTables(nil, func() error { return s.db.Flatten(1) }) != nil // Badger logs its errors
	}
}

// shrinkLogPages keeps each sync of Badger's log from writing hundreds of
// kilobytes; see [files.SmallPages]. It costs 2 ms per log, so it runs only
// after substantial writes. The first pages of a log are small anyway.
func (s *Store) shrinkLogPages() {
	if s.dir == "" {
		return
	}
	if log := s.newestLog(); log != "" && log != s.log {
		s.log = log
		files.SmallPages(s.log, tableBytes)
	}
}

// logger forwards Badger's errors to the default logger and drops its other
// messages.
type logger struct {
	closing   atomic.Bool // whether the database is being closed
	abandoned error       // why its last table was not written; read it after closing
}

// Errorf also limits the wait in Close. Badger retries a failed flush indefinitely,
// and this call is the only sign of that. Ending the goroutine that flushes lets
// Close continue, and leaves the table's log on the disk for the next Open.
func (l *logger) Errorf(format string, args ...any) {
	message := strings.TrimSpace(fmt.Sprintf(format, args...))
	if l.closing.Load() && strings.HasPrefix(format, "error flushing memtable") {
		l.abandoned = errors.New(strings.TrimSuffix(message, ", retrying"))
		runtime.Goexit()
	}
	slog.Error("store: " + message)
}

func (*logger) Warningf(string, ...any) {}

func (*logger) Infof(string, ...any) {}

func (*logger) Debugf(string, ...any) {}
