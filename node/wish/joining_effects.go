package wish

// joiningEffects describes the effects that concern agreements, admission and suspension.
var joiningEffects []effectSpec
