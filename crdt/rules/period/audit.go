package period

import (
	"cmp"
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// SignBody is the body with which an auditor approves a closed period and all earlier ones.
type SignBody struct {
	Period PeriodNumber `field:"1"`
	Digest record.ID    `field:"2"` // the [Period.Digest] that the auditor checked
	Note   string       `field:"3"`
}

// SignatureKey identifies an auditor's signature of a period.
type SignatureKey struct {
	_       struct{} `cbor:",toarray"`
	Period  PeriodNumber
	Auditor record.ID
}

// Compare orders keys by period, then by auditor.
func (k SignatureKey) Compare(o SignatureKey) int {
	return cmp.Or(k.Period.Compare(o.Period), k.Auditor.Compare(o.Auditor))
}

// Signature is an auditor's approval of a period.
type Signature struct {
	_      struct{} `cbor:",toarray"`
	Record record.ID
	Time   int64 // Unix milliseconds, by the auditor's clock
	Note   string
}

// Audited returns the latest audited period, or 0. All earlier periods are audited too.
func (s *State) Audited() PeriodNumber {
	for n := range s.Audits.Down(s.Closed()) {
		return n
	}
	return 0
}

// SignaturesOf iterates over a period's signatures, by auditor.
func (s *State) SignaturesOf(n PeriodNumber) iter.Seq2[record.ID, Signature] {
	return func(yield func(record.ID, Signature) bool) {
		for k, signature := range s.Signatures.From(SignatureKey{Period: n}) {
			if k.Period != n || !yield(k.Auditor, signature) {
				return
			}
		}
	}
}

// MaySign returns why a member cannot sign period n, or nil.
func (s *State) MaySign(by member.Member, n PeriodNumber) error {
	switch {
	case !by.Holds(member.Auditor):
		return reason.New("period/not-auditor", by.ID)
	case by.Holds(member.Treasurer):
		return reason.New("period/own-books", by.ID)
	case !s.Periods.Has(n):
		return reason.New("period/not-closed", uint32(n))
	case s.Signatures.Has(SignatureKey{Period: n, Auditor: by.ID}):
		return reason.New("period/signed-already", uint32(n), by.ID)
	}
	return nil
}

func (e Env) sign(by member.Member, r *record.Record, b SignBody) error {
	if err := cmp.Or(checkNote(b.Note), e.Books.MaySign(by, b.Period)); err != nil {
		return err
	}
	p, _ := e.Books.Periods.Get(b.Period)
	if b.Digest != p.Digest {
		return reason.New("period/other-digest", uint32(p.Number))
	}
	e.Books.Signatures.Put(SignatureKey{Period: p.Number, Auditor: by.ID},
		Signature{Record: r.ID, Time: r.Time, Note: b.Note})
	p.Signers++
	if int64(p.Signers) >= e.People.Bylaws.Number(member.Auditors) {
		e.Books.Audits.Put(p.Number, true)
	}
	e.Books.Periods.Put(p.Number, p)
	return nil
}
