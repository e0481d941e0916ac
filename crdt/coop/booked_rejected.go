package coop

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/client"
)

// dueRejectedTexts returns the acts with which a device erases the texts that it wrote for a booked job, if the act
// that names them was rejected. No job has them, so [client.KindForget] would never reach them.
func (c *Coop) dueRejectedTexts(device record.Key) (due []Automatic) {
	unused := c.unusedJobTexts(device)
	if len(unused) == 0 {
		return nil
	}
	for id, p := range c.committed.Problems.All() {
		if p.Device != device || (p.Kind != client.KindBook && p.Kind != client.KindVisit) {
			continue
		}
		for _, doc := range textsNamedBy(c.load(c.find(id))) {
			if slices.Contains(unused, doc) && len(due) < maxDueErasures {
				due = append(due, Automatic{KindErase, record.Marshal(EraseBody{Doc: doc})})
			}
		}
	}
	return due
}

// unusedJobTexts returns the texts that a device wrote for booked jobs, and that are neither current nor erased. Each
// has the name of its role as its purpose, and is about the co-op.
func (c *Coop) unusedJobTexts(device record.Key) (unused []record.ID) {
	for _, purpose := range []string{client.PlannerRole, client.WorkerRole} {
		for doc := range c.contents.sealedUnder(sealedAbout+purpose, c.h.Coop()) {
			if c.h.At(c.find(doc)).Device != device {
				continue
			}
			if _, current := c.layer.Clients.JobOfText(doc); !current && !c.layer.Erasures.Has(doc) {
				unused = append(unused, doc)
			}
		}
	}
	return unused
}

// textsNamedBy returns the texts in an act that books a job or changes a visit. It ignores a malformed body.
func textsNamedBy(r *record.Record) []record.ID {
	if r.Kind == client.KindBook {
		b := fieldsBody[client.BookBody](r)
		return []record.ID{b.Customer, b.Notes}
	}
	b := fieldsBody[client.VisitBody](r)
	return []record.ID{b.Customer, b.Notes}
}
