package activity_test

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/frozen"
)

var (
	freezeRules = flag.Int64("freeze", 0, "write histories for this `version` of the rules")
	freezeInto  = flag.String("into", "", "the `folder` for those histories")
)

// TestFreeze writes the histories that tools/freeze.sh then gives to a release.
func TestFreeze(t *testing.T) {
	rules := *freezeRules
	if rules == 0 {
		t.Skip("run by tools/freeze.sh")
	}
	save := func(name string, seed uint64, w *world) {
		file := fmt.Sprintf("rules-%d-%s-%d.json.zst", rules, name, seed)
		must(frozen.New(rules, w.written, w.keys).Write(filepath.Join(*freezeInto, file)))
	}
	seen := newCoverage(rules)
	seen.wanted = slices.DeleteFunc(seen.wanted, func(outcome string) bool {
		ofRecord := strings.HasPrefix(outcome, "accepted") || strings.HasPrefix(outcome, "rejected")
		return rules == 1 && (!ofRecord || outcome == "accepted effect "+proposal.EffectRules) // these need rules 2
	})
	for seed := uint64(0); seed < 2*extraSeeds && (seed < 2 || len(seen.missing()) > 0); seed++ {
		run(t, seed, rules, rules, func(w *world) {
			if w.People().Rules != rules { // by a distorted upgrade; the reasons then name the program's own version
				return
			}
			missing := len(seen.missing())
			if seen.count(w); seed < 2 || len(seen.missing()) < missing {
				if seed == 0 {
					w.writeMalformed()
				}
				save("mixed", seed, w)
			}
		})
	}
	if missing := seen.missing(); len(missing) > 0 {
		t.Errorf("the histories lack %q", missing)
	}
	if rules > 1 {
		run(t, 2, rules-1, rules, func(w *world) { save("upgrade", 2, w) })
	}
	for seed := range uint64(4) {
		w := newWorld(seed, rules)
		w.writeRivalReplacements()
		save("tellers", seed, w)
	}
	for seed := uint64(0); seed < 8 && member.Helpers.In(rules); seed++ {
		save("partition", seed, runGuard(t, seed, rules).world)
	}
}

// hasLaterEffect reports whether a record opens a poll with an effect that the co-op's rules lack. Releases 0.4 and 0.5
// gave such a poll another reason than the release before, so no single release can judge an upgrade that has one.
func (w *world) hasLaterEffect(kind string, body []byte) bool {
	var b proposal.PollBody
	if kind != proposal.KindPoll || record.UnmarshalFields(body, &b, member.Rules) != nil {
		return false
	}
	for _, option := range b.Options {
		b.Effects = append(b.Effects, option.Effects...)
	}
	return slices.ContainsFunc(b.Effects, func(e proposal.EncodedEffect) bool {
		return proposal.Effect{Kind: e.Kind}.Since() > w.People().Rules
	})
}

// writeMalformed writes each kind, and an unknown one, with bodies that no encoder gives. Most are damaged copies of
// the kind's last accepted body.
func (w *world) writeMalformed() {
	w.commit()
	last, s := map[string]*record.Record{}, w.State()
	for _, r := range w.written {
		if _, rejected := s.Problem(r.ID); !rejected {
			last[r.Kind] = r
		}
	}
	for _, kind := range append(slices.Clip(kinds), "unknown/kind") {
		device, bodies := w.People().Tellers[0], [][]byte{nil, {0xff}, {0x80}}
		if r := last[kind]; r != nil && len(r.Body) > 0 {
			bodies = append(bodies, r.Body[:len(r.Body)-1], append(slices.Clip(r.Body), 0))
			var fields []cbor.RawMessage
			if cbor.Unmarshal(r.Body, &fields) == nil {
				bodies = append(bodies, record.Marshal(append(fields, record.Marshal([]int{99, 1}))))
			}
			if w.People().Stands(r.Device) {
				device = r.Device
			}
		}
		for _, body := range bodies {
			if r, pen := w.sign(device, w.State(), kind, body); w.deliver(r) {
				w.pens[device] = pen
			}
		}
		w.commit()
	}
}

// writeRivalReplacements has members who are not up to date replace the tellers, while the membership changes.
func (w *world) writeRivalReplacements() {
	for range 6 {
		stale := w.State()
		for range 3 {
			w.attempt(oneOf(w, member.KindInvite, member.KindAdmit, member.KindDeviceAdd), true)
			w.commit()
			for device, body := range w.candidates(stale, member.KindForcedChange, 20, true) {
				w.write(device, stale, member.KindForcedChange, body)
				break
			}
		}
		w.decideOn(proposal.EffectMembers, true)
		w.commit()
	}
}
