package start

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/archive"
	"coop/node/files"
	"coop/node/keys"
	"coop/node/store"
	"coop/node/store/format0"
)

const (
	// upgradedSuffix turns the name of a format-0 data folder into that of its
	// upgrade. The old folder must not change, so it cannot point to the new one.
	upgradedSuffix = ".v1"
	// unfinishedFile is the first file that an upgrade creates and the last that it removes.
	unfinishedFile = "upgrading"
)

// UpgradeAs holds a person's choices for upgrading a data folder.
type UpgradeAs struct {
	Code  string // an invitation to the successor, or empty to found it
	Words string // the recovery phrase, needed only if the old folder lacks it
	Force bool   // found the successor although [Old.FirstToUpgrade] names another computer
	Title string // see [Old.CarryInto]
}

// UpgradedDir returns the folder into which [Upgrade] carries the data folder dir.
func UpgradedDir(dir string) string {
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dir = resolved
	}
	if base := filepath.Base(dir); base == "." || base == ".." {
		if absolute, err := filepath.Abs(dir); err == nil {
			dir = absolute
		}
	}
	return filepath.Clean(dir) + upgradedSuffix
}

// CurrentDir returns the data folder to use when dir is named: its finished
// upgrade if dir is in format 0 or has been deleted since, and otherwise dir.
func CurrentDir(dir string) string {
	if to := UpgradedDir(dir); keys.Taken(to) && !IsUnfinished(to) && (format0.IsFolder(dir) || !keys.Taken(dir)) {
		return to
	}
	return dir
}

// IsUnfinished reports whether dir is the target of an upgrade that is running or was interrupted.
func IsUnfinished(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, unfinishedFile))
	return err == nil
}

// FirstToUpgrade returns the member and computer that found the successor, and
// whether that is this computer. It is the first teller that may still sign. All
// members compute the same one, so that two of them do not each found a successor.
func (o *Old) FirstToUpgrade() (name, computer string, here bool) {
	people := o.State.People
	tellers := o.State.Committed.People.Tellers
	if i := slices.IndexFunc(tellers, people.Stands); i > 0 {
		tellers = tellers[i:]
	}
	device, _ := people.Devices.Get(tellers[0])
	owner, _ := people.Members.Get(device.Member)
	return owner.Name, device.Name, device.Key == o.device.Key
}

// NeedsWords reports whether the person must type their recovery phrase to
// upgrade with a code, which may be empty. A code for another device needs none.
func (o *Old) NeedsWords(code string) bool {
	invite, err := member.ParseInvite(code)
	return !o.HasWords() && (err != nil || !invite.ForDevice())
}

// CheckUpgrade returns the error that [Upgrade] would return for the code, or for its absence.
func (o *Old) CheckUpgrade(in UpgradeAs, now time.Time) error {
	if in.Code == "" {
		if name, computer, here := o.FirstToUpgrade(); !here && !in.Force {
			return reason.New("upgrade/not-first", name, computer)
		}
		return nil
	}
	switch invite, err := readCode(in.Code, now); {
	case err != nil:
		return err
	case invite.Coop == o.State.People.Coop:
		return reason.New("upgrade/old-code")
	case invite.CoopName != o.State.People.Name:
		return reason.New("upgrade/other-coop", invite.CoopName, o.State.People.Name)
	case invite.ForRecovery() || (invite.ForDevice() && invite.Root != o.Me.Root):
		return reason.New("upgrade/other-person")
	}
	return nil
}

// Upgrade fills [UpgradedDir] of the format-0 data folder dir, which old was read
// from. It founds the successor, or prepares to join it. It never writes to dir,
// and it starts afresh after an interruption: until it returns, no one has seen
// the new keys.
func Upgrade(dir string, old *Old, in UpgradeAs, now time.Time) (err error) {
	if err := old.CheckUpgrade(in, now); err != nil {
		return err
	}
	if in.Words != "" || old.NeedsWords(in.Code) || old.HasWords() {
		if in.Words, err = old.Words(in.Words); err != nil {
			return err
		}
	}
	lock := files.Lock(dir) // keeps a second upgrade from clearing this one's work
	defer lock.Close()
	if ok, err := lock.TryLock(); err != nil || !ok {
		return reason.New("upgrade/running", dir)
	}
	to := UpgradedDir(dir)
	if err := beginUpgrade(to); err != nil {
		return err
	}
	if err := old.fillUpgrade(to, in, now); err != nil {
		return err
	}
	if err := errors.Join(os.Remove(filepath.Join(to, unfinishedFile)), files.SyncDir(to)); err != nil {
		return reason.New("file/unwritten", to, err)
	}
	return nil
}

// beginUpgrade leaves dir with nothing but unfinishedFile. It deletes only what an earlier attempt wrote.
func beginUpgrade(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		err = os.Mkdir(dir, 0o700)
	}
	if len(entries) > 0 && !IsUnfinished(dir) {
		return reason.New("upgrade/in-the-way", dir)
	}
	for _, e := range entries {
		if e.Name() != unfinishedFile {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
		}
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, unfinishedFile), nil, 0o600)
	}
	if err == nil {
		err = errors.Join(files.SyncDir(dir), files.SyncDir(filepath.Dir(dir)))
	}
	if err != nil {
		return reason.New("upgrade/unwritten", dir, err)
	}
	return nil
}

func (o *Old) fillUpgrade(dir string, in UpgradeAs, now time.Time) (err error) {
	dataDir, err := keys.Open(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, dataDir.Close()) }()
	invite, _ := member.ParseInvite(in.Code) // checked before, unless it is empty
	switch {
	case in.Code == "":
		err = o.foundSuccessor(dataDir, in.Words, now)
	case invite.ForDevice():
		_, err = Join(dataDir, JoinAs{Code: in.Code, As: deviceName(o.device.Name)}, now)
	default:
		_, err = Join(dataDir, JoinAs{Code: in.Code, As: o.Me.Name, Device: o.device.Name, Kept: in.Words}, now)
	}
	if err == nil {
		// firewalls know the port
		err = errors.Join(dataDir.SetPort(o.port), dataDir.Call(o.Me.Name, o.State.People.Name))
	}
	switch {
	case err != nil:
		return err
	case invite.ForDevice(): // the person's first computer carries everything else
		return o.keepHistory(archive.Shelf(dataDir.PastDir()))
	}
	return o.CarryInto(dataDir, in.Title, now)
}

func (o *Old) foundSuccessor(dataDir *keys.DataDir, words string, now time.Time) error {
	s, err := store.Open(dataDir.StoreDir())
	if err != nil {
		return err
	}
	first := func(r *record.Record) error { return s.Append([]*record.Record{r}) }
	return errors.Join(Refound(dataDir, first, o, FoundAs{Device: o.device.Name}, words, now), s.Close())
}
