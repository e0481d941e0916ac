// Package trustee does a device's duties as a trustee of secret ballots. It makes each secret durable before the
// record that depends on it is signed, and deletes it once the committed state no longer needs it.
package trustee

import (
	"bytes"
	"crypto/rand"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/keys"
)

// maxOffersPerHour keeps two members who open and withdraw polls from using up a trustee's quota.
const maxOffersPerHour = 4 * proposal.StockedKeys

// Trustee holds one device's secrets. It belongs to the event loop.
type Trustee struct {
	DataDir *keys.DataDir
	Coop    *coop.Coop
	Warn    func(*reason.Reason)

	secrets []proposal.TrusteeSecret // as they are on the disk
	loaded  bool
	failing bool      // whether the latest call of Next failed
	hour    time.Time // the hour that offers counts
	offers  int
}

// Next returns the next record that the device should sign, and whether there is one.
func (t *Trustee) Next(now time.Time) (coop.Automatic, bool) {
	due, err := t.next(now)
	if err != nil && !t.failing {
		t.Warn(reason.New("trustees/storage", err))
	}
	t.failing = err != nil
	return due, due.Kind != ""
}

func (t *Trustee) next(now time.Time) (none coop.Automatic, err error) {
	if err := t.load(); err != nil {
		return none, err
	}
	if hour := now.Truncate(time.Hour); !hour.Equal(t.hour) {
		t.hour, t.offers = hour, 0
	}
	var seed [32]byte
	if t.offers < maxOffersPerHour {
		rand.Read(seed[:]) // never fails
	}
	turn := t.Coop.NextAsTrustee(t.DataDir.Device().Public(), t.secrets, seed)
	if err := t.save(turn.Secrets); err != nil {
		return none, err
	}
	if turn.Kind == proposal.KindKeyOffer {
		t.offers++
	}
	return turn.Automatic, nil
}

// load reads the secrets once. Damaged ones are lost, like those of a lost computer, and the device starts afresh.
func (t *Trustee) load() error {
	if t.loaded {
		return nil
	}
	b, err := t.DataDir.TrusteeSecrets()
	switch {
	case reason.Is(err, keys.TrusteeSecretsLost):
		t.Warn(reason.Of(err))
		err = nil
	case err == nil && b != nil:
		err = record.Unmarshal(b, &t.secrets)
	}
	t.loaded = err == nil
	return err
}

func (t *Trustee) save(secrets []proposal.TrusteeSecret) error {
	if len(secrets)+len(t.secrets) == 0 {
		return nil
	}
	if b := record.Marshal(secrets); !bytes.Equal(b, record.Marshal(t.secrets)) {
		if err := t.DataDir.SetTrusteeSecrets(b); err != nil {
			return err
		}
	}
	t.secrets = secrets
	return nil
}
