package store

import (
	"fmt"
	"io/fs"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"coop/node/files"
)

// tuned sets the sizes of a desktop. Badger's own make sparse files of 2.2 GB
// and take hundreds of megabytes of memory.
func tuned(o badger.Options) badger.Options {
	o.SyncWrites = true
	o.DetectConflicts = false // one writer
	o.MetricsEnabled = false
	o.Logger = logger{}
	o.Compression = options.None // hashes and signatures do not shrink
	o.BlockCacheSize = 0         // the page cache does
	o.ChecksumVerificationMode = options.OnBlockRead
	o.MemTableSize, o.NumMemtables = tableBytes, 2              // a log is twice that, sparse
	o.BaseTableSize, o.BlockSize = 8<<20, 16<<10                // few files, few open descriptors
	o.ValueLogFileSize = 1 << 20                                // unused: every value stands in the tables,
	o.ValueThreshold = 1 << 20                                  // as none is larger
	o.NumCompactors, o.NumLevelZeroTablesStall = 0, math.MaxInt // see merge
	return o
}

// merge merges the tables that were written last, if they are many. Badger would do that by waking 40 times a second
// for ever. There must be room for all tables once more: a body that came late can have them all written anew. If it
// fails the tables stay as they are until the next start, and who reads them finds any damage.
func (s *Store) merge() {
	levels, all := s.db.Levels(), uint64(0)
	if s.unmerged || levels[0].Size < unmergedBytes && levels[0].NumTables < unmergedTables {
		return
	}
	for _, l := range levels[1:] {
		all += uint64(l.Size)
	}
	if s.room(appendRoomBytes+all) == nil {
		s.unmerged = s.db.Flatten(1) != nil // which logs why
	}
}

// spareDisk keeps each sync of Badger's log from writing hundreds of kilobytes. That takes 2 ms for each log, so it is
// done only once much is written: the first pages of a log are small anyway.
func (s *Store) spareDisk() {
	if s.dir == "" {
		return
	}
	dir := filepath.Join(s.dir, recordsDir)
	logs, _ := fs.Glob(os.DirFS(dir), "*"+logExt)
	if n := len(logs); n > 0 && logs[n-1] != s.log {
		s.log = logs[n-1]
		files.SmallPages(filepath.Join(dir, s.log), tableBytes)
	}
}

// logger passes Badger's errors on.
type logger struct{}

func (logger) Errorf(format string, args ...any) {
	slog.Error("store: " + strings.TrimSpace(fmt.Sprintf(format, args...)))
}

func (logger) Warningf(string, ...any) {}

func (logger) Infof(string, ...any) {}

func (logger) Debugf(string, ...any) {}
