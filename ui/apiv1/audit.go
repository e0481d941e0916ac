package apiv1

import (
	"context"
	"net/http"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	evidence struct {
		Evidence []byte `json:"evidence"`
	}
	// audit is the result of verifying an export.
	audit struct {
		Coop       record.ID    `json:"coop"`
		Name       string       `json:"name"`
		Records    int          `json:"records"`
		Minuted    int          `json:"minuted"`
		Leader     record.ID    `json:"leader"`
		Latest     time.Time    `json:"latest"`
		Forked     []string     `json:"forked"`
		Reseatings []reseating  `json:"reseatings"`
		Proposal   *proposal    `json:"proposal,omitempty"`
		Ledger     *auditLedger `json:"ledger,omitempty"`
	}
	// auditLedger is a complete ledger response, with a version of its own.
	auditLedger struct {
		V int `json:"v"`
		ledger
	}
)

func getEvidence(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
	a, err := api.Ask(ctx, c, api.EvidenceR, api.EvidenceQ{Decision: r.URL.Query().Get("decision")})
	return evidence{a.Evidence}, err
}

func convertAudit(a api.Audited) audit {
	out := audit{
		Coop: a.Coop, Name: a.Name, Records: a.Records, Minuted: a.Minuted, Leader: a.Leader, Latest: a.Latest,
		Forked:     each(a.Forked, func(s api.Seat) string { return name(s.Member) + "/" + s.Device }),
		Reseatings: each(a.Reseatings, convertReseating),
	}
	if a.Proposal != nil {
		out.Proposal = new(convertProposal(*a.Proposal))
	}
	if a.Accounts != nil {
		balances := each(a.Accounts.Balances, convertBalance)
		out.Ledger = &auditLedger{1, ledger{balances, each(a.Payments, convertPayment)}}
	}
	return out
}
