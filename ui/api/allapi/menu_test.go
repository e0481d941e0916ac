package allapi

import (
	"testing"

	"coop/crdt/rules/menu"
)

func TestEveryPartHasALabel(t *testing.T) {
	for _, p := range menu.Parts() {
		if partLabels[p] == nil {
			t.Errorf("the part %q has no label", p)
		}
	}
}
