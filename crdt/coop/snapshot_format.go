package coop

import (
	"encoding/binary"
	"errors"
	"slices"

	"coop/crdt/history"
	"coop/crdt/rules/member"
)

// A format identifies the program that wrote a snapshot.
type format struct {
	version uint64 // its snapshotVersion
	rules   int64  // its [member.Rules]; it rejected all acts under later rules
}

var currentFormat = format{snapshotVersion, member.Rules}

// earlierFormats lists the releases whose snapshots an update keeps. For a co-op that has used nothing newer than such
// a release, this program writes the same bytes after the head. Tables that come with new rules do not change that,
// because they are written only once those are adopted.
//
// Remove a release when anything else changes, such as a row, an index or the list of schemas.
// TestKeptCachesEqualReplay in internal/lab/compat compares the caches in its fixture with a replay.
var earlierFormats = []format{
	{65, 8}, // 0.9
	{66, 9}, // 0.10
}

var errOutdatedWriter = errors.New("snapshot of a program that was too old for its records")

func (f format) isKnown() bool { return f == currentFormat || slices.Contains(earlierFormats, f) }

// isReadable reports whether f is known, and whether its program knew every kind among the first records of h that
// this program knows.
func (f format) isReadable(h *history.History, records int) bool {
	if !f.isKnown() {
		return false
	}
	for name, k := range kinds {
		if k.since <= f.rules {
			continue
		}
		if refs := h.OfKind(name); len(refs) > 0 && int(refs[0]) < records {
			return false
		}
	}
	return true
}

// missedRules reports whether an earlier program wrote a state under rules that it did not implement.
func (f format) missedRules(people *member.State) bool {
	return f != currentFormat && people.Rules > f.rules
}

// missedSchema reports whether an earlier program rejected a document for a schema that this one may have.
func (f format) missedSchema(contents Contents) bool {
	if f == currentFormat {
		return false
	}
	for _, p := range contents.Problems.All() {
		if p.Reason.Code == "document/unknown-schema" {
			return true
		}
	}
	return false
}

// graphHeadLen is the length of the prefix of a cached graph. It keeps what follows aligned.
const graphHeadLen = 8

// graphHead returns the prefix of a cached graph. It has the rules version, because a program that knows other record
// kinds may admit different records.
func (f format) graphHead() []byte {
	head := binary.BigEndian.AppendUint32(nil, uint32(f.version))
	return binary.BigEndian.AppendUint32(head, uint32(f.rules))
}

// cutGraphHead returns the format of a cached graph, which is zero if it has none, and what follows it.
func cutGraphHead(graph []byte) (f format, rest []byte) {
	if len(graph) < graphHeadLen {
		return format{}, nil
	}
	f.version = uint64(binary.BigEndian.Uint32(graph))
	f.rules = int64(binary.BigEndian.Uint32(graph[4:]))
	return f, graph[graphHeadLen:]
}
