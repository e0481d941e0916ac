package proposal

import (
	"fmt"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/elgamal"
)

// TrackingCode returns the first 80 bits of a valid ballot's Code, in a form that a voter can write down.
func (b SealedBallot) TrackingCode() string {
	return fmt.Sprintf("%x-%x-%x-%x-%x", b.Code[:2], b.Code[2:4], b.Code[4:6], b.Code[6:8], b.Code[8:10])
}

// ExportForBelenios returns a tar file with which belenios-tool can recount a decrypted poll. The state does not keep
// the proofs of ballots, so body must return the body of a record.
func (s *State) ExportForBelenios(poll record.ID, body func(record.ID) []byte) ([]byte, error) {
	x := s.SecrecyOf(poll)
	if !x.Decrypted() {
		return nil, reason.New("secret/not-counted")
	}
	c, ballots := s.ceremony(x.Key), make([]SecretBallotBody, len(x.Counted))
	for i, id := range x.Counted {
		if err := record.UnmarshalFields(body(id), &ballots[i], member.Rules); err != nil {
			return nil, fmt.Errorf("reading ballot %s: %w", id.Short(), err)
		}
	}
	return elgamal.Transcript{
		Ceremony: c.public(), Election: s.election(poll), Ballots: ballots,
		Sum: x.Sum, Shares: c.byTrustee(x.Shares), Totals: x.Totals,
	}.Export(), nil
}
