package filesync

import (
	"context"
	"encoding/base32"
	"regexp"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

// notePrefix starts a note and carries its version. A note lists the heads that a computer holds,
// as text that a person can pass on. There are few heads, because each record builds on all that
// its author had. The rest of the note is a [wire.Bundle] message in base32, so a QR code has room
// for about 80 heads.
const notePrefix = "have1"

// formatVersion is the version of the formats of notes and parcels.
const formatVersion = 1

var noteEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// Have returns the co-op's id and a note that describes what this node holds.
func (s Syncer) Have(ctx context.Context) (coop record.ID, note string, err error) {
	var heads []record.ID
	err = s.read(ctx, func() error {
		h := s.Replica.Coop().History()
		for _, ref := range s.Replica.Frontier() {
			heads = append(heads, h.ID(ref))
		}
		return nil
	})
	return s.DataDir.Secrets().Coop, s.Note(heads), err
}

// AskingForPhotos returns a note of this node that also asks for its missing photos and attachments.
func (s Syncer) AskingForPhotos(ctx context.Context, note string) (string, error) {
	held, err := s.ReadNote(note)
	if err != nil {
		return "", err
	}
	wanted, err := s.wanted(ctx)
	return s.Note(append(held, wanted...)), err
}

// Note returns the note for a computer that holds these records and their ancestors.
func (s Syncer) Note(held []record.ID) string {
	held = record.SortIDs(append([]record.ID{}, held[:min(len(held), wire.MaxTips)]...))
	head := wire.Bundle{Coop: s.DataDir.Secrets().Coop, Assumes: held}
	return notePrefix + noteEncoding.EncodeToString(wire.Encode(head))
}

// ReadNote returns the records that a note lists. It ignores case and white space. An empty note
// lists no records.
func (s Syncer) ReadNote(note string) ([]record.ID, error) {
	note = strings.ToLower(strings.Join(strings.Fields(note), ""))
	if note == "" {
		return []record.ID{}, nil
	}
	if version, ok := noteVersion(note); ok && version > formatVersion {
		return nil, reason.New("bundle/note-version", version, formatVersion)
	}
	typed, begins := strings.CutPrefix(note, notePrefix)
	b, err := noteEncoding.DecodeString(typed)
	if err != nil || !begins {
		return nil, reason.New("bundle/note")
	}
	m, err := wire.Decode(b)
	said, ok := m.(wire.Bundle)
	switch {
	case err != nil || !ok:
		return nil, reason.New("bundle/note")
	case said.Coop != s.DataDir.Secrets().Coop:
		return nil, reason.New("bundle/other-note")
	}
	return said.Assumes, nil
}

// notePrefixPattern matches the start of a note of any version.
var notePrefixPattern = regexp.MustCompile(`^have([0-9]{1,4})[a-z]`)

// noteVersion returns the version that a lowercase note declares in its prefix.
func noteVersion(note string) (version int, ok bool) {
	match := notePrefixPattern.FindStringSubmatch(note)
	if match == nil {
		return 0, false
	}
	version, err := strconv.Atoi(match[1])
	return version, err == nil
}
