package keys

import (
	"cmp"
	"sync"
	"time"

	"coop/crdt/reason"
)

// LockAfter is how long a latch stays open after its person last signed something.
const LockAfter = 15 * time.Minute

// Latch keeps whoever sits down at a running node from signing as its person, where the home has a passphrase. The keys
// stay in the memory of the process, for it goes on signing what the minutes need: a latch stops no program that can
// read that memory. Any goroutine may use it.
type Latch struct {
	home *Home
	now  func() time.Time

	guessing sync.Mutex // one passphrase is tried at a time

	mu   sync.Mutex
	used time.Time // zero: it is locked; guarded by mu
}

// NewLatch returns the latch of a home that was just opened.
func NewLatch(home *Home, now func() time.Time) *Latch {
	// By the wall clock: the monotonic one stands still while a laptop sleeps.
	wall := func() time.Time { return now().Round(0) }
	return &Latch{home: home, now: wall, used: wall()}
}

// Guard returns what guards the secrets.
func (l *Latch) Guard() string { return cmp.Or(l.home.wrapped().Guard, GuardNone) }

// Locked reports whether the passphrase is wanted. Once it is, no clock that is set back opens the latch again.
func (l *Latch) Locked() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.locked()
}

func (l *Latch) locked() bool {
	if l.now().Sub(l.used).Abs() > LockAfter {
		l.used = time.Time{}
	}
	return l.used.IsZero() && l.Guard() == GuardPassphrase
}

// Pass is asked before anything is done in the person's name. The error is Locked.
func (l *Latch) Pass() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.locked() {
		return reason.New(Locked)
	}
	l.used = l.now()
	return nil
}

func (l *Latch) set(used time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.used = used
}

// Lock locks at once.
func (l *Latch) Lock() error {
	if l.Guard() != GuardPassphrase {
		return reason.New("keys/no-passphrase")
	}
	l.set(time.Time{})
	return nil
}

// Unlock takes about a second. The error is OtherPassphrase, also where the latch is open.
func (l *Latch) Unlock(passphrase string) error {
	l.guessing.Lock()
	defer l.guessing.Unlock()
	if w := l.home.wrapped(); w.Guard == GuardPassphrase {
		if _, err := w.fetchKey(passphrase); err != nil {
			return reason.New(OtherPassphrase)
		}
	}
	l.set(l.now())
	return nil
}

// Protect gives the secrets another guard. A passphrase that they had must be said, also while the latch is open.
func (l *Latch) Protect(guard, passphrase, before string) error {
	if err := l.Unlock(before); err != nil {
		return err
	}
	w, err := newWrapping(guard, passphrase)
	if err != nil {
		return err
	}
	l.home.changing.Lock()
	defer l.home.changing.Unlock()
	return l.home.write(l.home.Secrets(), w)
}

// Words returns the 24 words of the root key, for their person alone.
func (l *Latch) Words() (Phrase, error) {
	words := l.home.Secrets().Words
	if words == "" {
		return Phrase{}, reason.New("words/forgotten")
	}
	if err := l.Pass(); err != nil {
		return Phrase{}, err
	}
	return ParsePhrase(words)
}
