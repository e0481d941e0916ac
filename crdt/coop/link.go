package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// linkRules is the [subject] for first devices that await confirmation.
type linkRules struct{ noRules }

func (linkRules) kinds() map[string]kind {
	const recounts = 16 // the weight of an act that can change the electorate
	return map[string]kind{
		member.KindLinkObject: {
			act:  func(s *step, by member.Member, r *record.Record) error { return s.People.ObjectToLink(by, r) },
			body: member.LinkBody{},
		},
		member.KindLinkLapse: {
			act:  func(s *step, _ member.Member, r *record.Record) error { return s.People.LapseLink(r) },
			body: member.LinkBody{}, weight: recounts, automatic: true,
		},
	}
}

func (linkRules) superseded() []string { return []string{"link/no-lapse", "link/objected"} }

func (linkRules) depart(s *step, who record.ID) { s.People.Links.Delete(who) }

func (linkRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	var notices []runningNotice
	for id, l := range people.Links.All() {
		notices = append(notices, runningNotice{
			l.Notice(people), l.Act, people.Bylaws.Number(member.MeetingNotice),
			member.KindLinkLapse, member.LinkBody{Member: id, Act: l.Act},
		})
	}
	return c.dueNotices(device, now, notices)
}
