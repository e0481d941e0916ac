package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"io"
	"path"
	"strings"

	"coop/crdt/reason"
)

// Limits of a workbook, which is a ZIP archive of XML parts.
const (
	maxInflated   = 16 << 20  // bytes in all parts
	maxTags       = 1_500_000 // in all parts; bounds the time that parsing takes
	maxParts      = 2000
	maxDepth      = 64
	maxTokenBytes = 128 << 10 // one tag or text; a cell holds at most 32,767 characters
)

func errDamaged() error { return reason.New("sheet/damaged") }
func errComplex() error { return reason.New("sheet/too-complex") }

// readWorkbook reads an xlsx or ods file.
func readWorkbook(data []byte) (File, error) {
	parts, err := unzip(data)
	switch {
	case err != nil:
		return File{}, err
	case parts[workbookPart] != nil:
		return readXLSX(parts)
	case bytes.HasPrefix(parts["mimetype"], []byte("application/vnd.oasis.opendocument.spreadsheet")):
		return readODS(parts["content.xml"])
	}
	return File{}, reason.New("sheet/not-a-table")
}

// unzip returns the parts of an archive that can hold cells, by name. Package zip fails if a part is larger than it
// declares, so the sizes can be checked before anything is inflated.
func unzip(data []byte) (map[string][]byte, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, errDamaged()
	}
	if len(archive.File) > maxParts {
		return nil, errComplex()
	}
	parts := map[string][]byte{}
	room := uint64(maxInflated)
	tags := 0
	for _, f := range archive.File {
		name := strings.ReplaceAll(f.Name, `\`, "/")
		if ext := path.Ext(name); ext != ".xml" && ext != ".rels" && name != "mimetype" {
			continue
		}
		if f.UncompressedSize64 > room {
			return nil, reason.New("sheet/inflates", maxInflated>>20)
		}
		room -= f.UncompressedSize64
		r, err := f.Open()
		if err != nil {
			return nil, errDamaged()
		}
		part := bytes.NewBuffer(make([]byte, 0, f.UncompressedSize64+bytes.MinRead))
		if _, err := part.ReadFrom(r); err != nil {
			return nil, errDamaged()
		}
		if tags += bytes.Count(part.Bytes(), []byte("<")); tags > maxTags {
			return nil, errComplex()
		}
		parts[name] = part.Bytes()
	}
	return parts, nil
}

// walk calls visit for each token of an XML part, with the offset at which the token ends. It refuses deep nesting and
// huge tokens.
func walk(part []byte, visit func(token xml.Token, offset int64) error) error {
	for token := range bytes.SplitSeq(part, []byte("<")) {
		if len(token) > maxTokenBytes {
			return errComplex()
		}
	}
	d := xml.NewDecoder(bytes.NewReader(part))
	var open []xml.Name
	for {
		token, err := d.RawToken()
		if err == io.EOF && len(open) == 0 {
			return nil
		}
		switch t := token.(type) {
		case xml.StartElement:
			open = append(open, t.Name)
		case xml.EndElement:
			if len(open) == 0 || open[len(open)-1] != t.Name {
				return errDamaged()
			}
			open = open[:len(open)-1]
		}
		switch {
		case err != nil:
			return errDamaged()
		case len(open) > maxDepth:
			return errComplex()
		}
		if err := visit(token, d.InputOffset()); err != nil {
			return err
		}
	}
}

// attribute returns the value of e's first attribute with the given local name, or "".
func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}
