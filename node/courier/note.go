package courier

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

// A note says what a computer holds, for a person to hand over: the records without a child. They are a few, for who
// writes goes on from all that was there. It is a bundle's first message in letters and digits, so a QR code has room
// for some 80 of them.
const noteBegins = "have1"

// formatVersion is the version of the formats of notes and parcels.
const formatVersion = 1

var letters = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// Have returns the co-op, and a note of what this node holds.
func (c Courier) Have(ctx context.Context) (coop record.ID, note string, err error) {
	var heads []record.ID
	err = c.look(ctx, func() error {
		h := c.Replica.Coop().History()
		for _, ref := range h.Heads() {
			heads = append(heads, h.ID(ref))
		}
		return nil
	})
	return c.Home.Secrets().Coop, c.Note(heads), err
}

// Note returns the note of who holds some records with their past.
func (c Courier) Note(held []record.ID) string {
	held = record.SortIDs(append([]record.ID{}, held[:min(len(held), wire.MaxTips)]...))
	return noteBegins + letters.EncodeToString(wire.Encode(wire.Bundle{Coop: c.Home.Secrets().Coop, Assumes: held}))
}

// ReadNote returns what a note says; of none, that nothing is held.
func (c Courier) ReadNote(note string) ([]record.ID, error) {
	note = strings.ToLower(strings.Join(strings.Fields(note), ""))
	if note == "" {
		return []record.ID{}, nil
	}
	if version, ok := noteVersion(note); ok && version > formatVersion {
		return nil, reason.New("bundle/note-version", version, formatVersion)
	}
	typed, begins := strings.CutPrefix(note, noteBegins)
	b, err := letters.DecodeString(typed)
	if err != nil || !begins {
		return nil, reason.New("bundle/note")
	}
	m, err := wire.Decode(b)
	said, ok := m.(wire.Bundle)
	switch {
	case err != nil || !ok:
		return nil, reason.New("bundle/note")
	case said.Coop != c.Home.Secrets().Coop:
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
