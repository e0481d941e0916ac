package wish

// dealEffects describes the effects that concern deals.
var dealEffects []effectSpec
