package coop

// classRules is the [module] for classes of member.
type classRules struct{ noRules }
