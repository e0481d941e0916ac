package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// classRules is the [subject] for classes of member.
type classRules struct{ noRules }

func (classRules) kinds() map[string]kind {
	consent := func(s *step, by member.Member, r *record.Record) error { return s.People.ConsentToClass(by, r) }
	return map[string]kind{member.KindClassConsent: {act: consent, body: member.ClassConsentBody{}}}
}

func (classRules) superseded() []string {
	return []string{"class/not-consented", "class/loses-no-vote"}
}

// depart ends a consent but keeps the class, so that leaving and rejoining does not restore a vote.
func (classRules) depart(s *step, who record.ID) { s.People.ClassConsents.Delete(who) }
