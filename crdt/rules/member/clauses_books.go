package member

import "coop/crdt/reason"

// The names of the clauses about periods, shares and limits, which rules version 2 added.
const (
	PeriodFirst  = "period-first"  // the month in which periods start, such as 202701; unset for no periods
	PeriodMonths = "period-months" // the length of a period
	Auditors     = "auditors"      // how many auditors must sign a period
	ShareNotice  = "share-notice"  // how many further periods pass before returned shares are redeemed
	ShareOut     = "share-out"     // the percentage of the issued shares that one period may redeem
	LimitWarn    = "limit-warn"    // the percentage of a limit from which nodes warn, or 0 for never
	MaxBalance   = "max-balance"   // the highest balance that payments may give a person, or 0 for no maximum
	LimitGrowth  = "limit-growth"  // the percentage of a period's receipts that is added to a credit limit
	LimitCap     = "limit-cap"     // the credit limit at which that growth stops
)

// booksClauses are the clauses that concern periods, shares and limits.
var booksClauses = []Clause{
	{Name: PeriodFirst, Kind: ClauseNumber, Min: 202001, Max: 999912,
		Added: periodClause(reason.New("bylaw/period-first"))},
	{Name: PeriodMonths, Kind: ClauseNumber, Default: 1, Min: 1, Max: 12,
		Added: periodClause(reason.New("bylaw/period-months"))},
	{Name: Auditors, Kind: ClauseNumber, Default: 1, Min: 1, Max: 10,
		Added: periodClause(reason.New("bylaw/auditors"))},
	{Name: ShareNotice, Kind: ClauseNumber, Default: 12, Max: 120,
		Added: periodClause(reason.New("bylaw/share-notice"))},
	{Name: ShareOut, Kind: ClausePercent, Default: 10, Max: 100, Added: periodClause(reason.New("bylaw/share-out"))},
	{Name: LimitWarn, Kind: ClausePercent, Default: 80, Max: 100, Added: limitClause(reason.New("bylaw/limit-warn"))},
	{Name: MaxBalance, Kind: ClausePerUnit, Max: 1_000_000, Added: limitClause(reason.New("bylaw/max-balance"))},
	{Name: LimitGrowth, Kind: ClausePercent, Max: 100, Added: limitClause(reason.New("bylaw/limit-growth"))},
	{Name: LimitCap, Kind: ClausePerUnit, Default: 200, Max: 1_000_000,
		Added: limitClause(reason.New("bylaw/limit-cap"))},
}

func periodClause(label *reason.Reason) *Addition {
	return &Addition{Since: 2, Group: reason.New("bylaw/group-periods"), Label: label}
}

func limitClause(label *reason.Reason) *Addition {
	return &Addition{Since: 2, Group: reason.New("bylaw/group-limits"), Label: label}
}
