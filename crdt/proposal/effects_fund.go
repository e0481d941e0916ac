package proposal

// fundEffects are the effects that concern funds, expense claims and budget rounds.
var fundEffects = map[string]effectSpec{}
