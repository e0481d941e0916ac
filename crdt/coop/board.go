package coop

// boardRules is the [module] for boards and committees.
type boardRules struct{ noRules }
