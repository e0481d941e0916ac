package proposal

import (
	"maps"
	"slices"
)

// EffectKinds returns the kinds of effect of all versions of the rules, sorted. See [Effect.Since].
func EffectKinds() []string { return slices.Sorted(maps.Keys(effectSpecs)) }
