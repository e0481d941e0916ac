package automerge

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/mr-tron/base58"

	"coop/crdt/record"
)

// A key names a document: its section of the index, a hyphen, and its ID or month.
type key string

const indexKey key = "index"

// The sections of the index.
const (
	listings  = "listings"
	drafts    = "drafts"
	proposals = "proposals"
	months    = "ledger"
)

func keyOf(section, name string) key { return key(section + "-" + name) }

func (k key) split() (section, name string) {
	section, name, _ = strings.Cut(string(k), "-")
	return section, name
}

// id returns the document's ID, or zero for the index and the ledger.
func (k key) id() record.ID {
	_, name := k.split()
	id, _ := record.ParseID(name)
	return id
}

const (
	urlScheme = "automerge:"
	idLen     = 16
)

// documentID returns automerge-repo's ID for the current copy of a document, in Base58Check.
func (s *store) documentID(k key, coop record.ID) string {
	seed := sha256.Sum256(fmt.Appendf(nil, "%s %s %d", s.Salt, k, s.Discarded[k]))
	id := append(idPrefix(coop), seed[:]...)[:idLen]
	sum := sha256.Sum256(id)
	sum = sha256.Sum256(sum[:])
	return base58.Encode(append(id, sum[:4]...))
}

// idPrefix starts each document ID of a co-op. Apps offer all their documents to all their peers, and the prefix
// tells a lost copy from an unrelated document.
func idPrefix(coop record.ID) []byte {
	sum := sha256.Sum256(coop[:])
	return sum[:6:6]
}

func belongsTo(documentID string, coop record.ID) bool {
	id, _ := base58.Decode(documentID)
	return bytes.HasPrefix(id, idPrefix(coop))
}
