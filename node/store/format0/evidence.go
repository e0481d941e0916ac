package format0

import (
	"bytes"
	"encoding/binary"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// evidenceMagic is the first line of an export. Format 1 kept it, so only the
// records tell the formats apart.
const evidenceMagic = "coop/1 evidence\n"

// IsEvidence reports whether file is an export that needs the format-0 rules: it
// has a record that only format 0 can read, and none that only later formats can.
// So a member of a current co-op cannot select the old rules by signing an old body.
func IsEvidence(file []byte) bool {
	_, records, _ := splitEvidence(file) // a damaged end is reported by whoever reads the file
	found := false
	for _, r := range records {
		if r.HeaderOnly {
			continue
		}
		old := decodesInFormat0(r)
		current := decodesInFormat1(r, old)
		if current && !old {
			return false
		}
		found = found || (old && !current)
	}
	return found
}

// Examine checks every signature in a format-0 export and recomputes its state.
// The subject says what the file was exported to show. Callers must not report
// success unless [Coop.Unreadable] is empty.
func Examine(file []byte) (subject string, c *Coop, err error) {
	subject, records, err := splitEvidence(file)
	if err != nil {
		return "", nil, err
	}
	c, err = apply(records, nil)
	return subject, c, err
}

// splitEvidence decodes an export. With an error it returns the records before the fault.
func splitEvidence(file []byte) (subject string, records []*record.Record, err error) {
	b, ok := bytes.CutPrefix(file, []byte(evidenceMagic))
	line, b, whole := bytes.Cut(b, []byte("\n"))
	switch {
	case !ok || !whole:
		return "", nil, reason.New("evidence/none")
	case len(b) == 0:
		return "", nil, reason.New("evidence/empty")
	}
	for len(b) > 0 {
		if len(b) < 4 || uint64(binary.BigEndian.Uint32(b)) > uint64(len(b)-4) {
			return "", records, reason.New("evidence/bad-record", len(records)+1, reason.New("evidence/cut-off"))
		}
		end := 4 + int(binary.BigEndian.Uint32(b))
		r, err := record.Decode(b[4:end])
		if err != nil {
			return "", records, reason.New("evidence/bad-record", len(records)+1, err)
		}
		records, b = append(records, r), b[end:]
	}
	return string(line), records, nil
}

// Evidence returns all records as an export, as release 3a2c32c would write it.
func (c *Coop) Evidence(subject string) []byte {
	b := []byte(evidenceMagic + subject + "\n")
	for _, r := range c.Records {
		encoded := r.Encode()
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(encoded))), encoded...)
	}
	return b
}
