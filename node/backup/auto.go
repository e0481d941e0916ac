package backup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/node/photostore"
	"coop/node/store"
	"coop/node/view"
)

const (
	// autoName is the small value that holds the [plan]. No backup has it, so a restored computer asks its user again.
	autoName = "backup-folder"

	// Interval is the least time between two attempts to write a backup, unless the node stops or the drive appears.
	Interval = 5 * time.Minute
)

// A plan is the stored state of automatic backups.
type plan struct {
	Folder   string `json:"folder"` // the user's latest choice
	Off      bool   `json:"off"`
	Dir      string `json:"dir"` // the directory in Folder that has the backups; see [Maker.checkDir]
	SameDisk bool   `json:"same_disk"`

	Kept     []keptFile `json:"kept"`     // a copy of [index.Kept]
	Contents record.ID  `json:"contents"` // the [Maker.fingerprint] of the latest
	Current  time.Time  `json:"current"`  // see [view.AutoBackup.Current]
}

func (p plan) isOn() bool { return p.Folder != "" && !p.Off }

// latest returns the latest backup of a plan that is on.
func (p plan) latest() keptFile { return p.Kept[len(p.Kept)-1] }

// automatic is the part of a [Maker] that concerns automatic backups.
type automatic struct {
	status atomic.Pointer[view.AutoBackup]

	mu        sync.Mutex // held while a folder is chosen or written to, and never in the event loop
	plan      plan
	attempted time.Time // when a backup was last begun
	checked   time.Time // when the latest was last found intact
	wasAway   bool      // whether the directory could not be used at the last look
}

func (a *automatic) load(s *store.Store) error {
	b, err := s.Small(autoName)
	if b != nil && err == nil {
		err = json.Unmarshal(b, &a.plan)
	}
	a.publish(nil)
	return err
}

// publish updates what views show.
func (a *automatic) publish(failure error) {
	p := a.plan
	status := view.AutoBackup{Declined: p.Off}
	if p.isOn() {
		latest := p.latest()
		status = view.AutoBackup{
			Folder: p.Folder, SameDisk: p.SameDisk, Current: p.Current,
			Latest: filepath.Join(p.Dir, latest.Name), Written: latest.Time, Records: latest.Records,
		}
	}
	if failure != nil {
		status.Failure = reason.Of(failure)
	}
	a.status.Store(&status)
}

// Auto describes the automatic backups.
func (m *Maker) Auto() view.AutoBackup { return *m.auto.status.Load() }

// savePlan stores p and makes it the current plan.
func (m *Maker) savePlan(ctx context.Context, p plan) error {
	b, err := json.Marshal(p)
	if err == nil {
		err = m.Do(context.WithoutCancel(ctx), func() error { return m.Store.SetSmall(autoName, b) })
	}
	if err == nil {
		m.auto.plan = p
		m.auto.publish(nil)
	}
	return err
}

// TurnOff ends automatic backups, or declines them. It deletes nothing.
func (m *Maker) TurnOff(ctx context.Context) error {
	m.auto.mu.Lock()
	defer m.auto.mu.Unlock()
	p := m.auto.plan
	p.Off = true
	return m.savePlan(ctx, p)
}

// ChooseFolder writes a backup to a folder, and makes that the place of automatic backups. If it fails, the earlier
// choice stays.
func (m *Maker) ChooseFolder(ctx context.Context, folder string) error {
	m.auto.mu.Lock()
	defer m.auto.mu.Unlock()
	if err := files.CheckFolder(folder); err != nil {
		return err
	}
	if err := m.checkPlace(folder); err != nil {
		return err
	}
	now, err := m.observe(ctx)
	if err != nil {
		return err
	}
	p := m.auto.plan
	if p.Folder != folder {
		name := dirPrefix + m.DataDir.Secrets().Coop.Short() + "-" + m.DataDir.Device().Public().Short()
		p = plan{Folder: folder, Dir: filepath.Join(folder, name)}
	}
	p.Off = false
	err = os.Mkdir(p.Dir, 0o700)
	isNew := err == nil
	if !isNew && !errors.Is(err, fs.ErrExist) {
		return writeError(p.Dir, err)
	}
	err = m.checkDir(p)
	if err == nil {
		p, err = m.writeNext(ctx, p, now)
	}
	if err == nil {
		return m.savePlan(ctx, p)
	}
	if isNew {
		_ = os.RemoveAll(p.Dir) // nothing would ever delete the blobs that were written
	}
	return err
}

