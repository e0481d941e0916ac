package decide

import (
	"coop/cmd/coop/internal/cli"
	"coop/ui/api/decideapi"
)

// printHearing warns if the response of the accused is no longer what the voters saw.
func printHearing(t *cli.Terminal, h *decideapi.Hearing) {
	if h == nil {
		return
	}
	if h.Incomplete {
		t.PrintFields("warning", t.Tr("part of the response from %s may have been hidden or erased", h.Who.Name))
	}
	if h.Changed {
		t.PrintFields("warning", t.Tr("the response from %s was changed after voting ended", h.Who.Name))
	}
	for _, text := range h.AtDecision {
		t.PrintFields("original", text)
	}
}
