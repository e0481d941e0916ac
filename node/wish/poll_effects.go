package wish

// pollEffects describes the effects that concern polls.
var pollEffects []effectSpec
