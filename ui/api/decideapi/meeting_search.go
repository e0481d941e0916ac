package decideapi

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/search"
	"coop/node/service/decide"
	"coop/ui/api"
)

// searchMeetings yields the meetings that have all the words, latest first.
func searchMeetings(pr *api.Presenter, words string) iter.Seq[meeting.Meeting] {
	s := pr.State
	if words == "" {
		return s.Meetings.Newest()
	}
	source := search.Source[meeting.Meeting]{
		Name: "meetings", Table: s.Meetings.Meetings,
		Related: []search.Related{
			search.ByID(s.Texts), search.ByID(s.Meetings.Addenda), search.ByID(s.Proposals.Proposals),
			search.ByParent(s.Proposals.Polls, func(p proposal.Poll) record.ID { return p.Meeting }),
		},
		Describe: func(_ record.ID, m meeting.Meeting) search.Entry { return indexedMeeting(pr, m) },
	}
	return func(yield func(meeting.Meeting) bool) {
		for e := range search.Find(pr.View, source, search.Matching(words)) {
			if m, _ := s.Meetings.Meetings.Get(e.ID); !yield(m) {
				return
			}
		}
	}
}

// indexedMeeting has what members wrote in a meeting's notice and minutes. Final minutes have the signed text,
// whatever has become of their draft.
func indexedMeeting(pr *api.Presenter, m meeting.Meeting) search.Entry {
	minutes, _ := m.Latest()
	if !m.Final {
		minutes.Doc, minutes.Version = m.Doc, pr.Coop.Library().Version(m.Doc)
	}
	agenda := searchedText(pr, m.Doc, m.Agenda)
	texts := []string{m.Title, m.Place, agenda, searchedText(pr, minutes.Doc, minutes.Version)}
	addenda, _ := pr.State.Meetings.Addenda.Get(m.ID)
	for _, a := range addenda.Signed {
		texts = append(texts, a.Text)
	}
	polls := pr.State.Proposals.PollsOfMeeting(m.ID)
	for _, id := range polls {
		p, _ := pr.State.Proposals.Proposals.Get(id)
		texts = append(texts, p.Title)
	}
	keys := search.KeysOf(append(polls, m.ID, m.Doc, minutes.Doc)...)
	return search.Entry{Rank: m.Start, Text: listing.SearchText(texts...), Keys: keys}
}

func searchedText(pr *api.Presenter, doc record.ID, version []record.ID) string {
	if draft, ok := pr.State.Texts.Get(doc); ok && slices.Equal(version, pr.Coop.Library().Version(doc)) {
		return draft.Text // which saves replaying its edits
	}
	text, _ := decide.MeetingText(pr.View, doc, version) // an unreadable text matches nothing
	return text
}
