package main

import "coop/ui/api"

// printHearing warns if the response of the accused is no longer what the voters saw.
func printHearing(t *terminal, h *api.Hearing) {
	if h == nil {
		return
	}
	if h.Incomplete {
		t.printFields("warning", t.tr("part of the response from %s may have been hidden or erased", h.Who.Name))
	}
	if h.Changed {
		t.printFields("warning", t.tr("the response from %s was changed after voting ended", h.Who.Name))
	}
	for _, text := range h.AtDecision {
		t.printFields("original", text)
	}
}
