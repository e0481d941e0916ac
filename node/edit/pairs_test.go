package edit_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/view"
)

// editWorld is a co-op in which Ana and Cleo hold every role that edits things. Ana's laptop is the teller, so her acts
// come first in the log.
type editWorld struct {
	*testing.T
	street        *nodetest.Street
	ana, cleo, bo *nodetest.House // Bo holds no role
	phone         *nodetest.House // Ana's second device
	edits         int
	lastName      string
}

func newEditWorld(t *testing.T, rules int64) *editWorld {
	w := &editWorld{T: t, street: nodetest.NewStreet()}
	w.ana = nodetest.FoundWith(t, w.street, start.FoundAs{Name: "Larder", As: "Ana", Units: []string{"euro"}, Rules: rules,
		Bylaws: []string{"credit-limit/euro=100000"}})
	join := func(h *nodetest.House) *nodetest.House {
		w.street.Meet(w.ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	w.cleo = join(nodetest.Join(t, w.street, w.ana.Code(0), "Cleo"))
	w.bo = join(nodetest.Join(t, w.street, w.ana.Code(0), "Bo"))
	w.phone = join(nodetest.Return(t, w.street, w.ana.DeviceCode(0), w.ana.Phrase(), "phone"))
	w.sync()
	w.ana.Votes(w.ana.Does(decide.OpenProposal{Title: "Roles", Effects: []string{
		"members:Cleo,Bo", "office:Ana,buyer", "office:Cleo,buyer", "office:Cleo,treasurer", "office:Cleo,sponsor",
	}}), "yes")
	w.sync()
	return w
}

func (w *editWorld) newName() string {
	w.edits++
	w.lastName = fmt.Sprint("Thing ", w.edits)
	return w.lastName
}

func (w *editWorld) decide(effects ...string) { nodetest.Decide(effects, w.ana, w.cleo, w.bo) }

// spare returns one of two members who chair no meeting yet. Successive edits get different ones.
func (w *editWorld) spare(e editing) string { return []string{"Dev", "Bo"}[e.n%2] }

// sync waits until all have the same records, all acts are confirmed, and nobody has an edit left to redo.
func (w *editWorld) sync() {
	w.Helper()
	houses := []*nodetest.House{w.ana, w.cleo, w.bo, w.phone}
	for before := -1; before != w.ana.See().State.Records; {
		before = w.ana.See().State.Records
		nodetest.AwaitSame(houses...)
		for _, h := range houses {
			h.Await("a quiet state", func(v *view.View) bool { return v.State.Provisional() == 0 && !nodetest.Ask(h, hasRedo) })
		}
	}
	nodetest.AwaitSame(houses...)
}

func hasRedo(v *view.View) bool {
	return slices.ContainsFunc(service.Edits.Redos(v), func(redo command.Command) bool {
		records, err := service.NewAuthor(v).Permitted(redo)
		return err == nil && len(records) > 0
	})
}

// apart runs do while a house has no connection, and syncs afterwards.
func (w *editWorld) apart(h *nodetest.House, do func()) {
	w.Helper()
	w.sync()
	w.street.Part(h)
	do()
	w.ana.Await("her acts confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
	w.street.Meet(w.ana, h)
	w.sync()
}

// openEdits returns the edits that a house's user has signed, and about which it asks them.
func openEdits(h *nodetest.House) []edit.Open {
	return nodetest.Ask(h, func(v *view.View) []edit.Open {
		return slices.DeleteFunc(slices.Clone(service.Edits.Open(v)), func(o edit.Open) bool { return o.By != v.Me.ID })
	})
}

func taskCount(h *nodetest.House, kind view.TaskKind) int {
	return nodetest.Ask(h, func(v *view.View) (n int) {
		for _, list := range service.Tasks(v) {
			if list.Kind == kind {
				n += len(list.Tasks)
			}
		}
		return n
	})
}

// A pairTest edits one thing on Ana's laptop and on another device.
type pairTest struct {
	*editWorld
	editCase
	other *nodetest.House
	thing record.ID
}

func newPairTest(t *testing.T, rules int64, name string) *pairTest {
	p := &pairTest{editWorld: newEditWorld(t, rules), editCase: editCases[name]}
	p.other = p.cleo
	if p.own {
		p.other = p.phone
	}
	if name == "officers" {
		dev := nodetest.Join(t, p.street, p.ana.Code(0), "Dev")
		p.street.Meet(p.ana, dev)
		dev.Await("joined", nodetest.Joined)
		p.decide("members:Dev")
	}
	return p
}

func (p *pairTest) value(h *nodetest.House) string {
	return nodetest.Ask(h, func(v *view.View) string { return fmt.Sprintf("%+v", p.show(v, p.thing)) })
}

func (p *pairTest) edit(by *nodetest.House, part string) (command.Command, string) {
	p.edits++
	return p.parts[part](editing{p.editWorld, by, p.thing.String(), p.edits, p.value(by)})
}

// pairs calls try for each ordered pair of parts, and says whether the two clash.
func (p *pairTest) pairs(try func(first, second string, clash bool)) {
	names := slices.Sorted(maps.Keys(p.parts))
	created := false
	for _, first := range names {
		for _, second := range names {
			if p.create != nil && (p.once || !created) {
				p.thing = p.create(p.editWorld)
				created = true
			}
			p.sync()
			field := func(part string) string { name, _, _ := strings.Cut(part, "/"); return name }
			fields := [2]string{field(first), field(second)}
			isLinked := slices.Contains(p.linked, fields[0]+" "+fields[1]) || slices.Contains(p.linked, fields[1]+" "+fields[0])
			try(first, second, first == second || isLinked || fields == [2]string{"Net", "Net"})
			if p.Failed() {
				p.Fatalf("after edits of %s and %s", first, second)
			}
		}
	}
}

// wantEverywhere checks that both devices have the values, and that nobody is asked anything.
func (p *pairTest) wantEverywhere(wants ...string) {
	p.Helper()
	for _, h := range []*nodetest.House{p.ana, p.other} {
		for _, want := range wants {
			if got := p.value(h); !strings.Contains(got, want) {
				p.Errorf("%s has %.400s, without %.40s", h.Name, got, want)
			}
		}
		if open := nodetest.Ask(h, service.Edits.Open); len(open) > 0 {
			p.Errorf("%s is still asked about %v", h.Name, open[0].Title)
		}
	}
}

// editApart changes two parts on two devices, and answers the task if there is one.
func (p *pairTest) editApart(first, second string, clash bool) {
	var wants [2]string
	p.apart(p.other, func() {
		var cmds [2]command.Command
		cmds[0], wants[0] = p.edit(p.ana, first)
		cmds[1], wants[1] = p.edit(p.other, second)
		p.ana.Does(cmds[0])
		p.other.Does(cmds[1])
	})
	hasBases := p.ana.See().State.People.Has(member.EditBases)
	lost := slices.IndexFunc(wants[:], func(want string) bool { return !strings.Contains(p.value(p.ana), want) })
	if lost < 0 {
		if clash && wants[0] != wants[1] && (hasBases || first == second) {
			p.Errorf("both hold, although neither author saw the other's: %s", p.value(p.ana))
		}
		p.wantEverywhere(wants[:]...)
		return
	}
	if !clash && (p.masked || (hasBases && !p.asks)) {
		p.Fatalf("%s and %s were not merged: %.400s lacks %.40s", first, second, p.value(p.ana), wants[lost])
	}
	loser := []*nodetest.House{p.ana, p.other}[lost]
	open := openEdits(loser)
	if len(open) != 1 || taskCount(loser, edit.TaskEdit) != 1 {
		p.Fatalf("of %s and %s, %.40s is lost, and its author has %d tasks", first, second, wants[lost], len(open))
	}
	problem, _ := loser.See().State.Problem(open[0].ID)
	if hasBases && !p.masked && open[0].Type != "profile" && problem.Reason.Code != coop.Stale {
		p.Fatalf("the edit of %s overwrote one that its author had not seen", second)
	}
	p.answer(loser, open[0], clash, hasBases, wants[lost], wants[1-lost])
}

// answer settles a task. Of the clashes, it discards every other one.
func (p *pairTest) answer(loser *nodetest.House, open edit.Open, clash, hasBases bool, mine, theirs string) {
	apply, discard := service.ApplyEdit{Edit: open.ID.Short()}, service.DiscardEdit{Edit: open.ID.Short()}
	compared := nodetest.Ask(loser, func(v *view.View) []edit.Comparison { return service.Edits.Compare(v, open) })
	wants := []string{mine}
	switch {
	case p.erases && !hasBases:
		loser.Refuses(apply, "edit/text-gone")
		loser.Does(discard)
		wants = []string{theirs}
	case len(compared) != 1 || len(compared[0].Rows) == 0:
		p.Fatalf("the task shows no values: %+v", compared)
	case clash && p.edits%4 < 2:
		loser.Does(discard)
		wants = []string{theirs}
	default:
		loser.Does(apply)
		// A profile erases the one before it, so nothing says which of its fields were changed.
		if !clash && open.Type != "profile" && (hasBases || len(compared[0].Rows) == 1) {
			wants = append(wants, theirs)
		}
	}
	p.sync()
	p.wantEverywhere(wants...)
}

func forEachEditType(t *testing.T, run func(t *testing.T, name string)) {
	for _, name := range slices.Sorted(maps.Keys(editCases)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run(t, name)
		})
	}
}

// TestEditsMadeApartHoldOrAsk changes each ordered pair of parts, so each pair meets in both orders of the log.
func TestEditsMadeApartHoldOrAsk(t *testing.T) {
	tier.Long(t)
	forEachEditType(t, func(t *testing.T, name string) {
		p := newPairTest(t, 0, name)
		p.pairs(p.editApart)
	})
}

func TestOverwrittenEditsAreToldWithoutBases(t *testing.T) {
	tier.Long(t)
	forEachEditType(t, func(t *testing.T, name string) {
		if editCases[name].masked {
			t.Skip("its acts are the same under all rules")
		}
		p := newPairTest(t, member.EditBases.Since()-1, name)
		p.pairs(p.editApart)
	})
}

// TestOldFormsClashOnlyInTheSamePart gives a command that was typed before the other edit arrived.
func TestOldFormsClashOnlyInTheSamePart(t *testing.T) {
	tier.Long(t)
	forEachEditType(t, func(t *testing.T, name string) {
		if name == "profile" {
			t.Skip("its old version is erased, so nothing says which fields were changed")
		}
		p := newPairTest(t, 0, name)
		p.pairs(func(first, second string, clash bool) {
			theirs, theirValue := p.edit(p.ana, first)
			mine, myValue := p.edit(p.other, second)
			p.sync()
			seen := p.other.See().State.Records
			p.ana.Does(theirs)
			p.sync()
			if myValue == theirValue {
				return
			}
			stopped := nodetest.Ask(p.other, func(v *view.View) bool {
				records, err := mine.Records(service.NewAuthor(v))
				found, stopped := service.Edits.Clashes(v, records, seen)
				if err != nil || (stopped && len(found.Things[0].Rows) == 0) {
					t.Errorf("the form fails with %v, and shows %+v", err, found)
				}
				return stopped
			})
			if stopped != clash {
				t.Errorf("the form is stopped: %v, want %v", stopped, clash)
			}
			if !stopped {
				p.other.Does(mine)
				p.sync()
				p.wantEverywhere(theirValue, myValue)
			}
		})
	})
}
