package proposal

// booksEffects are the effects that concern levies, periods and shares.
var booksEffects = map[string]effectSpec{}
