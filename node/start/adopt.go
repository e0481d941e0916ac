package start

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/proposal"
)

// adoption holds a new co-op's decisions right after its founding. The founding record always has rules version 1, so
// that its format never changes.
type adoption struct {
	rules   int64
	clauses []member.Setting // clauses that the founding record cannot have
	parts   menu.Choice      // zero if the co-op uses all
	classes []member.Class   // the first is the default
}

// take moves the clauses that need later rules from terms to a.
func (a *adoption) take(terms *member.Founding) {
	terms.Bylaws = slices.DeleteFunc(slices.Clone(terms.Bylaws), func(s member.Setting) bool {
		c, _ := member.FindClause(s.Name)
		if c.Added != nil {
			a.clauses = append(a.clauses, s)
		}
		return c.Added != nil
	})
}

// records returns the founding record followed by the proposals and votes that carry out a. The founder is the only
// member, so each vote passes its proposal.
func (a adoption) records(founding *record.Record, device *record.Private) ([]*record.Record, error) {
	w := &founderLog{records: []*record.Record{founding}, device: device}
	w.coop = coop.New(func(ref history.Ref) *record.Record { return w.records[ref] })
	_, _, err := w.coop.Add(founding)
	if err == nil && a.rules > 1 {
		// Titles are signed, and so never translated.
		adopt := proposal.Effect{Kind: proposal.EffectRules, Amount: a.rules}
		err = w.decide(fmt.Sprint("Version ", a.rules), []proposal.Effect{adopt})
	}
	var effects []proposal.Effect
	for _, s := range a.clauses {
		people := w.coop.People()
		clause, _ := member.FindClause(s.Name)
		err = cmp.Or(err, people.NeedRules(clause.Added.Since), people.CheckClause(s.Name, s.Number, s.Text))
		e := proposal.Effect{Kind: proposal.EffectBylaw, Name: s.Name, Amount: s.Number, Text: s.Text}
		effects = append(effects, e)
	}
	for _, c := range a.classes {
		effects = append(effects, proposal.NewEffect(proposal.EffectClass, c))
	}
	for some := range slices.Chunk(effects, proposal.MaxEffects) {
		if err == nil {
			err = w.decide("Bylaws", some)
		}
	}
	if err == nil && a.parts.Main != "" {
		err = w.write(menu.KindSet, record.MarshalFields(a.parts))
	}
	return w.records, err
}

// founderLog signs the first records of a co-op, before its node runs.
type founderLog struct {
	coop    *coop.Coop
	records []*record.Record
	device  *record.Private
}

func (w *founderLog) decide(title string, effects []proposal.Effect) error {
	people := w.coop.People()
	kind, body, err := proposal.OpenRecord(people, people.Voters()[0], proposal.OpenBody{
		Title: title, Rule: proposal.RuleFor(effects), Effects: effects,
		ClosesAt: w.records[0].Time + (24 * time.Hour).Milliseconds(),
	})
	if err == nil {
		err = w.write(kind, body)
	}
	if err != nil {
		return err
	}
	vote := proposal.CastBody{Proposal: w.records[len(w.records)-1].ID, Option: proposal.Yes}
	return w.write(proposal.KindCast, record.Marshal(vote))
}

func (w *founderLog) write(kind string, body []byte) error {
	if err := w.coop.Try(w.device.Public(), kind, body); err != nil {
		return err
	}
	first, last := w.records[0], w.records[len(w.records)-1]
	r, err := record.New(record.Header{
		Coop: first.ID, Seq: last.Seq + 1, Prev: last.ID, Depth: last.Depth + 1, Kind: kind, Time: first.Time,
	}, body, w.device)
	if err != nil {
		return err
	}
	w.records = append(w.records, r)
	_, _, err = w.coop.Add(r)
	return err
}
