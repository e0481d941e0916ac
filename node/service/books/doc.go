// Package books has the commands, queries, tasks and effects for accounting periods and what is charged or paid with
// them: dues and other levies, audits, member shares, dividends, corrections by decision, and the accounts of former
// members. It also has the treasurer's tasks of paying budgets and settling final balances.
//
// A running node closes a period by itself when it is over, which charges its levies. Financial years are in package
// [coop/node/service/years].
package books
