//go:build cgo

package crosscheck_test

import (
	"testing"

	"coop/crdt/document"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
)

// The connection that nodetest uses has no buffer. One of these lengths fills the decoder's buffer exactly, so that
// the decoder would not read anything that followed the message.
func TestExportsOfEveryLengthNeedNoBuffer(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	id, _ := ana.Offers("Apples")
	var steps document.Steps
	if err := ana.Read(t.Context(), func(v *view.View) { steps, _ = v.Coop.Library().Steps(id) }); err != nil {
		t.Fatal(err)
	}
	for padding := range 2100 {
		if _, err := ana.Checker.Export(t.Context(), steps); err != nil {
			t.Fatalf("with %d more bytes: %v", padding, err)
		}
		steps.Schema.Name += "x"
	}
}
