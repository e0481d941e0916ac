package api

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/ui/api/internal/ical"
)

// writeYearEvents writes the deadlines for the user's objections to corrections. Those who keep or audit the accounts
// also get the last day of the financial year, on which stock and cash are counted.
func writeYearEvents(w *ical.Writer, v *View) {
	for c := range v.State.Bank.OpenCorrections() {
		if c.Status == bank.StatusAsking && c.Debtor == v.Me.ID {
			summary := v.label(reason.New("task/answer-correction", desk.CorrectedAmount(v.State, c)))
			w.Event("objection", c.ID, "DTSTART:"+v.entryCorrection(c).Until.Format(ical.TimeFormat), summary)
		}
	}
	keepsBooks := v.Me.Holds(member.Treasurer) || v.Me.Holds(member.Auditor)
	if keepsBooks && v.State.Bank.Accounts.Len() > 0 {
		y := v.State.YearEnv().Of(v.Today())
		day := "DTSTART;VALUE=DATE:" + strings.ReplaceAll(y.LastDay().String(), "-", "")
		w.Event("year", desk.YearID(v.State, y), day, v.label(reason.New("year/last-day", y.Name())))
	}
}
