package coop

// fundRules is the [module] for funds, expense claims and budget rounds.
type fundRules struct{ noRules }
