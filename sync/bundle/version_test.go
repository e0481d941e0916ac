package bundle_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/binary"
	"io"
	"os"
	"strings"
	"testing"

	"filippo.io/age"
	"filippo.io/age/agessh"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/sync/bundle"
	"coop/sync/wire"
)

// TestReleasedFileIsRead reads a sync file that release c589dc5 wrote. It declares no version.
func TestReleasedFileIsRead(t *testing.T) {
	tier.Long(t)
	file, err := os.ReadFile("testdata/c589dc5.bundle")
	if err != nil {
		t.Fatal(err)
	}
	plain, err := bundle.Open(bytes.NewReader(file), "red apples")
	if err != nil {
		t.Fatal(err)
	}
	r, err := bundle.NewReader(plain)
	founded := false
	for err == nil {
		var m wire.Message
		m, err = r.Next()
		if rs, ok := m.(wire.Records); ok {
			founded = founded || rs.Records[0].ID == r.Head().Coop
		}
	}
	if err != io.EOF || !founded {
		t.Errorf("ended with %v; has the founding record: %v", err, founded)
	}
}

// stanza is an age recipient that adds itself to the header.
type stanza age.Stanza

func (s stanza) Wrap([]byte) ([]*age.Stanza, error) { return []*age.Stanza{(*age.Stanza)(&s)}, nil }

// TestHeaderDeclaresVersionCompatibly checks that a sealed file declares its version in a way
// that a reader without support for versions skips, and that another version is
// reported as such.
func TestHeaderDeclaresVersionCompatibly(t *testing.T) {
	seed := key("bo").Seed()
	bo, err := agessh.NewEd25519Identity(ed25519.NewKeyFromSeed(seed[:]))
	if err != nil {
		t.Fatal(err)
	}
	var ours bytes.Buffer
	to, err := bundle.Seal(&ours, []record.Key{key("bo").Public()})
	sealed(t, to, err, "news")
	if !strings.Contains(ours.String(), "\n-> coop-bundle 1\n\n") {
		t.Errorf("no version in %q", &ours)
	}
	if _, err := age.Decrypt(bytes.NewReader(ours.Bytes()), bo); err != nil {
		t.Errorf("a reader that knows no versions: %v", err)
	}

	sealFor := func(recipients ...age.Recipient) string {
		var file bytes.Buffer
		to, err := age.Encrypt(&file, recipients...)
		sealed(t, to, err, "news")
		return file.String()
	}
	later := stanza{Type: "coop-bundle", Args: []string{"2", "more"}}
	for _, c := range []struct{ name, file, want string }{
		{"no version", sealFor(bo.Recipient()), ""},
		{"a later version", sealFor(bo.Recipient(), later), "bundle/version(2, 1)"},
		{"a later version with unknown recipients", sealFor(stanza{Type: "other"}, later), "bundle/version(2, 1)"},
		{"a damaged version", strings.Replace(ours.String(), "coop-bundle 1", "coop-bundle 3", 1), bundle.None},
	} {
		got := ""
		if _, err := bundle.Open(strings.NewReader(c.file), "", key("bo")); err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

// plainFrame returns an uncompressed frame with the given message number and fields.
func plainFrame(number byte, fields ...any) []byte {
	rest := append([]byte{0, number}, record.Marshal(fields)...)
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(rest))), rest...)
}

// TestLaterVersionIsNotDamage checks that a later version of the file or of its
// records is not reported as damage.
func TestLaterVersionIsNotDamage(t *testing.T) {
	for _, hello := range [][]byte{plainFrame(1, 2), plainFrame(1, 2, make([]byte, 32), 0)} {
		if _, err := bundle.NewReader(bytes.NewReader(hello)); !reason.Is(err, bundle.OtherVersion) {
			t.Errorf("a file that starts with %x: %v", hello, err)
		}
	}
	newer := record.Marshal([][]byte{append([]byte{0x8c, 2}, make([]byte, 80)...), make([]byte, 64), {}})
	file := append(plainFrame(13, record.ID{1}, []record.ID{}), plainFrame(10, [][]byte{newer}, 0)...)
	r, err := bundle.NewReader(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.Next(); !reason.Is(err, "bundle/newer-records") {
		t.Errorf("a record of version 2: %v", err)
	}
}
