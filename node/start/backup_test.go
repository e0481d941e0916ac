package start_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/reminder"
	"coop/sync/bundle"
)

func rootOf(t testing.TB, h *nodetest.House) *record.Private {
	p, err := keys.ParsePhrase(h.Phrase())
	if err != nil {
		t.Fatal(err)
	}
	return p.Root()
}

func readBackup(b []byte, root *record.Private) (backup.Held, error) {
	return backup.Read(bytes.NewReader(b), root, backup.Into{})
}

// TestAnyDamageIsDetected checks that changing or omitting any byte of a backup is detected.
func TestAnyDamageIsDetected(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Offers("Soup")
	whole, root := ana.Backup(), rootOf(t, ana)
	held, err := readBackup(whole, root)
	if err != nil || held.Person != "Ana" || held.CoopName != "Willow Street" || held.Records < 2 {
		t.Fatalf("%+v, %v", held, err)
	}
	step := max(1, len(whole)/300)
	for i := 0; i < len(whole); i += step {
		if _, err := readBackup(whole[:i], root); err == nil {
			t.Errorf("the first %d of %d bytes are a backup", i, len(whole))
		}
		changed := bytes.Clone(whole)
		changed[i] ^= 1
		if _, err := readBackup(changed, root); err == nil {
			t.Errorf("byte %d changed, and nobody noticed", i)
		}
	}
	if _, err := readBackup(append(bytes.Clone(whole), 0), root); err == nil {
		t.Error("there is a byte behind the end")
	}
}

// TestBackupMustBeSignedByOwnDevice checks that a backup must be signed by one of the user's devices,
// since every member can encrypt to the user's root key.
func TestBackupMustBeSignedByOwnDevice(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	root := rootOf(t, ana)
	as := func(*backup.Header) {}
	_, err := readBackup(reseal(t, others[0], root, "2", as), root)
	nodetest.Refuse(t, err, backup.Foreign)
	_, err = readBackup(ana.Backup(), rootOf(t, others[0]))
	nodetest.Refuse(t, err, backup.OtherWords)

	if _, err := readBackup(reseal(t, ana, root, "2", as), root); err != nil {
		t.Errorf("an unchanged backup is refused: %v", err)
	}
	_, err = readBackup(reseal(t, ana, root, "2", func(h *backup.Header) {
		h.Network[0]++ // a different network from its co-op's
	}), root)
	nodetest.Refuse(t, err, backup.Foreign)

	_, err = readBackup(reseal(t, ana, root, "4", as), root)
	nodetest.Refuse(t, err, backup.OtherVersion)
}

// reseal returns a backup of h with another recipient or version, after applying edit to its first part.
func reseal(t *testing.T, h *nodetest.House, to *record.Private, version string, edit func(*backup.Header)) []byte {
	t.Helper()
	opened := must[io.Reader](t)(bundle.Open(bytes.NewReader(h.Backup()), "", rootOf(t, h)))
	_, parts, _ := bytes.Cut(must[[]byte](t)(io.ReadAll(opened)), []byte("\n"))
	end := 4 + binary.BigEndian.Uint32(parts)
	var first struct {
		_     struct{} `cbor:",toarray"`
		Kind  string
		Value []byte
	}
	var home backup.Header
	if err := errors.Join(record.Unmarshal(parts[4:end], &first), record.Unmarshal(first.Value, &home)); err != nil {
		t.Fatal(err)
	}
	edit(&home)
	first.Value = record.Marshal(home)
	edited := record.Marshal(first)
	head := binary.BigEndian.AppendUint32([]byte("coop/backup "+version+"\n"), uint32(len(edited)))

	var out bytes.Buffer
	w := must[io.WriteCloser](t)(bundle.Seal(&out, []record.Key{to.Public()}))
	_, err := w.Write(slices.Concat(head, edited, parts[end:]))
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// TestFileAppearsWholeAndOverwritesNothing checks that a backup file appears complete or not at all, and never
// overwrites another.
func TestFileAppearsWholeAndOverwritesNothing(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	dir := t.TempDir()
	path := filepath.Join(dir, "willow")
	ended, end := context.WithCancel(context.Background())
	end()
	if _, err := ana.Backups.File(ended, path); err == nil {
		t.Error("nobody wants it any more, and it is made")
	}
	_, err := ana.Backups.File(t.Context(), filepath.Join(dir, "none", "willow"))
	nodetest.Refuse(t, err, "file/unwritten")
	if files, _ := os.ReadDir(dir); len(files) > 0 {
		t.Errorf("of what was not made is left: %v", files)
	}
	if _, err := ana.Backups.File(t.Context(), path); err != nil {
		t.Fatal(err)
	}
	before, _ := os.ReadFile(path)
	_, err = ana.Backups.File(t.Context(), path)
	nodetest.Refuse(t, err, "backup/exists")
	if after, _ := os.ReadFile(path); !bytes.Equal(before, after) || len(after) == 0 {
		t.Error("it was written over")
	}
	maker := ana.Backups
	ana.Close()
	_, err = maker.File(t.Context(), path+"-2")
	nodetest.Refuse(t, err, "node/closed")
}

func TestBackupRestoresReminderChoices(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	change := reminder.Change{Quiet: new("22:00-06:00"), Desktop: new(true), Email: new("ana@example.org")}
	if err := ana.Reminders.Change(t.Context(), change); err != nil {
		t.Fatal(err)
	}
	s := nodetest.Restore(t, nodetest.NewStreet(), ana.Backup(), ana.Phrase(), "spare").Reminders.Settings()
	if s.Choices.Quiet.String() != "22:00-06:00" || !s.Desktop || s.Email != "" || s.ChoicesChanged {
		t.Errorf("restored %+v", s)
	}
}
