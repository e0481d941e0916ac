package coop

// joiningRules is the [module] for agreements, admission and suspension.
type joiningRules struct{ noRules }
