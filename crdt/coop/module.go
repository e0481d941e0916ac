package coop

import (
	"time"

	"coop/crdt/document"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// A module connects one subject of rules version 2 to the state machine. Apart from its schemas,
// nothing in it is used until the co-op has adopted those rules.
type module interface {
	// kinds returns its kinds of act. It runs during package initialization, so it must not read
	// package variables.
	kinds() map[string]kind

	// schemas returns its document schemas. See [Document].
	schemas() []document.Schema

	// depart settles the business of someone who left or was expelled, before the ledger does.
	depart(s *step, who record.ID)

	// review runs after an act that changed the electorate or the tellers.
	review(s *step)

	// superseded returns the reason codes of acts that lost an honest race and leave their author
	// nothing to correct. They are not reported as trouble.
	superseded() []string

	// due is the module's part of [Coop.Due].
	due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time)
}

// modules lists the modules in the order in which their hooks run, which is part of the protocol.
var modules = []module{
	dealRules{}, orderRules{}, shelfRules{}, shiftRules{}, pollRules{}, meetingRules{}, joiningRules{},
	bankRules{}, fundRules{}, booksRules{},
}

// noRules provides a module with defaults that do nothing.
type noRules struct{}

func (noRules) kinds() map[string]kind     { return nil }
func (noRules) schemas() []document.Schema { return nil }
func (noRules) superseded() []string       { return nil }
func (noRules) depart(*step, record.ID)    {}
func (noRules) review(*step)               {}

func (noRules) due(*Coop, record.Key, time.Time) (due []Automatic, next time.Time) { return nil, next }

// modulesIn returns the modules that a version of the rules has.
func modulesIn(rules int64) []module {
	if rules < 2 {
		return nil
	}
	return modules
}

// withModuleKinds adds the kinds of all modules to the kinds of rules version 1.
func withModuleKinds(all map[string]kind) map[string]kind {
	for _, m := range modules {
		for name, k := range m.kinds() {
			k.since = max(k.since, 2)
			all[name] = k
		}
	}
	return all
}

// runAdded applies an act of a kind that was added after rules version 1.
func (s *step) runAdded(k kind, by member.Member, r *record.Record) error {
	if len(r.Body) > member.MaxFieldsLen {
		return reason.New("record/too-long", len(r.Body), member.MaxFieldsLen)
	}
	return s.atomically(func() error { return k.act(s, by, r) })
}

// atomically runs change, and restores the state if it fails.
func (s *step) atomically(change func() error) error {
	before, departed := s.clone(), s.departed
	before.erased = s.erased
	err := change()
	if err != nil {
		*s.People, *s.Proposals, *s.Ledger = *before.People, *before.Proposals, *before.Ledger
		before.People, before.Proposals, before.Ledger = s.People, s.Proposals, s.Ledger
		*s.Acts, s.departed = *before, departed
	}
	return err
}
