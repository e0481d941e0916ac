// Package banking has the commands, queries and tasks for the co-op's bank accounts and cash boxes: adding an account,
// importing a statement, entering and assigning lines, and payouts. It also covers entries between categories, and
// corrections of what is booked.
//
// A command that enters something gives its first signature, and the entry waits for a second signer; see
// [ConfirmBankEntries] and [ReviewBookEntry]. Other subjects sign their own lines with [BookLines]. Package
// [coop/node/service/banking/reconcile] plans the import of a statement.
package banking
