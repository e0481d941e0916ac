// Package parse reads the values that people type into commands and forms: dates, times, months, durations, whole
// numbers, percentages and IDs. Each kind has one function, so that every field accepts the same forms.
// docs/reference/input.md lists those forms.
//
// Values that depend on a co-op's state have their one reader beside that state: command.ReadAmount,
// orders.ReadQuantity, view.FindMember and view.FindAccount. view.View.Today says which day it is.
//
// All functions ignore surrounding space, and none reads the clock.
package parse
