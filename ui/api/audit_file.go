package api

import (
	"bytes"
	"crypto/sha256"
	"io"

	"coop/crdt/coop"
)

// AuditFile returns the audit file with the co-op's first records, which it writes [InSteps].
func (pr *Presenter) AuditFile(scope coop.EvidenceScope, records int) ([]byte, error) {
	file, err := writeAuditFile(pr, scope, records, func() *bytes.Buffer { return new(bytes.Buffer) })
	if err != nil {
		return nil, err
	}
	return file.Bytes(), nil
}

// AuditFileHash is like [Presenter.AuditFile] for all records, and returns only the file's SHA-256 hash.
func (pr *Presenter) AuditFileHash(scope coop.EvidenceScope) ([]byte, error) {
	hash, err := writeAuditFile(pr, scope, pr.Coop.History().Len(), sha256.New)
	if err != nil {
		return nil, err
	}
	return hash.Sum(nil), nil
}

// auditProgress is an audit file that is being written.
type auditProgress[W io.Writer] struct {
	to      W   // a buffer or a hash, which cannot fail
	records int // how many have been written
}

// writeAuditFile writes an audit file to the result of newWriter. The number of records may grow between two steps.
func writeAuditFile[W io.Writer](pr *Presenter, scope coop.EvidenceScope, records int, newWriter func() W) (W, error) {
	head := pr.Coop.EvidenceHead(scope.Subject)
	key := [...]any{"audit file", string(head), scope.Excerpt} // new rules can change these, and the file starts again
	file, err := InSteps(pr, key, func(file *auditProgress[W]) (done bool, err error) {
		if file.records == 0 {
			file.to = newWriter()
			_, _ = file.to.Write(head)
		}
		var part []byte
		part, file.records = pr.Coop.EvidenceStep(scope, file.records, records)
		_, _ = file.to.Write(part)
		return file.records >= records, nil
	})
	return file.to, err
}
