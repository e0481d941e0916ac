package proposal

// pollEffects are the effects that concern polls.
var pollEffects = map[string]effectSpec{
	EffectFill:    fillEffect,
	EffectMandate: mandateEffect,
}
