package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectTellers makes the devices in Keys the tellers (validators), in that order.
const EffectTellers = "tellers"

var tellersEffect = effectSpec{
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Keys: e.Keys} },
	checkForm: func(e Effect) error {
		sorted := slices.SortedFunc(slices.Values(e.Keys), record.Key.Compare)
		if len(slices.Compact(sorted)) != len(e.Keys) {
			return reason.New("effect/device-twice")
		}
		if n := len(e.Keys); n < 1 || n > member.MaxTellers {
			return reason.New("seat/number", n, member.MaxTellers)
		}
		return nil
	},
	checkRefs: func(people *member.State, e Effect) error {
		for _, k := range e.Keys {
			if !people.Devices.Has(k) {
				return reason.New("device/unknown", k)
			}
		}
		return nil
	},
	apply:    func(on Subjects, _ Proposal, e Effect) error { return on.People.SetTellers(e.Keys) },
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/tellers", e.Keys) },
}
