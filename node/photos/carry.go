package photos

import (
	"slices"

	"coop/crdt/record"
	"coop/sync/replica"
)

// Carry requests blobs for a peer that reaches their holders only through this node. They are fetched only if a
// listing or an attachment refers to them, and are cached like those that the user views.
func (p *Photos) Carry(ids []record.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		if len(p.peersWant) < replica.SoughtMost && !p.store.Has(id) && !p.Attachments.store.Has(id) {
			p.peersWant = append(p.peersWant, id)
			p.wake()
		}
	}
}

func (p *Photos) takePeersWant() (ids []record.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	ids, p.peersWant = p.peersWant, nil
	return ids
}

// addCarried adds those of asked that are not fetched anyway to a list of the latest such blobs.
func addCarried(carried, asked []record.ID, priorityOf func(record.ID) priority) []record.ID {
	for _, id := range slices.Backward(asked) { // a peer asks for the most wanted first
		if priorityOf(id) == priorityLow && !slices.Contains(carried, id) {
			carried = append(carried[max(0, len(carried)+1-maxViewed):], id)
		}
	}
	return carried
}
