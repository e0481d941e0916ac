package coop

// shelfRules is the [module] for the shop shelf.
type shelfRules struct{ noRules }
