package decideapi

import (
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// SecretAudit shows how a secret poll was counted. Every proof behind it has been verified.
	SecretAudit struct {
		Trustees    []api.Who `json:"trustees"`     // who holds the poll's key
		Threshold   int       `json:"threshold"`    // number of trustees that can decrypt
		DecryptedBy []api.Who `json:"decrypted_by"` // trustees who sent a valid share
		FalseShares []api.Who `json:"false_shares"` // trustees who sent an invalid one
		// Ballots are those in the sum, sorted by tracking code. There are none before the close.
		Ballots []TrackedBallot `json:"ballots"`
		// Totals has the ticks in each box of each question, in Belenios's order. It is absent until they are known.
		Totals [][]int `json:"totals,omitempty"`
	}
	// TrackedBallot is an encrypted ballot that counts.
	TrackedBallot struct {
		Code   string    `json:"code"` // the tracking code
		Voter  api.Who   `json:"voter"`
		Record record.ID `json:"record"`
	}
	// BeleniosResponse is a tar file with which belenios-tool can recount a secret poll.
	BeleniosResponse struct {
		Archive []byte `json:"archive"`
	}
)

// AuditSecret returns nil unless the poll has a key and is counted with it.
func AuditSecret(pr *api.Presenter, poll record.ID) *SecretAudit {
	s := pr.State.Proposals
	x := s.SecrecyOf(poll)
	key, ok := s.Ceremonies.Get(x.Key)
	if !ok || !s.PollOf(poll).Encrypted() {
		return nil
	}
	out := &SecretAudit{
		Trustees: deviceOwners(pr, key.Trustees), Threshold: key.Threshold(), Totals: x.Totals,
		DecryptedBy: []api.Who{}, FalseShares: api.NonNil(deviceOwners(pr, x.False)), Ballots: []TrackedBallot{},
	}
	for _, share := range x.Shares {
		out.DecryptedBy = append(out.DecryptedBy, pr.SeatOf(share.Device).Member)
	}
	for _, id := range x.Counted {
		b, _ := s.SealedBallots.Get(id)
		_, voter := proposal.SecretBallotFor(recordBody(pr, id))
		out.Ballots = append(out.Ballots, TrackedBallot{b.TrackingCode(), pr.Who(voter), id})
	}
	slices.SortFunc(out.Ballots, func(a, b TrackedBallot) int { return strings.Compare(a.Code, b.Code) })
	return out
}

// recordBody returns the body of a record, or nil if there is no such record.
func recordBody(pr *api.Presenter, id record.ID) []byte {
	if ref, ok := pr.Coop.History().Find(id); ok {
		return pr.Load(ref).Body
	}
	return nil
}

func getBelenios(pr *api.Presenter, q api.IDRequest) (BeleniosResponse, error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return BeleniosResponse{}, err
	}
	archive, err := pr.State.Proposals.ExportForBelenios(p.ID, func(id record.ID) []byte { return recordBody(pr, id) })
	return BeleniosResponse{archive}, err
}
