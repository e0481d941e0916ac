package start

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/archive"
	"coop/node/keys"
	"coop/node/successor"
)

// evidenceSubject is the subject that a predecessor's stored history shows when it is verified.
const evidenceSubject = "ledger"

// openProposalTexts returns the texts that the open proposals put to the vote.
// A text that cannot be read is left empty; the history says why.
func (o *Old) openProposalTexts(read func(proposal.Proposal) (string, error)) map[record.ID]string {
	texts := map[record.ID]string{}
	for id, p := range o.State.Proposals.Proposals.All() {
		if p.Status == proposal.StatusOpen {
			texts[id], _ = read(p)
		}
	}
	return texts
}

// CarryInto stores the predecessor's history in dataDir, along with the histories
// that the old data folder had imported, and a [successor.Plan] for everything that
// the founding record does not hold. dataDir must have its keys for the
// successor. The title begins the titles of the proposals that restore earlier
// decisions. Listings with photos are left to the caller.
func (o *Old) CarryInto(dataDir *keys.DataDir, title string, now time.Time) error {
	shelf := archive.Shelf(dataDir.PastDir())
	if err := o.keepHistory(shelf); err != nil {
		return err
	}
	from := successor.Source{
		State: o.State, Me: o.Me.ID, Text: func(p proposal.Proposal) string { return o.texts[p.ID] },
		Listings: slices.DeleteFunc(o.Drafts(now), func(d listing.Draft) bool { return len(d.Photos) > 0 }),
	}
	return successor.NewPlan(from, dataDir.Secrets().Coop, title).Save(shelf)
}

func (o *Old) keepHistory(shelf archive.Shelf) error {
	if o.DataDir != nil {
		earlier := archive.Shelf(o.DataDir.PastDir())
		for _, label := range earlier.All() {
			evidence, err := earlier.Evidence(label.ID)
			if err == nil {
				err = shelf.Keep(label, evidence)
			}
			if err != nil {
				return err
			}
		}
	}
	people := o.State.People
	return shelf.Keep(archive.Label{ID: people.Coop, Name: people.Name, Records: o.State.Records, Latest: o.latest},
		o.evidence)
}
