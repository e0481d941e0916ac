package activity_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/sim/activity"
	"coop/internal/sim/flood"
)

// founded is the time of most records, in Unix milliseconds.
const founded = 1_800_000_000_000

// world is a random co-op, with everyone's keys and one node that holds all records. Its methods panic at a broken
// invariant, as the rules do.
type world struct {
	*rand.Rand
	*node
	keys    activity.Keyring
	pens    map[record.Key]*flood.Pen
	written []*record.Record // with their bodies, even if those were erased
	recent  []*coop.State    // what members who are not up to date see
	story   []string         // the remaining steps of the [stories]
	now     int64            // the time of the next record, in Unix milliseconds
	settled settlement       // as of the last commit

	accepted, violated, decided map[string]int // by kind, for favouring what is rare
	holesUsed                   map[member.Feature]int

	holds   func(record.Key) bool // if set, selects the devices that write here
	observe func(change)          // if set, receives each act that is accepted after all others

	omits func(kind string, body []byte) bool // if set, selects records that are not written
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (w *world) chance(oneIn int) bool { return w.IntN(oneIn) == 0 }

func oneOf[T any](w *world, items ...T) T { return items[w.IntN(len(items))] }

// newWorld returns a co-op with two units and one to four founders, under the given version of the rules.
func newWorld(seed uint64, rules int64) *world {
	w := emptyWorld(seed, rules)
	w.found(1 + int(seed%4))
	w.adopt(rules)
	w.until("admit people", func() bool { return w.People().Members.Len() >= 8 }, func() {
		w.attempt(member.KindInvite, true)
		w.attempt(member.KindAdmit, true)
	})
	for range 3 {
		w.decideOn(proposal.EffectMembers, true)
	}
	for range 6 {
		w.attempt(document.KindCreate, true)
	}
	w.setUp()
	return w
}

func emptyWorld(seed uint64, rules int64) *world {
	return &world{Rand: rand.New(rand.NewPCG(seed, uint64(rules))), node: newNode(), keys: activity.Keyring{},
		now: founded, pens: map[record.Key]*flood.Pen{}, holesUsed: map[member.Feature]int{},
		accepted: map[string]int{}, violated: map[string]int{}, decided: map[string]int{}}
}

// setUp decides what the other subjects need, as far as the rules allow. Ties in approval polls lead to run-offs.
func (w *world) setUp() {
	w.decide(activity.Setup(w.People(), time.UnixMilli(founded))...)
	w.decide(
		proposal.Effect{Kind: proposal.EffectBylaw, Name: member.EndorsementsNeeded, Amount: 2},
		proposal.Effect{Kind: proposal.EffectBylaw, Text: string(tally.TieAgain),
			Name: member.PollClause(string(tally.TypeApprove), member.PollTie)},
	)
	w.commit()
	w.passTime()
}

func (w *world) found(founders int) {
	terms := member.Founding{Name: "Mixed", Units: []member.Unit{{Code: "euro", Scale: 2}, {Code: "hour", Scale: 1}}}
	newKey := func() record.Key { return w.keys.Derive(flood.Key(w.Uint64()).Public()).Public() }
	for i := range founders {
		terms.Founders = append(terms.Founders,
			member.Founder{Name: fmt.Sprint("Founder ", i), Root: newKey(), Device: newKey(), DeviceName: "laptop"})
	}
	var sigs []member.FounderSig
	for _, f := range terms.Founders {
		sigs = append(sigs, terms.Sign(w.keys[f.Root], w.keys[f.Device]))
	}
	body, err := member.NewFounding(terms, sigs)
	must(err)
	pen := w.pen(terms.Founders[0].Device)
	pen.Last, err = record.New(record.Header{Seq: 1, Depth: 1, Kind: member.KindFound, Time: founded}, body, pen.Key)
	must(err)
	w.deliver(pen.Last)
}

// adopt has the co-op vote for a version of the rules.
func (w *world) adopt(rules int64) {
	w.until("adopt new rules", func() bool { return w.People().Rules >= rules }, func() {
		w.decide(proposal.Effect{Kind: proposal.EffectRules, Amount: rules})
		w.commit()
	})
}

// until repeats try until the goal is reached.
func (w *world) until(goal string, reached func() bool, try func()) {
	for tries := 0; !reached(); tries++ {
		if tries == 200 {
			panic("the co-op cannot " + goal)
		}
		try()
	}
}

func (w *world) pen(device record.Key) *flood.Pen {
	if w.pens[device] == nil {
		w.pens[device] = &flood.Pen{Key: w.keys[device]}
	}
	return w.pens[device]
}

// sign returns a device's next record, whose parents are the heads of a state, and the pen after it.
func (w *world) sign(device record.Key, seen *coop.State, kind string, body []byte) (*record.Record, *flood.Pen) {
	var parents []*record.Record
	for _, id := range seen.Heads[:min(len(seen.Heads), record.MaxParents)] {
		ref, _ := w.History().Find(id)
		parents = append(parents, w.written[ref])
	}
	pen := *w.pen(device)
	if h := pen.Write(kind, body, parents...).Header; h.Time != w.now { // a pen takes the time of the parents
		var err error
		h.Time = w.now
		pen.Last, err = record.New(h, body, pen.Key)
		must(err)
	}
	return pen.Last, &pen
}

// deliver adds a record, and reports whether the history admitted it.
func (w *world) deliver(r *record.Record) bool {
	if w.add(r) != nil || len(w.stored) == len(w.written) {
		return false
	}
	w.written = append(w.written, r)
	return true
}

// write signs and adds a record, which it binds to what its author has seen. It returns zero if the history does not
// admit it.
func (w *world) write(device record.Key, seen *coop.State, kind string, body []byte) record.ID {
	last := seen.Records == len(w.stored) && len(seen.Heads) <= record.MaxParents // whether it sorts after all others
	kind, body = seen.Bind(kind, body)
	if seen.People.Has(member.EditBases) && coop.TakesBase(kind) && w.IntN(4) > 0 {
		body = seen.WithBase(kind, body, seen.People.Slots(device).Member, nil)(body)
	}
	if w.omits != nil && w.omits(kind, body) {
		return record.ID{}
	}
	r, pen := w.sign(device, seen, kind, body)
	if !w.deliver(r) {
		return record.ID{}
	}
	if w.pens[device] = pen; last && kind != coop.KindAck && kind != member.KindForcedChange {
		w.checkHoles(change{before: seen, after: w.State(), act: r, by: seen.People.OwnerOf(device)})
	}
	return r.ID
}

// checkHoles counts the holes that a change used, and panics if the rules have closed one of them.
func (w *world) checkHoles(c change) {
	reordered := c.after.Last != c.before.Last && c.before.Provisional() > 0 // other acts may have changed too
	if reordered || c.after.Acts.Problems.Has(c.act.ID) || c.after.Deferred.Has(c.act.ID) {
		return
	}
	if w.observe != nil {
		w.observe(c)
	}
	for feature, uses := range holes {
		if uses(c) {
			if w.holesUsed[feature]++; c.before.People.Has(feature) {
				panic(fmt.Sprintf("a %s used the hole that the feature %q closes", c.act.Kind, feature))
			}
		}
	}
}

// try is [coop.Coop.Try] without refusing the holes of older rules, as earlier releases do it.
func (w *world) try(device record.Key, kind string, body []byte) error {
	trial := w.Trial(device)
	trial.Acts().People.Cautious = false
	return trial.Apply(record.ID{}, kind, body)
}

// writeIfAllowed writes a record if it passes its trial. The rules must then accept it.
func (w *world) writeIfAllowed(device record.Key, kind string, body []byte) (id record.ID, ok bool) {
	if !document.Creates(kind) && !document.Edits(kind) && w.try(device, kind, body) != nil { // only acts have trials
		return id, false
	}
	seen := w.State()
	id = w.write(device, seen, kind, body)
	if p, rejected := w.State().Acts.Problems.Get(id); rejected && len(seen.Heads) <= record.MaxParents {
		panic(fmt.Sprintf("a %s passed its trial and was rejected: %v", kind, p.Reason))
	}
	return id, true
}

// actorFor returns a person at one of their authorized devices, or nil if they have none.
func (w *world) actorFor(s *coop.State, who record.ID) *activity.Actor {
	me, _ := s.People.Members.Get(who)
	devices := slices.DeleteFunc(slices.Clone(me.Devices), func(k record.Key) bool {
		return !s.People.Stands(k) || w.holds != nil && !w.holds(k)
	})
	if len(devices) == 0 {
		return nil
	}
	key := w.keys[oneOf(w, devices...)]
	return &activity.Actor{State: s, Rand: w.Rand, Me: me, Key: key, Now: founded, Varied: true, Keys: w.keys}
}

// actors returns everyone who can write, in random order.
func (w *world) actors(s *coop.State) (all []*activity.Actor) {
	for id := range s.People.Members.All() {
		if a := w.actorFor(s, id); a != nil {
			all = append(all, a)
		}
	}
	w.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// candidates yields bodies of a kind from people in random order, of which one in distortOneIn is distorted. Unless
// it is patient, it soon gives up on a writer that declines, so that the kinds that end things stay rare.
func (w *world) candidates(s *coop.State, kind string, distortOneIn int, patient bool) iter.Seq2[record.Key, []byte] {
	return func(yield func(record.Key, []byte) bool) {
		actors := w.actors(s)
		if patient {
			actors = slices.Repeat(actors, 4)
		}
		for _, a := range actors {
			fields := a.Fields(kind)
			if fields == nil && !patient && w.chance(3) {
				return
			} else if fields == nil {
				continue
			}
			if w.chance(distortOneIn) {
				fields = a.Distort(fields)
			}
			if !yield(a.Key.Public(), activity.Encode(fields)) {
				return
			}
		}
	}
}

// attempt writes a record of the kind that the rules accept, if it finds one.
func (w *world) attempt(kind string, patient bool) {
	for device, body := range w.candidates(w.State(), kind, 20, patient) {
		if id, ok := w.writeIfAllowed(device, kind, body); ok {
			if w.accepted[kind]++; !w.chance(3) { // the polls that stay open get random ballots
				w.conclude(id)
			}
			return
		}
	}
}

// force writes a record of the kind without a trial. Its author may be behind, so that it sorts before others.
func (w *world) force(kind string) {
	seen := oneOf(w, w.State(), oneOf(w, w.recent...))
	for device, body := range w.candidates(seen, kind, 3, false) {
		w.write(device, seen, kind, body)
		return
	}
}

// violate writes a record of the kind that fails its trial, if it finds one.
func (w *world) violate(kind string) {
	s := w.State()
	for device, body := range w.candidates(s, kind, 2, w.violated[kind] == 0) {
		if err := w.Try(device, kind, body); err != nil && !slices.Contains(generalReasons, reason.Of(err).Code) {
			w.violated[kind]++
			w.write(device, s, kind, body)
			return
		}
	}
}

// decideOn decides an effect of the kind. It looks for one that will succeed or one that will fail.
func (w *world) decideOn(kind string, succeeds bool) {
	if succeeds {
		w.prepareFor(kind)
	}
	for _, a := range w.actors(w.State()) {
		effect, ok := a.EffectOf(kind)
		effects := []proposal.Effect{effect}
		if ok && motion(effects).Check() == nil && (w.TryEffects(effects)[0] == nil) == succeeds {
			w.decided[fmt.Sprint(kind, succeeds)]++
			w.decide(effect)
			return
		}
	}
}

func motion(effects []proposal.Effect) proposal.Terms {
	b := proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: founded + 1}
	return proposal.Terms{OpenBody: b, Type: tally.TypeSimple}
}

// decide has a voter propose the effects, even if that will be rejected, and everyone vote for them.
func (w *world) decide(effects ...proposal.Effect) {
	w.decideAs(oneOf(w, w.State().People.Voters()...), effects...)
}

// decideAs is like decide with a given author.
func (w *world) decideAs(author record.ID, effects ...proposal.Effect) {
	s := w.State()
	a := w.actorFor(s, author)
	if a == nil {
		return
	}
	if kind, body, err := motion(effects).Record(s.People, a.Me.ID); err == nil {
		w.conclude(w.write(a.Key.Public(), s, kind, body))
	}
}

// conclude has the voters support a poll and the tellers close it. It does the same for its run-off.
func (w *world) conclude(id record.ID) {
	p, _ := w.State().Proposals.Proposals.Get(id)
	if p.Status != proposal.StatusOpen {
		return
	}
	poll := func() proposal.Poll { return w.State().Proposals.PollOf(id) }
	kind, ballot := activity.Support(poll())
	for _, a := range w.actors(w.State()) {
		absent := func(e proposal.Effect) bool {
			staysSilent := e.Kind == proposal.EffectRest || (e.RecordsDeparture() && !w.chance(4))
			return staysSilent && e.Member == a.Me.ID
		}
		if !slices.ContainsFunc(p.Effects, absent) && w.State().Proposals.AcceptsVotes(id) {
			w.writeIfAllowed(a.Key.Public(), kind, ballot)
		}
	}
	for _, teller := range w.People().Tellers {
		if s := w.State().Proposals; s.AcceptsVotes(id) && !s.AwaitsMeeting(id) {
			kind, body := poll().CloseRecord(w.keys[teller])
			w.writeIfAllowed(teller, kind, body)
		}
	}
	for _, teller := range w.People().Tellers {
		if body := poll().RevealRecord(w.keys[teller]); body != nil && !w.chance(8) {
			w.writeIfAllowed(teller, proposal.KindReveal, body)
		}
	}
	w.conclude(proposal.RunOffID(id))
}

// commit has the tellers acknowledge until no act is pending, and checks the [settledFacts] and the members.
func (w *world) commit() {
	w.until("commit its acts", func() bool { return w.Provisional() == 0 }, func() {
		for _, teller := range w.State().Committed.People.Tellers {
			w.write(teller, w.State(), coop.KindAck, nil)
		}
	})
	must(w.checkSettled())
	must(activity.CheckMembers(w.History(), &w.State().Acts))
}

// passTime has the tellers and one more device write the automatic records that are due a year after the founding.
func (w *world) passTime() {
	for _, device := range append(slices.Clip(w.People().Tellers), w.actors(w.State())[0].Key.Public()) {
		due, _ := w.DueWithKey(w.keys[device], time.UnixMilli(founded).AddDate(1, 0, 0))
		for _, r := range append(due, w.DueReveals(w.keys[device])...) {
			w.writeIfAllowed(device, r.Kind, r.Body)
		}
	}
}

// eraseUnseen has a poll and its run-off erase a document that reaches this node only after they are committed.
func (w *world) eraseUnseen() {
	w.commit()
	s := w.State()
	actors := w.actors(s)
	author, proposer := actors[0], actors[len(actors)-1]
	if s.People.IsTeller(author.Me.ID) {
		return
	}
	body, _ := author.Body(document.KindCreate)
	doc, pen := w.sign(author.Key.Public(), s, document.KindCreate, body)
	w.pens[doc.Device] = pen // so its later records are not admitted meanwhile
	terms := proposal.Terms{Type: tally.TypeApprove, Choices: []proposal.Choice{{Text: "This"}, {Text: "That"}},
		OpenBody: proposal.OpenBody{Title: "Erase it", Rule: proposal.Governance, ClosesAt: founded + 1,
			Effects: []proposal.Effect{{Kind: proposal.EffectErase, Doc: doc.ID}}}}
	if kind, body, err := terms.Record(s.People, proposer.Me.ID); err == nil {
		w.conclude(w.write(proposer.Key.Public(), s, kind, body))
	}
	w.commit()
	w.deliver(doc)
}

// equivocate has the second device of someone who is no teller sign two records with the same number.
func (w *world) equivocate() {
	w.commit()
	s := w.State()
	for _, a := range w.actors(s) {
		if device := a.Key.Public(); device != a.Me.Devices[0] && !s.People.IsTeller(a.Me.ID) {
			copied := *w.pen(device)
			w.write(device, s, member.KindRename, member.NewRename("Original"))
			w.pens[device] = &copied
			w.write(device, s, member.KindRename, member.NewRename("Copy"))
			break
		}
	}
	w.commit()
}
