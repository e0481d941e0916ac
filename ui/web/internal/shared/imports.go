package shared

import (
	"compress/flate"
	"encoding/base64"
	"io"
	"strconv"
	"strings"

	"coop/crdt/reason"
	bankfile "coop/node/format/statement"
	"coop/ui/web/internal/kit"
)

// PostedImportFile returns the file of an import in several steps: a new upload, or the one from the last step.
// The limit is that of [kit.Uploads.ReadOne].
func PostedImportFile(r *kit.Request, limit func(head []byte) (int64, error)) ([]byte, error) {
	packed := r.Typed("packed")
	if data, err := r.Files.ReadOne(limit); len(data) > 0 || err != nil || packed == "" {
		return data, err
	}
	return readImportFile(flate.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed))))
}

// readImportFile stops one byte past the limit, so that the node refuses an oversized file.
func readImportFile(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, bankfile.MaxBytes+1))
	if err != nil {
		return nil, reason.New("request/unreadable", err)
	}
	return data, nil
}

// fileSize formats a number of bytes, as in "1.2 MB".
func fileSize(v kit.Translator, bytes int) string {
	if bytes < 1e6 {
		return v.FormatNumber((bytes+999)/1000) + "\u00a0kB"
	}
	return v.FormatNumber(strconv.FormatFloat(float64(bytes)/1e6, 'f', 1, 64)) + "\u00a0MB"
}
