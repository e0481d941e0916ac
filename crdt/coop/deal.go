package coop

// dealRules is the [module] for deals, stock and reviews.
type dealRules struct{ noRules }
