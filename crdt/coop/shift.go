package coop

// shiftRules is the [module] for work shifts.
type shiftRules struct{ noRules }
