package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
)

// ShareSetting reports whether two lists of effects set the same bylaw, name, credit limit, levy, pay rate or term of
// a network. The later decision then replaces the earlier.
func ShareSetting(a, b []Effect) bool {
	own := settingsOf(a)
	return own != nil && slices.ContainsFunc(settingsOf(b), func(s setting) bool { return slices.Contains(own, s) })
}

// setting identifies a value that a later decision replaces.
type setting struct {
	kind, name string
	who        record.ID
	from       int64 // a day or a month
}

func settingsOf(effects []Effect) (all []setting) {
	for _, e := range effects {
		switch e.Kind {
		case EffectBylaw, EffectCreditLimit, EffectName:
			all = append(all, setting{kind: e.Kind, name: e.Name + "/" + e.Unit, who: e.Member})
		case EffectNetwork:
			t := BodyOf[network.Terms](e)
			if !t.KeepsLimit {
				all = append(all, setting{kind: e.Kind, name: "limit"})
			}
			if !t.KeepsDelegates {
				all = append(all, setting{kind: e.Kind, name: "delegates"})
			}
		case EffectLevy:
			l := BodyOf[period.LevyBody](e)
			all = append(all, setting{kind: e.Kind, name: l.Name, from: l.From})
		case EffectPayRate:
			r := BodyOf[wage.Rate](e)
			all = append(all, setting{e.Kind, r.Class, r.Worker, int64(r.From)})
		}
	}
	return all
}
