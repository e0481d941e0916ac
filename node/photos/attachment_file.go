package photos

import (
	"bytes"
	"encoding/xml"
	"io"
	"slices"
	"strings"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/rules/attachment"
	"coop/node/format/picture"
)

// Add stores a PDF or XML file as it is, or a picture as a JPEG without metadata. The content determines the type.
func (a *Attachments) Add(name string, data []byte) (f attachment.File, err error) {
	if maxBytes, tooLarge := AttachmentLimit(name, data); int64(len(data)) > maxBytes {
		return f, tooLarge
	}
	if f.Type = fileType(data); f.Type != attachment.PDF && f.Type != attachment.XML {
		f.Type = attachment.JPEG
		if data, err = reencode(name, data); err != nil {
			return f, err
		}
	}
	f.Name, f.Size = attachment.FileName(name, f.Type), len(data)
	for chunk := range slices.Chunk(data, blob.MaxLen) {
		id, err := a.store.Add(chunk)
		if err != nil {
			return f, err
		}
		f.Blobs = append(f.Blobs, id)
	}
	return f, nil
}

// AttachmentLimit returns the size limit of a file to attach that starts with head, and the error for a larger one.
func AttachmentLimit(name string, head []byte) (maxBytes int64, tooLarge error) {
	if t := fileType(head); t == attachment.PDF || t == attachment.XML {
		return attachment.MaxFileBytes, reason.New("attachment/large", name, attachment.MaxFileBytes>>20)
	}
	maxBytes, tooLarge = picture.Limit(head)
	return maxBytes, reason.New("attachment/picture", name, tooLarge)
}

func reencode(name string, data []byte) ([]byte, error) {
	picture.One.Lock()
	defer picture.One.Unlock()
	switch made, err := picture.Make(data); {
	case reason.Is(err, "photo/none"):
		return nil, reason.New("attachment/type", name)
	case err != nil:
		return nil, reason.New("attachment/picture", name, err)
	default:
		return made.Large, nil
	}
}

// Read returns the content of a file. If any of it is missing, Read requests it and returns an error. It also refuses
// content that is not what the reference says, which only a modified program would publish.
func (a *Attachments) Read(f attachment.File) ([]byte, error) {
	var data []byte
	for i, id := range f.Blobs {
		switch b := a.store.Read(id); {
		case b == nil:
			a.request(f)
			return nil, reason.New("attachment/not-here", f.Name)
		case len(b) != f.BlobLen(i):
			return nil, reason.New("attachment/mislabelled", f.Name)
		default:
			data = append(slices.Grow(data, f.Size-len(data)), b...)
		}
	}
	if fileType(data) != f.Type {
		return nil, reason.New("attachment/mislabelled", f.Name)
	}
	return data, nil
}

// fileType returns the type of a file by its first bytes, or "".
func fileType(data []byte) string {
	const maxHeadBytes, maxPDFOffset = 64 << 10, 1024 // PDF readers skip some bytes before the header
	head := data[:min(len(data), maxHeadBytes)]
	if bytes.HasPrefix(head, []byte("\xff\xd8\xff")) {
		return attachment.JPEG
	}
	switch root := strings.ToLower(rootElement(head)); {
	case root == "html", root == "svg": // a browser would run their scripts
		return ""
	case root != "":
		return attachment.XML
	case bytes.Contains(head[:min(len(head), maxPDFOffset)], []byte("%PDF-")):
		return attachment.PDF
	}
	return ""
}

// rootElement returns the name of the first element if head starts like XML, and otherwise "".
func rootElement(head []byte) string {
	// Markup is ASCII, so dropping all other bytes makes it readable in any usual encoding, UTF-16 included.
	ascii := slices.DeleteFunc(slices.Clone(head), func(b byte) bool { return b == 0 || b >= 0x80 })
	d := xml.NewDecoder(bytes.NewReader(ascii))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	for {
		token, err := d.RawToken()
		if err != nil {
			return ""
		}
		switch t := token.(type) {
		case xml.StartElement:
			return t.Name.Local
		case xml.CharData:
			if len(bytes.TrimSpace(t)) > 0 {
				return ""
			}
		}
	}
}
