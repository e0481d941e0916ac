package proposal

// dealEffects are the effects that concern deals, stock and reviews.
var dealEffects = map[string]effectSpec{}
