package coop

import (
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
)

// The limits of one [Coop.EvidenceStep], which keep it to about 15 ms.
const (
	maxStepRecords = 2048
	maxStepBytes   = 2 << 20 // the record that exceeds it is the last
)

// EvidenceScope says what an evidence file is about, and which bodies it has. It never has those of sealed texts and
// their keys, because the file may outlive the readers' keys.
type EvidenceScope struct {
	Subject string

	// Excerpt is set for an outsider. The records of erasable documents, which no rule reads, are then reduced to
	// their headers. Keep lists the exceptions, each as a record or as a whole document.
	Excerpt bool
	Keep    []record.ID
}

// EvidenceHead returns what precedes the records in an evidence file. See [Coop.Evidence] for the format.
func (c *Coop) EvidenceHead(subject string) []byte {
	head := []byte(evidenceMagic + subject + "\n")
	if c.h.Len() > 0 && c.isUpgraded() {
		head = append(head, evidenceGuard...)
	}
	return head
}

// EvidenceStep returns the next part of an evidence file that has from records so far and will have total, which this
// node must hold. It also returns how many the file then has. Records may be added to the co-op between two steps.
func (c *Coop) EvidenceStep(scope EvidenceScope, from, total int) (part []byte, next int) {
	kept := map[record.ID]bool{}
	for _, id := range scope.Keep {
		kept[id] = true
		for _, ref := range c.Library().History(id) {
			kept[c.h.ID(ref)] = true
		}
	}
	hidesSealed := scope.Excerpt || c.HasSealed()
	end := min(total, from+maxStepRecords)
	for next = from; next < end && len(part) < maxStepBytes; next++ {
		r := c.load(history.Ref(next))
		isLeftOut := scope.Excerpt && document.Erasable(r.Kind) && !kept[r.ID]
		if isLeftOut || (hidesSealed && c.contents.isSealed(r.ID)) {
			r = r.Erase()
		}
		part = appendFramed(part, r.Encode())
	}
	return part, next
}
