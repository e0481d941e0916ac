package deal

import (
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

const (
	// ReviewSchemaName is the schema of the erasable document that holds a review.
	ReviewSchemaName = "review"

	// MaxReviewLen is the maximum length of a review's text, in Unicode code points.
	MaxReviewLen = 1000

	// ReviewWait is how long a review stays sealed if the other party writes none. No rule reads it.
	ReviewWait = 14 * 24 * time.Hour

	maxSealedLen = 6000 // the longest review, encrypted and in base64
	idLen        = 52   // the text form of an ID
)

// ReviewSchema returns the schema of a review. Its author creates it with only "about", the deal,
// and "sealed", a copy that nobody else can decrypt. An edit later publishes the other fields.
func ReviewSchema() document.Schema {
	return document.Schema{Name: ReviewSchemaName, Fields: []document.Field{
		{Name: "about", Type: document.String, MaxLen: idLen, Write: document.ByOwner},
		{Name: "sealed", Type: document.String, MaxLen: maxSealedLen, Write: document.ByOwner},
		{Name: "salt", Type: document.String, MaxLen: idLen, Write: document.ByOwner},
		{Name: "recommends", Type: document.Bool, Write: document.ByOwner},
		{Name: "text", Type: document.String, MaxLen: MaxReviewLen, Write: document.ByOwner},
	}}
}

// Review is one party's opinion of the other after a deal.
type Review struct {
	_          struct{}  `cbor:",toarray"`
	Salt       record.ID // random, so that the review cannot be guessed from its hash
	Recommends bool
	Text       string
}

// Hash returns the commitment to r as the review of a deal by one of its parties.
func (r Review) Hash(deal, author record.ID) record.ID {
	return record.DomainReview.Hash(record.Marshal([]any{deal, author, r}))
}

// Ops returns the edit that publishes r in its document.
func (r Review) Ops() []document.Op {
	return []document.Op{
		document.Delete("sealed"), document.Put("salt", r.Salt.String()),
		document.PutBool("recommends", r.Recommends), document.Put("text", r.Text),
	}
}

// Published returns the review in a document, if that is the one to which c committed.
func (c Commitment) Published(deal record.ID, v document.Value) (Review, bool) {
	salt, err := record.ParseID(v.Text("salt"))
	r := Review{Salt: salt, Recommends: v.Bool("recommends"), Text: v.Text("text")}
	if err != nil || v.Schema != ReviewSchemaName || r.Hash(deal, c.By) != c.Hash {
		return Review{}, false
	}
	return r, true
}

func (c change) review(b ReviewBody) error {
	d, err := c.find(b.Deal)
	if err != nil {
		return err
	}
	if !d.Completed() {
		return reason.New("review/too-early")
	}
	if _, done := d.Commitment(c.by); done {
		return reason.New("review/twice")
	}
	promise := Commitment{By: c.by, Act: c.Act, Time: c.Time, Hash: b.Hash, Doc: b.Doc}
	d.Reviews = append(slices.Clone(d.Reviews), promise)
	c.put(d)
	rank := int64(c.Commitments())
	c.reviewed.Put(table.Link{Under: d.Other(c.by), Rank: rank, ID: d.ID}, true)
	c.reviewers.Put(table.Link{Under: c.by, Rank: rank, ID: d.ID}, true)
	return nil
}
