package statement

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"io"
	"path"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/charset"
)

// readAny detects a file's format by its content.
func readAny(data []byte, layout Layout) (File, error) {
	if err := layout.check(); err != nil {
		return File{}, err
	}
	if archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data))); err == nil {
		if isWorkbook(archive) {
			return readTable(data, layout)
		}
		return readArchive(archive, layout)
	}
	if f, known, err := readMessages(data, layout); known {
		return f, err
	}
	if len(bytes.TrimSpace(data)) == 0 {
		return File{}, reason.New("statement/empty")
	}
	return readTable(data, layout)
}

// readMessages reads camt, MT940, OFX or QIF. known is false if data is none of them.
func readMessages(data []byte, layout Layout) (f File, known bool, err error) {
	// Banks frame MT940 messages with control characters, which a text file does not have.
	if mtStart().Match(data) {
		data = bytes.Clone(data)
		for i, b := range data {
			if b < '\t' || b == 0x1a {
				data[i] = ' '
			}
		}
	}
	head := charset.Head(data)
	decoded, err := charset.Decode(data, layout.Encoding, declaredEncoding(head), layout.EarlierEncoding)
	switch text := strings.TrimSpace(decoded.Text); {
	case err != nil:
		return f, isBankFormat(head), err
	case ofxStart().MatchString(text[:min(len(text), maxOFXHeader)]):
		f, err = readOFX(text, layout)
	case qifStart().MatchString(text):
		f, err = readQIF(text, layout)
	case strings.HasPrefix(text, "<"):
		f, err = readCamt(text)
	case mtStart().MatchString(text):
		f, err = readMT940(decoded.Text)
	default:
		return f, false, nil
	}
	f.noteEncoding(decoded.Encoding, decoded.Notice)
	return f, true, err
}

// isBankFormat reports whether the [charset.Head] of a file is that of camt, MT940, OFX or QIF.
func isBankFormat(head []byte) bool {
	head = bytes.TrimSpace(head)
	return bytes.HasPrefix(head, []byte("<")) || qifStart().Match(head) || ofxStart().Match(head) ||
		mtStart().Match(head)
}

// declaration matches the encoding in an XML declaration, or in the header of OFX 1.
var declaration = lazy.Regexp(`(?i)^\s*(?:<\?xml[^>]*\sencoding\s*=\s*["']|OFXHEADER[^<]*\sCHARSET\s*: *)([\w-]+)`)

// declaredEncoding returns the encoding that a file's header names, or "".
func declaredEncoding(head []byte) string {
	if m := declaration().FindSubmatch(head); m != nil {
		return string(m[1])
	}
	return ""
}

// noteEncoding records how f was decoded.
func (f *File) noteEncoding(encoding string, notice *reason.Reason) {
	if charset.IsNamed(encoding) {
		f.Encoding = encoding
	}
	if notice != nil {
		f.Doubts = append(f.Doubts, notice)
	}
}

func isWorkbook(archive *zip.Reader) bool {
	for _, f := range archive.File {
		if f.Name == "[Content_Types].xml" || f.Name == "mimetype" {
			return true
		}
	}
	return false
}

// readArchive reads a ZIP archive with one camt or MT940 file for each day, as many banks provide.
func readArchive(archive *zip.Reader, layout Layout) (all File, err error) {
	left := int64(MaxBytes)
	entries := 0
	seen := map[[sha256.Size]byte]bool{}
	for _, entry := range archive.File {
		if name := path.Base(entry.Name); entry.FileInfo().IsDir() || strings.HasPrefix(name, ".") {
			continue
		}
		data, err := unpack(entry, left)
		if err != nil {
			return File{}, reason.New("statement/in-archive", entry.Name, reason.New("statement/format"))
		}
		if left -= int64(len(data)); left < 0 {
			return File{}, reason.New("statement/too-large", MaxBytes>>20)
		}
		hash := sha256.Sum256(data)
		if seen[hash] {
			continue
		}
		seen[hash] = true
		f, known, err := readMessages(data, layout)
		switch {
		case !known || f.Format == FormatOFX || f.Format == FormatQIF: // an overlap between them would not show
			err = reason.New("statement/format")
		case err == nil && all.Format != "" && f.notification != all.notification:
			err = reason.New("statement/mixed-archive")
		}
		if err != nil {
			return File{}, reason.New("statement/in-archive", entry.Name, err)
		}
		if all.Encoding == "" { // camt and MT940 raise no other doubts
			all.Encoding = f.Encoding
			all.Doubts = f.Doubts
		}
		all.Format = f.Format
		all.notification = f.notification
		all.Pending = all.Pending + f.Pending
		all.Statements = append(all.Statements, f.Statements...)
		if entries += f.countEntries(); entries > maxEntries {
			return File{}, errManyEntries()
		}
	}
	return all, nil
}

// unpack returns at most limit+1 bytes of a file in an archive.
func unpack(entry *zip.File, limit int64) ([]byte, error) {
	r, err := entry.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(io.LimitReader(r, limit+1))
}
