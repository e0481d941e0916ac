package format0_test

import (
	"archive/zip"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io/fs"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/keys"
	"coop/node/store/format0"
)

// fixture returns a file that release 3a2c32c wrote.
func fixture(t testing.TB, name string) []byte {
	t.Helper()
	archive, err := zip.OpenReader("../../../testdata/releases/3a2c32c/coop.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	b, err := fs.ReadFile(archive, name)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// withRecord returns Dee's export with one more record, signed by her computer.
// She is the only teller, so the record is committed.
func withRecord(t *testing.T, kind string, body []byte) ([]byte, record.ID) {
	t.Helper()
	var secrets keys.Secrets
	file := fixture(t, "alone.evidence")
	_, c, err := format0.Examine(file)
	if err = errors.Join(err, json.Unmarshal(fixture(t, "dee/secrets"), &secrets)); err != nil {
		t.Fatal(err)
	}
	last := c.Records[len(c.Records)-1]
	r, err := record.New(record.Header{
		Coop: secrets.Coop, Seq: last.Seq + 1, Depth: last.Depth + 1, Prev: last.ID, Kind: kind, Time: last.Time,
	}, body, record.NewPrivate(secrets.Device))
	if err != nil {
		t.Fatal(err)
	}
	return append(binary.BigEndian.AppendUint32(file, uint32(len(r.Encode()))), r.Encode()...), r.ID
}

func TestUnreadableRecordIsReported(t *testing.T) {
	file, id := withRecord(t, "ledger/transfer", []byte{1})
	_, c, err := format0.Examine(file)
	if err != nil || !format0.IsEvidence(file) || !slices.Equal(c.Unreadable, []record.ID{id}) {
		t.Errorf("the unreadable record %s is not reported: %v", id.Short(), err)
	}
}

func TestCurrentRecordRulesOutFormat0(t *testing.T) {
	file, _ := withRecord(t, member.KindInvite, member.NewInvite(record.Key{1}, 1, 0, false))
	if format0.IsEvidence(file) {
		t.Error("a file with a format-1 invitation gets the format-0 rules")
	}
}

// FuzzExamine checks that an export is rejected, or else is written back unchanged.
func FuzzExamine(f *testing.F) {
	f.Add(fixture(f, "alone.evidence"))
	f.Add(fixture(f, "decision.evidence"))
	f.Add([]byte("coop/1 evidence\nledger\n\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, file []byte) {
		format0.IsEvidence(file)
		if subject, c, err := format0.Examine(file); err == nil && !slices.Equal(c.Evidence(subject), file) {
			t.Error("the export changed")
		}
	})
}
