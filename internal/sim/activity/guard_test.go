package activity_test

import (
	"cmp"
	"flag"
	"fmt"
	"runtime/debug"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
	"coop/node/start"
)

var guarded = flag.Uint64("guarded", 40, "the number of co-ops that TestSignersAreInformedAndIndependent runs")

// TestSignersAreInformedAndIndependent runs random co-ops under each template. Every accepted consent must mean what it
// meant on its own ancestors, and every change of money, votes or roles must have the signers that [powers] demands.
// No single act may overturn an election, an audit or an approval, and undoing must restore what was there before.
// The books, orders and meetings have invariants of their own, in the files that hold their episodes.
func TestSignersAreInformedAndIndependent(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	compared := map[string]int{}
	for i := range *guarded {
		g := runGuard(t, *firstSeed+i, member.Rules)
		for fault, example := range g.faults {
			t.Errorf("-seed %d -guarded 1: %s: %s", *firstSeed+i, fault, example)
		}
		for kind, n := range g.compared {
			compared[kind] += n
		}
	}
	t.Logf("consents compared after a partition: %v", compared)
}

// TestGuardFindsTheHolesOfRules3 shows that the guard and its stories work.
func TestGuardFindsTheHolesOfRules3(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const maxSeeds = 200
	missing := []string{
		faultOtherChoice, faultOtherMotion, faultOtherCost, faultOtherDividend, faultUninformedLink, faultOwnCountersign,
		faultBothSides, faultInstantVoter, faultInterested, faultInventedIncome, faultCancelsAudit,
		faultUndoesApproval, faultHelperTotal,
	}
	for seed := uint64(0); seed < maxSeeds && len(missing) > 0 && !t.Failed(); seed++ {
		g := runGuard(t, seed, member.Helpers.Since())
		missing = slices.DeleteFunc(missing, func(fault string) bool {
			if g.faults[fault] != "" {
				t.Logf("seed %d: %s: %s", seed, fault, g.faults[fault])
			}
			return g.faults[fault] != ""
		})
	}
	if len(missing) > 0 {
		t.Errorf("%d co-ops did not show: %q", maxSeeds, missing)
	}
}

// guard is a co-op in which each person has a device on either side of a partition, and most members have none. Its
// own world is that of the teller, who is away during the partition.
type guard struct {
	*world
	sides [2]*world
	judge
}

func runGuard(t *testing.T, seed uint64, rules int64) (g *guard) {
	g = &guard{world: emptyWorld(seed, rules), judge: newJudge()}
	defer func() {
		if p := recover(); p != nil {
			t.Errorf("-seed %d -guarded 1: %v\n%s", seed, p, debug.Stack())
		}
	}()
	templates := start.Templates()[:4] // the members of a network are no people
	g.begin(rules, templates[int(seed)%len(templates)])
	g.playHalf(episodes)
	if g.People().Has(member.FairMeetings) {
		g.playHalf(episodesOfRules4)
		if g.chance(2) { // the other episodes need everyone
			g.play(departure)
		}
		if g.chance(8) { // all that follows it is slow
			g.play(largeImport)
		}
	}
	g.checkSeated(g.State())
	must(activity.CheckState(&g.State().Acts))
	return g
}

// begin sets up four members with devices and six without.
func (g *guard) begin(rules int64, template start.Template) {
	g.found(1)
	g.adopt(rules)
	var ids []record.ID
	for _, name := range []string{"Bo", "Cy", "Dee"} {
		g.take(invite, admitAs(name))
	}
	for id, m := range g.People().Members.All() {
		if !m.Full() {
			ids = append(ids, id)
		}
	}
	g.decide(proposal.Effect{Kind: proposal.EffectMembers, Members: ids})
	g.decide(g.bylawsOf(template)...)
	role := func(name string) proposal.Effect {
		return proposal.Effect{Kind: proposal.EffectOffice, Member: oneOf(g.world, ids...), Name: name, On: true}
	}
	paper := member.DevicelessBody{Helpers: []member.HelperTerms{{
		Helper: oneOf(g.world, ids...), May: member.AllScopes, Totals: []member.HelperTotal{{Unit: "euro", Amount: 2000}},
	}}}
	for i := range 6 {
		paper.Names = append(paper.Names, fmt.Sprint("Neighbour ", i))
	}
	g.decide(role(member.Buyer), role(member.Sponsor), role(member.Treasurer), role(member.Auditor),
		proposal.NewEffect(proposal.EffectDeviceless, paper))
	g.setUp()
	g.passTime()
	g.take(byKind(document.KindCreate), byKind(document.KindCreate))
	g.addDevices()
	g.commit()
	g.observe = g.judgeTogether
	g.holds = func(device record.Key) bool { return !slices.Contains(g.People().Tellers, device) }
}

