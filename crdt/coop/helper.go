package coop

// helperRules is the [module] for acting for someone else.
type helperRules struct{ noRules }
