package wish

// bankEffects describes the effects that concern bank and cash accounts.
var bankEffects []effectSpec
