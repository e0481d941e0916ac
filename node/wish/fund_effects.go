package wish

// fundEffects describes the effects that concern funds and expenses.
var fundEffects []effectSpec
