package proposal

// joiningEffects are the effects that concern agreements, admission and suspension.
var joiningEffects = map[string]effectSpec{}
