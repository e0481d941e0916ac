package start

import (
	"errors"
	"io"
	"path/filepath"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/photostore"
	"coop/node/store"
)

// Restore unpacks a backup into an empty data folder. The folder becomes a new device
// of the same person and adds itself with their recovery phrase. The original computer
// can therefore keep running without equivocation. The folder counts as empty until
// the whole backup has been verified, even after a crash.
func Restore(dataDir *keys.DataDir, from io.Reader, words, computer string) (held backup.Held, err error) {
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		return held, err
	}
	if err := checkVacant(dataDir); err != nil {
		return held, err
	}
	err = dataDir.Refill(func() (keys.Secrets, error) {
		root, device := phrase.Root(), record.NewPrivate(random32())
		if held, err = unpack(dataDir, from, root); err != nil {
			return keys.Secrets{}, err
		}
		terms := member.DeviceTerms{Coop: held.Coop, Name: furtherDeviceName(computer, device.Public())}
		grant, err := member.SignDeviceGrant(terms, root, device)
		return keys.Secrets{
			Coop: held.Coop, Device: device.Seed(), Transport: random32(), Network: held.Network,
			Words: phrase.String(), JoinRequest: grant.Encode(),
			// nil: none
			Kept: keys.Kept{Joined: true, Anchors: held.Anchors, ForcedChange: slices.Concat(held.ForcedChange)},
		}, err
	})
	if err != nil {
		return held, err
	}
	// These may fail: peers are then found more slowly, and lists show the folder's name.
	_ = dataDir.RememberPeers(held.Peers)
	_ = dataDir.SetAddresses(held.Addresses)
	_ = dataDir.Call(held.Person, held.CoopName)
	return held, nil
}

// checkVacant returns an error if the folder has secrets, or has records that do not
// come from an interrupted restore.
func checkVacant(dataDir *keys.DataDir) error {
	if !dataDir.Empty() {
		return dataDir.Taken()
	}
	if dataDir.Refilling() {
		return nil
	}
	s, err := store.Open(dataDir.StoreDir())
	if err != nil {
		return err
	}
	defer s.Close()
	if s.Count() > 0 {
		return keys.Missing(filepath.Dir(dataDir.StoreDir()))
	}
	return nil
}

// unpack writes a backup's records, settings, photos and attached files into the folder.
func unpack(dataDir *keys.DataDir, from io.Reader, root *record.Private) (held backup.Held, err error) {
	s, err := store.Open(dataDir.StoreDir())
	if err != nil {
		return held, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	photos, err := photostore.Open(dataDir.PhotosDir())
	if err != nil {
		return held, err
	}
	attached, err := photostore.OpenAttachments(dataDir.PhotosDir())
	if err != nil {
		return held, err
	}
	return backup.Read(from, root, backup.Into{
		Records: func(rs []*record.Record) error { return s.Append(rs) },
		Setting: func(name string, value []byte) error {
			if name == backup.BankMemory {
				return s.SetLarge(name, value)
			}
			return s.SetSmall(name, value)
		},
		Photo: restoreInto(photos),
		File:  restoreInto(attached),
	})
}

func restoreInto(s *photostore.Store) func(b []byte, own bool) error {
	return func(b []byte, own bool) error {
		if own {
			_, err := s.Add(b)
			return err
		}
		return s.Keep(b)
	}
}

// LoanPhrase has the node of a restored folder delete the recovery phrase once it is not needed. If that cannot be
// saved, Home asks the user to delete it instead.
func LoanPhrase(dataDir *keys.DataDir) { _ = dataDir.SetOrigin(keys.Origin{PhraseOnLoan: true}) }
