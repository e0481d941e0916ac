package coop

// booksRules is the [module] for levies, periods and shares.
type booksRules struct{ noRules }
