// Package years has the commands, queries and tasks for financial years: the opening balance sheet, what a year's
// accounts still lack or may count twice, the auditors' signatures, and the adoption by the members.
//
// The rules read no clock, so a command that needs a year to be over must call [CheckYearOver]. [YearGaps] draws on
// most other subjects, which is why this package is near the top of the services.
package years
