package attachment_test

import (
	"path/filepath"
	"strings"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
)

var names = map[string]string{
	"Invoice 17.PDF": "Invoice 17.pdf", `C:\Scans\März.pdf`: "März.pdf", "../../rent": "rent.pdf", "..": "file.pdf",
	"setup.exe": "setup.exe.pdf", "a:b?.png": "a_b_.pdf", "NUL.pdf": "_NUL.pdf", "-rf": "rf.pdf", "": "file.pdf",
	"two\nlines\u202e": "two lines.pdf", "x" + strings.Repeat("ü", 200): "x" + strings.Repeat("ü", 59) + ".pdf",
}

func TestFileNameIsMadeSafe(t *testing.T) {
	for chosen, want := range names {
		if got := attachment.FileName(chosen, attachment.PDF); got != want {
			t.Errorf("%q becomes %q, want %q", chosen, got, want)
		}
	}
}

func reference(name string, size, blobs int) string {
	return attachment.File{Name: name, Size: size, Blobs: make([]record.ID, blobs)}.String()
}

func TestParseFileRefusesBadReferences(t *testing.T) {
	longest := reference(attachment.FileName(strings.Repeat("x", 999), attachment.XML), attachment.MaxFileBytes, 40)
	if limit := attachment.Schema().Fields[1].MaxLen; len(longest) > limit {
		t.Errorf("a reference can have %d characters, but the schema allows %d", len(longest), limit)
	}
	for typed, valid := range map[string]bool{
		longest: true, reference("a b.jpg", 1, 1): true, reference("a.pdf", blob.MaxLen+1, 2): true,
		reference("a.pdf", blob.MaxLen, 2): false, reference("a.pdf", attachment.MaxFileBytes+1, 41): false,
		reference("a.pdf", 0, 0): false, reference("a.html", 1, 1): false, reference("../a.pdf", 1, 1): false,
		"0" + reference("a.pdf", 1, 1): false, "1 x a.pdf": false, "": false,
	} {
		if _, err := attachment.ParseFile(typed); (err == nil) != valid {
			t.Errorf("%q: %v", typed, err)
		}
	}
}

// FuzzParseFile checks that any chosen name gives a valid reference, and that a valid one names a plain file.
func FuzzParseFile(f *testing.F) {
	for name := range names {
		f.Add(name)
		f.Add(reference(name, 1, 1))
	}
	f.Fuzz(func(t *testing.T, s string) {
		if _, err := attachment.ParseFile(reference(attachment.FileName(s, attachment.PDF), 1, 1)); err != nil {
			t.Errorf("a file named %q cannot be attached", s)
		}
		file, err := attachment.ParseFile(s)
		if err == nil && (filepath.Base(file.Name) != file.Name || file.BlobLen(len(file.Blobs)-1) <= 0) {
			t.Errorf("accepted %+v", file)
		}
	})
}
