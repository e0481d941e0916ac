package api

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/node/service/years"
	"coop/ui/api/internal/ical"
)

// writeYearEvents writes the deadlines for the user's objections to corrections. Those who keep or audit the accounts
// also get the last day of the financial year, on which stock and cash are counted.
func writeYearEvents(w *ical.Writer, pr *Presenter) {
	for c := range pr.State.Bank.OpenCorrections() {
		if c.Status == bank.StatusAsking && c.Debtor == pr.Me.ID {
			summary := pr.label(reason.New("task/answer-correction", accounts.CorrectedAmount(pr.State, c)))
			w.Event("objection", c.ID, "DTSTART:"+pr.entryCorrection(c).Until.Format(ical.TimeFormat), summary)
		}
	}
	keepsBooks := pr.Me.Holds(member.Treasurer) || pr.Me.Holds(member.Auditor)
	if keepsBooks && pr.State.Bank.Accounts.Len() > 0 {
		y := pr.State.YearEnv().Of(pr.Today())
		day := "DTSTART;VALUE=DATE:" + strings.ReplaceAll(y.LastDay().String(), "-", "")
		w.Event("year", years.YearID(pr.State, y), day, pr.label(reason.New("year/last-day", y.Name())))
	}
}
