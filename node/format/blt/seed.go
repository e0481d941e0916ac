package blt

import (
	"crypto/sha256"
	"encoding/hex"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/tally"
)

// seedComment matches the line in which [Write] gives the seed of a poll's lots.
var seedComment = lazy.Regexp(`(?i)^#\s*coop\s+seed:\s*(.*)`)

// readSeed notes the seed if a line gives one.
func (p *parser) readSeed(line string) error {
	match := seedComment().FindStringSubmatch(line)
	if match == nil {
		return nil
	}
	b, err := hex.DecodeString(match[1])
	if err != nil || len(b) != len(tally.Seed{}) || (p.Seed != nil && *p.Seed != tally.Seed(b)) {
		return reason.New("blt/seed")
	}
	p.Seed = new(tally.Seed(b))
	return nil
}

// SeedForLots returns the file's own seed, or else the SHA-256 of the file as [Write] would write it. That does not
// depend on its encoding, layout or comments, or on the order of its ballots.
func (f File) SeedForLots() tally.Seed {
	if f.Seed != nil {
		return *f.Seed
	}
	c, votes, _ := f.Contest(tally.TypeRank) // every ballot fits this type
	return sha256.Sum256(Write(f.Title, c, votes))
}
