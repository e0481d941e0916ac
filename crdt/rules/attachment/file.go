package attachment

import (
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"

	"coop/crdt/blob"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// MaxFileBytes is the size of the largest file.
const MaxFileBytes = 10 << 20

// maxStemBytes limits a file's name without its extension, so that it fits every file system.
const maxStemBytes = 120

// The types of file. Each is also the extension of its name.
const (
	PDF  = "pdf"
	XML  = "xml"
	JPEG = "jpg"
)

// File refers to a file that is stored as blobs. Each but the last has [blob.MaxLen] bytes.
type File struct {
	_     struct{} `cbor:",toarray"`
	Name  string   // as returned by [FileName]
	Type  string
	Size  int // in bytes
	Blobs []record.ID
}

// BlobLen returns the number of bytes in the blob with index i.
func (f File) BlobLen(i int) int { return min(blob.MaxLen, f.Size-i*blob.MaxLen) }

// String returns the reference that a document stores: "SIZE BLOB,BLOB NAME".
func (f File) String() string {
	blobs := make([]string, len(f.Blobs))
	for i, id := range f.Blobs {
		blobs[i] = id.String()
	}
	return fmt.Sprintf("%d %s %s", f.Size, strings.Join(blobs, ","), f.Name)
}

// ParseFile parses the output of [File.String] and rejects any other spelling.
func ParseFile(reference string) (File, error) {
	size, rest, _ := strings.Cut(reference, " ")
	blobs, name, _ := strings.Cut(rest, " ")
	f := File{Name: name, Type: strings.TrimPrefix(path.Ext(name), ".")}
	f.Size, _ = strconv.Atoi(size) // a malformed number or ID fails the comparison below
	for _, typed := range strings.SplitN(blobs, ",", MaxFileBytes/blob.MaxLen) {
		id, _ := record.ParseID(typed)
		f.Blobs = append(f.Blobs, id)
	}
	sized := 0 < f.Size && f.Size <= MaxFileBytes && len(f.Blobs) == (f.Size+blob.MaxLen-1)/blob.MaxLen
	named := (f.Type == PDF || f.Type == XML || f.Type == JPEG) && name == FileName(name, f.Type)
	if !sized || !named || f.String() != reference {
		return File{}, reason.New("attachment/reference")
	}
	return f, nil
}

var (
	unsafeCharacter = lazy.Regexp(`[<>:"|?*]`)
	knownExtension  = lazy.Regexp(`(?i)\.(pdf|xml|jpe?g|png|gif|webp)$`)
	windowsDevice   = lazy.Regexp(`(?i)^(con|conin\$|conout\$|prn|aux|nul|(com|lpt)[0-9¹²³]) *(\.|$)`)
)

// FileName turns the name that a user chose into one that is safe to save on any system. It has no directory and no
// invisible characters, and its extension is fileType.
func FileName(chosen, fileType string) string {
	stem := chosen[strings.LastIndexAny(chosen, `/\`)+1:]
	stem = unsafeCharacter().ReplaceAllString(knownExtension().ReplaceAllString(stem, ""), "_")
	for before := ""; stem != before; { // each step can uncover work for another
		before = stem
		stem = strings.Trim(text.Line(strings.ToValidUTF8(stem[:min(len(stem), maxStemBytes)], "")), ". -")
		if windowsDevice().MatchString(stem) {
			stem = "_" + stem
		}
	}
	return cmp.Or(stem, "file") + "." + fileType
}
