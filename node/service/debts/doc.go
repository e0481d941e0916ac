// Package debts works out what is owed to and by the co-op, and which lines of its bank accounts have paid it. It
// covers invoices, orders, expense claims, dues, wages and sales, and has no commands.
//
// [AllUnpaid] lists what waits for a line, a [Pairer] chooses the debts that a new line names, and
// [OwedCache.Settlement] says how far one is paid. [MaybePaid] and [OwedCache.CountsTwice] warn of money that the books
// may have twice.
//
// A line that names no debt is paired by assumption, so a later line can change a result. Mind the signs: an [Owed] is
// positive if the co-op has to pay, and an [Unpaid], like a line, is then negative.
package debts
