package proposal

// bankEffects are the effects that concern bank and cash accounts.
var bankEffects = map[string]effectSpec{}
