package photos

import (
	"bytes"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/sync/replica"
)

var fileTypes = map[string]string{
	"%PDF-1.4": "pdf", "\r\n%PDF-2.0": "pdf", "\xff\xd8\xff\xe0": "jpg", "\xff\xfe<\x00a\x00/\x00>\x00": "xml",
	"\ufeff<?xml version='1.0'?>\n<!-- %PDF- --><ubl:Invoice/>": "xml",
	"<?xml version='1.0' encoding='ISO-8859-1'?><Geb\xfchr>":    "xml",
	"": "", "date;amount <a>": "", "PK\x03\x04": "", "<!DOCTYPE html><HTML>": "", "<?xml version='1.0'?><svg/>": "",
}

func TestAttachmentTypeFollowsContent(t *testing.T) {
	for content, want := range fileTypes {
		if got := fileType([]byte(content)); got != want {
			t.Errorf("%q has the type %q, want %q", content, got, want)
		}
	}
}

func FuzzFileType(f *testing.F) {
	for content := range fileTypes {
		f.Add([]byte(content))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		before := bytes.Clone(data)
		if fileType(data); !bytes.Equal(data, before) {
			t.Error("the file was changed")
		}
	})
}

// TestMislabelledAttachmentIsNotServed checks references that lie about their content.
func TestMislabelledAttachmentIsNotServed(t *testing.T) {
	p, err := Open(t.TempDir(), 0)
	if err != nil {
		t.Fatal(err)
	}
	a := p.Attachments
	f, err := a.Add("a", []byte("<a/>"))
	if err != nil {
		t.Fatal(err)
	}
	otherType, otherSize := f, f
	otherType.Type, otherSize.Size = attachment.PDF, 3
	for _, lie := range []attachment.File{otherType, otherSize} {
		if _, err := a.Read(lie); !reason.Is(err, "attachment/mislabelled") {
			t.Errorf("%+v: %v", lie, err)
		}
	}
	if _, err := p.Read(f.Blobs[0]); err == nil {
		t.Error("a file is served as a photo")
	}
	long := replica.Blob{ID: blob.Name([]byte("long")), Bytes: []byte("long")}
	a.sought = map[record.ID]chunk{long.ID: {maxBytes: 3}}
	if err := a.keep(long); err != nil || a.store.Has(long.ID) {
		t.Errorf("a blob that is longer than stated was kept, or: %v", err)
	}
}
