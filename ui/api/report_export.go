package api

import (
	"cmp"
	"context"
	"io"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
	"coop/node/report"
)

// LedgerFileQ requests the whole ledger in another program's format.
type LedgerFileQ struct {
	Format string `json:"format,omitempty"` // hledger, which is the default, beancount or valueflows
}

func (q LedgerFileQ) format() report.Format { return cmp.Or(report.Format(q.Format), report.Hledger) }

// FileName returns the usual name for the file, or "" if the format is unknown.
func (q LedgerFileQ) FileName() string {
	return map[report.Format]string{
		report.Hledger: "ledger.journal", report.Beancount: "ledger.beancount", report.ValueFlows: "valueflows.jsonld",
	}[q.format()]
}

// writeLedgerFile writes from a snapshot, so that a slow reader does not hold up the node.
func (s *Server) writeLedgerFile(ctx context.Context, q LedgerFileQ, to io.Writer, begin func(int)) error {
	if q.FileName() == "" {
		return reason.New("report/format", q.Format)
	}
	var export report.Export
	err := s.readKnown(ctx, func(d *desk.Desk) error {
		export = s.exportOf(d)
		return nil
	})
	if err != nil {
		return err
	}
	begin(export.State.Records)
	return export.Write(to, q.format())
}

// exportOf returns an export that stays valid outside the event loop. It looks up now whatever needs the history.
func (s *Server) exportOf(d *desk.Desk) report.Export {
	budgets := map[record.ID]string{}
	for _, u := range d.State.People.Units {
		for _, p := range d.State.Ledger.Statement(ledger.Treasury(d.State.People, u.Code), 0) {
			if purpose := d.PaymentPurpose(p); purpose != "" {
				budgets[p.ID] = purpose
			}
		}
	}
	now, hidden := s.viewOf(d), map[record.ID]bool{}
	for id, l := range d.State.Listings.All() {
		if now.isHidden(id, l.Owner) {
			hidden[id] = true
		}
	}
	v := s.detachedView(d)
	return report.Export{
		State: d.State, Founded: now.recordTime(d.State.People.Coop), Zone: time.Local, Hidden: hidden,
		Name:    func(owner record.ID) string { return desk.NameOf(v.State, owner) },
		Purpose: purposeOr(v, func(p ledger.Payment) string { return budgets[p.ID] }),
	}
}

// purposeOr returns a function that says why the rules made a payment, and asks otherwise about any other payment.
func purposeOr(v *View, otherwise func(ledger.Payment) string) func(ledger.Payment) string {
	return func(p ledger.Payment) string {
		if _, what := v.PaymentCause(p); what != nil {
			return v.speaker.Text(*what)
		}
		return otherwise(p)
	}
}

// detachedView returns a view that has only the state, and so stays valid outside the event loop.
func (s *Server) detachedView(d *desk.Desk) *View {
	return s.viewOf(&desk.Desk{State: d.State, Me: d.Me, Device: d.Device, Now: d.Now})
}