// WriteIfDue writes an automatic backup if something has changed, and [Interval] has passed or the drive has just
// appeared. Once a day, it also checks the latest backup and deletes old ones. It takes as long as the disk does, but
// only brief steps run in the event loop.
func (m *Maker) WriteIfDue(ctx context.Context) error { return m.update(ctx, false) }

// WriteIfChanged is like [Maker.WriteIfDue] for a node that is about to stop. It does not wait for the interval, and
// leaves out the daily check.
func (m *Maker) WriteIfChanged(ctx context.Context) error { return m.update(ctx, true) }

// update brings the folder up to date, and has views show why that has failed.
func (m *Maker) update(ctx context.Context, stopping bool) error {
	a := &m.auto
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.plan.isOn() {
		return nil
	}
	now, err := m.observe(ctx)
	if err != nil {
		return err // views show that already
	}
	away := m.checkDir(a.plan)
	if a.wasAway && away == nil { // the drive may not stay for long, and may be another one
		a.attempted = time.Time{}
		a.checked = time.Time{}
	}
	a.wasAway = away != nil
	if !stopping && now.Sub(a.attempted).Abs() < Interval {
		return nil
	}

	p := a.plan
	contents, err := m.fingerprint(ctx)
	switch {
	case err != nil:
	case contents == p.Contents && (away != nil || m.holdsLatest(now, stopping)):
		p.Current = now
	case away != nil:
		err = away
	default:
		p, err = m.writeNext(ctx, p, now)
	}
	if err != nil {
		if ctx.Err() == nil {
			a.publish(err)
		}
		return err
	}
	if p.latest() != a.plan.latest() || !isSameDay(now, a.plan.Current) {
		// A full data disk must not end backups. The next start then writes one more.
		_ = m.savePlan(ctx, p)
	}
	a.plan = p
	a.publish(nil)
	return nil
}

// holdsLatest reports whether the directory still has the latest backup. Once a day, unless the node is stopping, it
// also reads that backup, looks for its blobs, and deletes old ones.
func (m *Maker) holdsLatest(now time.Time, stopping bool) bool {
	p := m.auto.plan
	latest := p.latest()
	if stopping || isSameDay(now, m.auto.checked) {
		return !latest.isGoneFrom(p.Dir)
	}
	if !isIntact(filepath.Join(p.Dir, latest.Name), latest.Sum) || !m.holdsAllBlobs(p.Dir) {
		return false
	}
	m.auto.checked = now
	x := loadIndex(p)
	x.prune(p.Dir, now)
	return true
}

// observe returns the node's time. It fails for a copy of the data folder: the original may still use the backup
// folder, and on another computer the path was never chosen.
func (m *Maker) observe(ctx context.Context) (now time.Time, err error) {
	var unfit error
	err = m.Look(ctx, func(v *view.View) {
		now = v.Now
		unfit = m.Distrust()
		if unfit == nil && !v.Joined {
			unfit = v.NotIn
		}
	})
	return now, cmp.Or(err, unfit)
}

// fingerprint returns a value that changes with the contents of a backup. It runs several times a minute, so it
// decodes no setting and sorts no blobs.
func (m *Maker) fingerprint(ctx context.Context) (record.ID, error) {
	var records int
	var settings [][]byte
	var unread error
	err := m.Look(ctx, func(*view.View) {
		records = m.Store.Count()
		for _, name := range slices.Concat(m.Settings, m.Merged) {
			value, err := m.Store.Large(name)
			settings = append(settings, value)
			unread = cmp.Or(unread, err)
		}
	})
	var blobs [2]record.ID // for each store, the XOR of its IDs
	for i, s := range []*photostore.Store{m.PhotoStore, m.Files} {
		for _, p := range s.All() {
			subtle.XORBytes(blobs[i][:], blobs[i][:], p.ID[:])
		}
	}
	return sha256.Sum256(record.Marshal([]any{records, settings, blobs[0], blobs[1]})), cmp.Or(err, unread)
}
