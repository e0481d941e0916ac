package keys

import (
	"bytes"
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

// OldFormat is the reason code for a data directory in format 0, which must be
// upgraded before use. Its argument is the directory.
const OldFormat = "home/old-format"

// format is the version of the secrets and of the other files that this package
// keeps in a data directory. It has a file of its own because the first release
// of format 1 rejects secrets with any additional field.
var format = files.Format{Name: "coop/secrets", Version: 1}

// format0Fields are the JSON fields of format-0 secrets, sorted. All of them
// are always present. Format 1 always has "kept" or "guard" as well.
var format0Fields = []string{
	"card", "coop", "device", "device_invites", "invite", "network", "port", "transport", "words",
}

// CheckFormat reports whether the data directory dir is in a format that this
// program cannot open. The error is [OldFormat], [OtherVersion], or the reason
// "format/damaged". Other faults are left for [Open] to report.
//
// CheckFormat takes no lock, needs no passphrase and changes nothing.
func CheckFormat(dir string) error {
	switch newer, err := format.IsNewer(dir); {
	case newer:
		return reason.New(OtherVersion, dir)
	case reason.Is(err, "format/damaged"):
		return err
	}
	path := filepath.Join(dir, secretsFile)
	b, err := readOwn(path)
	if err != nil {
		return nil
	}
	if isFormat0(b) {
		return reason.New(OldFormat, dir)
	}
	if b, err = verifyChecksum(b); err == nil && hasUnknownFields(b) {
		return reason.New(OtherVersion, path)
	}
	return nil
}

// isFormat0 reports whether b is an intact format-0 secrets file: a JSON object
// with exactly [format0Fields] and all its keys, and no checksum line. Format-1
// secrets that lost their checksum line have other fields.
func isFormat0(b []byte) bool {
	var fields map[string]json.RawMessage
	var s Secrets
	return json.Unmarshal(b, &fields) == nil && slices.Equal(slices.Sorted(maps.Keys(fields)), format0Fields) &&
		json.Unmarshal(b, &s) == nil && s.hasKeys()
}

// hasKeys reports whether s has everything that a node needs in order to start.
func (s Secrets) hasKeys() bool {
	return s.Coop != record.ID{} && s.Device != Secret{} && s.Transport != Secret{} && s.Network != Secret{}
}

// hasUnknownFields reports whether the JSON object b, either plain secrets or
// their encrypted envelope, has a field that this program does not know. Writing
// such secrets back would lose that field.
func hasUnknownFields(b []byte) bool {
	var fields map[string]json.RawMessage
	if json.Unmarshal(b, &fields) != nil {
		return false
	}
	newValue := func() any { return new(Secrets) }
	if _, encrypted := fields["guard"]; encrypted {
		newValue = func() any { return new(wrapping) }
	}
	// Fields are tried one by one, so that a malformed field cannot hide an unknown one.
	for name, value := range fields {
		one, _ := json.Marshal(map[string]json.RawMessage{name: value}) // value is valid JSON
		strict := json.NewDecoder(bytes.NewReader(one))
		strict.DisallowUnknownFields()
		if json.Unmarshal(one, newValue()) == nil && strict.Decode(newValue()) != nil {
			return true
		}
	}
	return false
}
