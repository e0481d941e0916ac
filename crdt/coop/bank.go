package coop

// bankRules is the [module] for bank and cash accounts.
type bankRules struct{ noRules }