func (g *guard) bylawsOf(template start.Template) (effects []proposal.Effect) {
	for _, s := range template.Bylaws {
		if _, perUnit := member.FindClause(s.Name + "/" + template.Unit); perUnit {
			s.Name += "/" + template.Unit
		}
		effects = append(effects, proposal.Effect{Kind: proposal.EffectBylaw, Name: s.Name, Amount: s.Number, Text: s.Text})
	}
	return effects
}

// addDevices gives everyone a device on each side.
func (g *guard) addDevices() {
	for i := range g.sides {
		side, devices := *g.world, map[record.Key]bool{}
		side.node, side.written, side.observe = newNode(), nil, g.noteMeaning
		side.holds = func(device record.Key) bool { return devices[device] }
		g.sides[i] = &side
		for _, a := range g.actors(g.State()) {
			key := g.keys.Derive(record.DomainDerived.Hash(a.Me.ID[:], []byte{byte(i)}))
			grant, err := member.SignDeviceGrant(member.DeviceTerms{Coop: a.People.Coop, Name: "tablet"}, g.keys[a.Me.Root], key)
			must(err)
			g.writeIfAllowed(a.Me.Devices[0], member.KindDeviceAdd, grant.Encode())
			devices[key.Public()] = true
		}
	}
}

// playHalf plays half of the episodes in random order, and lets their deadlines pass.
func (g *guard) playHalf(all []episode) {
	for _, i := range g.Perm(len(all))[:len(all)/2] {
		g.play(all[i])
	}
	g.passTime()
}

// play runs an episode. Each side takes its own random steps from the same list, and leaves some out.
func (g *guard) play(e episode) {
	g.take(e.before...)
	g.commit()
	var apart [2][]*record.Record
	for i, side := range g.sides {
		for _, r := range g.written {
			side.deliver(r)
		}
		known := len(side.written)
		side.take(slices.DeleteFunc(slices.Clone(e.apart), func(move) bool { return g.chance(4) })...)
		apart[i] = side.written[known:]
	}
	if g.chance(2) { // one side reaches the teller first
		g.merge(apart[0])
		g.merge(apart[1])
	} else {
		g.merge(slices.Concat(apart[:]...))
	}
	g.take(e.after...)
	g.commit()
	g.checkProgress()
	g.checkNotice()
	if g.chance(3) {
		g.passTime()
	}
}

// merge gives the teller records in the order in which it will commit them, so that each can be judged.
func (g *guard) merge(records []*record.Record) {
	byOrder := func(a, b *record.Record) int { return cmp.Or(cmp.Compare(a.Depth, b.Depth), a.ID.Compare(b.ID)) }
	for _, r := range slices.SortedFunc(slices.Values(records), byOrder) {
		before := g.State()
		if !g.deliver(r) {
			panic("the teller does not admit a " + r.Kind)
		}
		if after := g.State(); !after.Acts.Problems.Has(r.ID) && !after.Deferred.Has(r.ID) {
			g.judgeAct(change{before: before, after: after, act: r})
		}
	}
	g.commit()
}

// take has someone make each move, if the rules let anyone.
func (w *world) take(moves ...move) {
	for _, m := range moves {
		for _, a := range slices.Repeat(w.actors(w.State()), 6) {
			kind, fields := m(a)
			if steps, ok := fields.(func(*world)); ok {
				steps(w)
				break
			}
			if fields != nil {
				w.now = a.Now
				if _, ok := w.writeIfAllowed(a.Key.Public(), kind, activity.Encode(fields)); ok {
					break
				}
			}
		}
		w.now = founded
	}
}

// author returns the person who really signed an act, and the act without a helper's wrapping.
func (c change) author() (who record.ID, act *record.Record, owner record.ID) {
	d, _ := c.before.People.Devices.Get(c.act.Device)
	act, owner = coop.Unwrap(c.act)
	return d.Member, act, cmp.Or(owner, d.Member)
}
