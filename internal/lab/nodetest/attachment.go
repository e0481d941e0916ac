package nodetest

import (
	"bytes"
	"math/rand/v2"

	"coop/crdt/rules/attachment"
	"coop/node/service/payments"
	"coop/node/view"
)

// PDF returns size incompressible bytes that start like a PDF. Different sizes share no blob.
func PDF(size int) []byte {
	b := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{byte(size), byte(size >> 8), byte(size >> 16)}).Read(b) // never fails
	copy(b, "%PDF-1.7\n")
	return b
}

// Uploads stores a file, and returns it with the part of a command that attaches it.
func (h *House) Uploads(name string, data []byte) (attachment.File, payments.Attached) {
	h.t.Helper()
	f, err := h.AddAttachment(name, bytes.NewReader(data))
	if err != nil {
		h.t.Fatal(err)
	}
	return f, payments.Attached{Attachments: &[]string{f.String()}}
}

// AwaitFile waits until the house has all of an attached file. It does not request it.
func (h *House) AwaitFile(f attachment.File) {
	h.t.Helper()
	h.Await(f.Name, func(v *view.View) bool { return v.HasAttachment(f) })
}
