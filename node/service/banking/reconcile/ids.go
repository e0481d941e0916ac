package reconcile

import (
	"coop/crdt/rules/bank"
	"coop/crdt/text"
	"coop/node/format/statement"
)

// bankID returns as much of the bank's ID of a line as a [Note] keeps.
func bankID(l statement.Line) string { return text.Begin(l.ID, maxNoteLen) }

// trustsIDs reports whether lines with different IDs are different payments. Some banks make up new IDs for each
// download. That shows when a file lacks a known ID on a day that it covers in full, by its dates or its balance.
func (p *planner) trustsIDs(opening *statement.Balance) bool {
	inFile := map[string]bool{}
	for i := range p.Lines {
		inFile[bankID(p.Lines[i].Line)] = true
	}
	first, last := p.days()
	if p.opensAsBooked(opening) {
		first--
	}
	for k, n := range p.notes {
		if n.ID != "" && !inFile[n.ID] && k.Account == p.Account.ID && first < k.Day && k.Day <= last {
			return false
		}
	}
	return true
}

// numberByID gives the lines the numbers of the known ones with their IDs.
func (g group) numberByID() {
	byID := map[string]bank.Key{}
	for _, known := range g.known {
		if id := g.notes[known.Key].ID; id != "" {
			byID[id] = known.Key
		}
	}
	for _, l := range g.lines {
		if k, ok := byID[bankID(l.Line)]; ok && g.notes[k].Text == noteText(l.Line) {
			g.take(l, []bank.Key{k})
		}
	}
}
