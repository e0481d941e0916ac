package coop

// menuRules is the [module] for the parts that a co-op uses.
type menuRules struct{ noRules }
