package allapi

import (
	"testing"

	"coop/crdt/rules/menu"
	"coop/node/service"
)

func TestEveryPartHasALabel(t *testing.T) {
	for _, p := range menu.Parts() {
		if service.PartLabels[p] == nil {
			t.Errorf("the part %q has no label", p)
		}
	}
}
