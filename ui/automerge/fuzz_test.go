package automerge

import (
	"bytes"
	"testing"
)

func FuzzMessage(f *testing.F) {
	f.Add(message{Type: "join", Sender: "a", Supported: []string{"1"}, Metadata: &metadata{}}.encode(), true)
	f.Add(message{Type: "sync", Sender: "a", Document: "b", Data: []byte{0x42}}.encode(), false)
	f.Add([]byte("\xa1\x64data\x5b\x7f\xff\xff\xff\xff\xff\xff\xff"), false)
	f.Fuzz(func(t *testing.T, b []byte, isFirst bool) {
		m, err := parseMessage(b, isFirst)
		if err != nil {
			return
		}
		if again, err := parseMessage(m.encode(), isFirst); err != nil || !bytes.Equal(again.encode(), m.encode()) {
			t.Errorf("%+v is read back as %+v, %v", m, again, err)
		}
		m.hasChanges() // must not panic
		if isFirst && m.Type != "join" || m.isSync() && len(m.Data) == 0 || belongsTo(m.Document, [32]byte{}) {
			t.Errorf("%+v is accepted", m)
		}
	})
}

func FuzzDocumentOf(f *testing.F) {
	f.Add("doc", []byte("data"), []byte("\xb9\x00\x01\x64data\xd8\x40\x5b\x7f\xff\xff\xff\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, id string, data, other []byte) {
		sent := message{Type: "sync", Sender: "a", Document: id, Data: data}.encode()
		if got := documentOf(bytes.NewReader(sent)); got != id && len(id) <= maxNameBytes {
			t.Errorf("%q is read as %q", id, got)
		}
		if got := documentOf(bytes.NewReader(other)); !bytes.Contains(other, []byte(got)) {
			t.Errorf("%q has no ID %q", other, got)
		}
	})
}

func FuzzFrames(f *testing.F) {
	f.Add([]byte("changes"), encodeFrame([]byte("torn"), false)[:10])
	f.Add([]byte("changes"), make([]byte, 20))
	f.Fuzz(func(t *testing.T, changes, tail []byte) {
		if got, _ := decodeFrames(append(encodeFrame(changes, true), tail...)); !bytes.HasPrefix(got, changes) {
			t.Errorf("%q is read back as %q", changes, got)
		}
	})
}
