// Package payroll has the commands, queries and tasks for workers' pay: rates that the members decide, monthly pay
// lists, back pay and advances.
//
// [NewPayList] drafts a month's [PayList] from the rates and the confirmed hours. It calculates gross pay only, and net
// pay comes from the payroll office; see [WageFigures]. A list is booked once it has two signatures, which [EnterWages]
// and [ReviewWages] give.
package payroll
