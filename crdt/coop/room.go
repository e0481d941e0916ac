package coop

// roomRules is the [module] for votes at meetings.
type roomRules struct{ noRules }
