package computer

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/service/orders"
	"coop/node/view"
)

// upgradeSummaries describe what later rules change for every co-op. Each applies to those that gain its feature.
var upgradeSummaries = []struct {
	feature member.Feature
	says    *reason.Reason
}{
	{member.Trading, reason.New("adopt/trading")},
	{member.Bookkeeping, reason.New("adopt/bookkeeping")},
	{member.OrderCorrections, reason.New("adopt/more-features")},
	{member.Allowances, reason.New("adopt/allowances")},
	{member.GoodStanding, reason.New("adopt/safeguards")},
	{member.BoundConsents, reason.New("adopt/bound-consents")},
	{member.IndependentSigners, reason.New("adopt/independent-signers")},
	{member.IndependentSigners, reason.New("adopt/helpers")},
	{member.ConfirmedLinks, reason.New("adopt/confirmed-links")},
	{member.TwoWayCosts, reason.New("adopt/two-way-costs")},
	{member.TwoWayCosts, reason.New("adopt/declined-refunds")},
	{member.LastVoter, reason.New("adopt/last-voter")},
	{member.ExpiringData, reason.New("adopt/expiring-data")},
	{member.FairMeetings, reason.New("adopt/fair-meetings")},
	{member.FairMeetings, reason.New("adopt/opposed-elections")},
	{member.OrderSeries, reason.New("adopt/weekly-orders")},
	{member.BooksInAnyOrder, reason.New("adopt/any-order")},
	{member.KeptYears, reason.New("adopt/kept-years")},
	{member.LastingReplacements, reason.New("adopt/lasting-replacements")},
	{member.DeclaredResults, reason.New("adopt/declared-results")},
	{member.SettledBoards, reason.New("adopt/settled-boards")},
	{member.BoardConsents, reason.New("adopt/board-consents")},
	{member.SeenSignatures, reason.New("adopt/seen-signatures")},
	{member.SealedTexts, reason.New("adopt/sealed-texts")},
	{member.DatedPayments, reason.New("adopt/dated-payments")},
	{member.KeptBylaws, reason.New("adopt/kept-bylaws")},
	{member.SettledOrders, reason.New("adopt/settled-orders")},
	{member.ClientWork, reason.New("adopt/billing")},
	{member.ClientWork, reason.New("adopt/clients")},
	{member.ClientWork, reason.New("adopt/wages")},
	{member.SettledBooks, reason.New("adopt/settled-books")},
	{member.Networks, reason.New("adopt/networks")},
	{member.NetworkRequests, reason.New("adopt/network-requests")},
	{member.NetworkUnits, reason.New("adopt/network-units")},
	{member.FiledReturns, reason.New("adopt/filed-returns")},
	{member.Departures, reason.New("adopt/departures")},
	{member.Renaming, reason.New("adopt/renaming")},
	{member.LateWeights, reason.New("adopt/late-weights")},
	{member.CompleteReturns, reason.New("adopt/complete-returns")},
	{member.ChosenPeople, reason.New("adopt/chosen-people")},
	{member.Dismissals, reason.New("adopt/dismissals")},
	{member.DatedDepartures, reason.New("adopt/dated-departures")},
	{member.BudgetPurchases, reason.New("adopt/budget-purchases")},
	{member.NewTellerDevices, reason.New("adopt/new-teller-devices")},
	{member.RulesAtMeetings, reason.New("adopt/rules-at-meetings")},
	{member.ManyWeights, reason.New("adopt/many-weights")},
	{member.CorrectedAttendance, reason.New("adopt/corrected-attendance")},
	{member.EditBases, reason.New("adopt/edit-bases")},
	{member.BookedServices, reason.New("adopt/booked-services")},
}

// gains reports whether adopting a version of the rules would give the co-op f.
func gains(v *view.View, version int64, f member.Feature) bool {
	return f.In(version) && !v.State.People.Has(f)
}

// UpgradeChanges returns what a version of the rules has that the co-op's rules lack. See also [UpgradeWarnings].
func UpgradeChanges(v *view.View, version int64) (changes []*reason.Reason) {
	for _, s := range upgradeSummaries {
		if gains(v, version, s.feature) {
			changes = append(changes, s.says)
		}
	}
	return changes
}

// UpgradeWarnings returns how adopting a version of the rules now would affect the co-op's own bylaws, roles and
// standing orders.
func UpgradeWarnings(v *view.View, version int64) (warnings []*reason.Reason) {
	before, after := v.State.People, v.State.People.Clone()
	if after.SetRules(version) != nil {
		return nil // the co-op has that version already
	}
	if member.CheckRules(version) != nil {
		warnings = append(warnings, reason.New("adopt/unknown", version))
	}
	if was, will := before.NoticePeriods(), after.NoticePeriods(); was != will && before.Has(member.Bookkeeping) {
		warnings = append(warnings, reason.New("adopt/share-notice", was, will))
	}
	if n := v.State.Orders.Standing.Len(); n > 0 && gains(v, version, member.StandingTerms) {
		warnings = append(warnings, reason.New("adopt/standing-orders", n))
	}
	for o := range v.State.Orders.Repeating() {
		other, ok := orders.SharesSeries(v, o)
		if ok && o.Number < other.Number && gains(v, version, member.SettledOrders) {
			warnings = append(warnings, reason.New("adopt/shared-series", o.Title, other.Title))
		}
	}
	if holders := before.Holders(member.Scrutineer); len(holders) > 0 && gains(v, version, member.MeetingVotes) {
		warnings = append(warnings, reason.New("adopt/scrutineers", holders))
	}
	if holders := before.Holders(member.Planner); len(holders) > 0 && gains(v, version, member.ClientWork) {
		warnings = append(warnings, reason.New("adopt/planners", holders))
	}
	if len(before.Tellers) == 1 && len(before.Voters()) > 1 && gains(v, version, member.PeriodWitness) {
		warnings = append(warnings, reason.New("adopt/period-witness"))
	}
	return warnings
}
