package wish

// booksEffects describes the effects that concern levies, periods and shares.
var booksEffects []effectSpec
