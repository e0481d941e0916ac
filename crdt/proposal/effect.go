package proposal

import (
	"bytes"
	"slices"

	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Effect is something that a proposal changes where it passes. What a kind does
// not use is zero: each says in its file what it uses.
type Effect struct {
	_        struct{} `cbor:",toarray"`
	Kind     string
	Member   record.ID
	Members  []record.ID // sorted
	Name     string
	Text     string
	Unit     string
	Amount   int64 // minor units; of a clause, what the clause counts in
	Parts    uint32
	Days     uint32
	On       bool
	Keys     []record.Key
	Card     []byte
	Proposal record.ID
	Line     uint32
	Doc      record.ID
}

// kind is all there is to know about a kind of effect.
type effectSpec struct {
	rule           Rule  // that it needs
	excludesTarget bool  // it is against Member: they do not vote on it, so it is the only effect of its proposal
	noticeDays     int64 // that people have to prevent it: it passes only when closed, and is closed no sooner

	// uses returns an effect with nothing but what the kind uses, and form holds the form
	// of that; nil: any is good. names holds that whom and what it names is there, where
	// the proposal is opened; nil: it names nothing.
	usedFields func(Effect) Effect
	checkForm  func(Effect) error
	checkRefs  func(*member.State, Effect) error

	// act lets it take place, or says why it cannot. says returns what it does, for people.
	apply    func(Subjects, Proposal, Effect) error
	describe func(*ledger.State, Effect) *reason.Reason

	// brings returns whose keys it brings to a co-op; nil: nobody's.
	introduces func(coop record.ID, e Effect) []history.Introduction
}

// kinds has a row for each kind of effect there is. A new kind is a file like the others,
// its row here, and its words in ui/words.
var effectSpecs = map[string]effectSpec{
	EffectMembers:     membersEffect,
	EffectOffice:      officeEffect,
	EffectExpel:       expelEffect,
	EffectReadmit:     readmitEffect,
	EffectRecover:     recoverEffect,
	EffectRest:        restEffect,
	EffectCreditLimit: creditLimitEffect,
	EffectBudget:      budgetEffect,
	EffectBudgetEnd:   budgetEndEffect,
	EffectBylaw:       bylawEffect,
	EffectArchive:     archiveEffect,
	EffectErase:       eraseEffect,
	EffectRules:       rulesEffect,
	EffectTellers:     tellersEffect,
}

// Subjects is what effects change.
type Subjects struct {
	People *member.State
	Ledger *ledger.State
	Depart func(record.ID)               // settles what somebody who was put out leaves behind
	Erase  func(doc, by record.ID) error // a listing or a comment, by a proposal
}

// Act lets an effect of a decision take place, or says why it cannot.
func (e Effect) Act(on Subjects, p Proposal) error { return effectSpecs[e.Kind].apply(on, p, e) }

// Says returns what an effect does, for people.
func (e Effect) Says(l *ledger.State) *reason.Reason {
	k, known := effectSpecs[e.Kind]
	if !known {
		return reason.New("does/unknown", e.Kind)
	}
	return k.describe(l, e)
}

// checkEffects holds what needs no state: the form of all effects of a
// proposal, and that its rule is the one they need.
func checkEffects(effects []Effect, rule Rule) error {
	if len(effects) > MaxEffects {
		return reason.New("proposal/many-effects", len(effects), MaxEffects)
	}
	if i := slices.IndexFunc(effects, Effect.excludesTarget); i >= 0 && len(effects) > 1 {
		return reason.New("proposal/not-alone", effects[i].Kind)
	}
	for i, e := range effects {
		if err := e.check(rule); err != nil {
			return reason.New("proposal/effect", i+1, e.Kind, err)
		}
	}
	return nil
}

func (e Effect) check(rule Rule) error {
	k, known := effectSpecs[e.Kind]
	if !known {
		return reason.New("effect/unknown")
	}
	if rule != k.rule && rule.spec().includes != k.rule {
		return reason.New("effect/other-rule", string(k.rule), string(rule))
	}
	only := k.usedFields(e)
	only.Kind = e.Kind
	if !bytes.Equal(record.Marshal(only), record.Marshal(e)) {
		return reason.New("effect/says-more")
	}
	if k.checkForm == nil {
		return nil
	}
	return k.checkForm(e)
}

// checkNames holds that whom and what effects name is there. Whether they can take
// place is judged where the proposal passes.
func checkEffectRefs(people *member.State, effects []Effect) error {
	for i, e := range effects {
		names := effectSpecs[e.Kind].checkRefs
		if names == nil {
			continue
		}
		if err := names(people, e); err != nil {
			return reason.New("proposal/effect", i+1, e.Kind, err)
		}
	}
	return nil
}

func (e Effect) excludesTarget() bool { return effectSpecs[e.Kind].excludesTarget }

// Patience is how many days people have to prevent what these effects would do to them.
func Patience(effects []Effect) (days int64) {
	for _, e := range effects {
		days = max(days, effectSpecs[e.Kind].noticeDays)
	}
	return days
}

// Introduces returns what a record that opens a proposal introduces, for
// history: the keys of people who are to be recovered.
func Introduces(r *record.Record) []history.Introduction {
	var b OpenBody
	if decodeBody(r, &b) != nil {
		return nil
	}
	var all []history.Introduction
	for _, e := range b.Effects {
		if brings := effectSpecs[e.Kind].introduces; brings != nil {
			all = append(all, brings(r.CoopID(), e)...)
		}
	}
	return all
}

// The rest is what several kinds use.

func onlyMember(e Effect) Effect { return Effect{Member: e.Member} }

// namesMember holds that Member is in the co-op.
func checkMemberExists(people *member.State, e Effect) error { return checkPresent(people, e.Member) }

func checkPresent(people *member.State, ids ...record.ID) error {
	for _, id := range ids {
		if m, ok := people.Members.Get(id); !ok || m.Gone() {
			return reason.New("member/unknown", id)
		}
	}
	return nil
}

// namesAccount holds that Member has an account in Unit.
func checkAccountExists(people *member.State, e Effect) error {
	if _, ok := people.Unit(e.Unit); !ok {
		return reason.New("unit/unknown", e.Unit)
	}
	return checkPresent(people, e.Member)
}

// amount is Amount with its unit.
func (e Effect) amount() reason.Amount { return reason.Amount{N: e.Amount, Unit: e.Unit} }

// checkNumber refuses a number that is too small or too great, by this code.
func checkNumber(code string, n, low, high int64) error {
	if n < low || n > high {
		return reason.New(code, n, low, high)
	}
	return nil
}
