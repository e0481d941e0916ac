package keys

import (
	"cmp"
	"sync"
	"time"

	"coop/crdt/reason"
)

// LockAfter is how long a [Lock] stays unlocked after the user last signed
// something.
const LockAfter = 15 * time.Minute

// A Lock keeps someone at an unattended computer from signing as the user, if
// the secrets have a passphrase. The keys stay in memory, because the node still
// has to sign automatic records, so a Lock does not stop a program that can
// read the process's memory. It is safe for concurrent use.
type Lock struct {
	dataDir *DataDir
	now     func() time.Time

	guessing sync.Mutex // allows one passphrase attempt at a time

	mu   sync.Mutex
	used time.Time // time of the last use, or zero if locked; guarded by mu
}

// NewLock returns an open Lock for a directory that was just opened.
func NewLock(dataDir *DataDir, now func() time.Time) *Lock {
	// Use the wall clock, because the monotonic clock stops while a laptop
	// sleeps.
	wall := func() time.Time { return now().Round(0) }
	return &Lock{dataDir: dataDir, now: wall, used: wall()}
}

// Guard returns [GuardNone], [GuardKeyring] or [GuardPassphrase].
func (l *Lock) Guard() string { return cmp.Or(l.dataDir.currentWrapping().Guard, GuardNone) }

// Locked reports whether the passphrase is required. Setting the clock back does
// not unlock l.
func (l *Lock) Locked() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.locked()
}

func (l *Lock) locked() bool {
	if l.now().Sub(l.used).Abs() > LockAfter {
		l.used = time.Time{}
	}
	return l.used.IsZero() && l.Guard() == GuardPassphrase
}

// Pass must be called before acting in the user's name. It returns [Locked] if
// l is locked, and otherwise restarts the idle timer.
func (l *Lock) Pass() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.locked() {
		return reason.New(Locked)
	}
	l.used = l.now()
	return nil
}

func (l *Lock) set(used time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.used = used
}

// Lock locks l immediately. It fails if there is no passphrase.
func (l *Lock) Lock() error {
	if l.Guard() != GuardPassphrase {
		return reason.New("keys/no-passphrase")
	}
	l.set(time.Time{})
	return nil
}

// Unlock checks passphrase, which takes about a second, and unlocks l. A
// wrong one yields [OtherPassphrase] even if l is not locked.
func (l *Lock) Unlock(passphrase string) error {
	l.guessing.Lock()
	defer l.guessing.Unlock()
	if w := l.dataDir.currentWrapping(); w.Guard == GuardPassphrase {
		if _, err := w.fetchKey(passphrase); err != nil {
			return reason.New(OtherPassphrase)
		}
	}
	l.set(l.now())
	return nil
}

// Protect re-encrypts the secrets under a new guard. If they have a passphrase,
// before must be that passphrase, even while l is unlocked.
func (l *Lock) Protect(guard, passphrase, before string) error {
	if err := l.Unlock(before); err != nil {
		return err
	}
	w, err := newWrapping(guard, passphrase)
	if err != nil {
		return err
	}
	l.dataDir.changing.Lock()
	defer l.dataDir.changing.Unlock()
	if err := l.dataDir.writeSecrets(l.dataDir.Secrets(), w); err != nil {
		return err
	}
	return l.dataDir.purgeSecrets()
}

// Words returns the recovery phrase, which must be shown only to the user. It
// fails while l is locked.
func (l *Lock) Words() (Phrase, error) {
	words := l.dataDir.Secrets().Words
	if words == "" {
		return Phrase{}, reason.New("words/forgotten")
	}
	if err := l.Pass(); err != nil {
		return Phrase{}, err
	}
	return ParsePhrase(words)
}
