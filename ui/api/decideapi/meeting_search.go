package decideapi

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/meeting"
	"coop/node/service/decide"
	"coop/ui/api"
)

// searchMeetings yields the meetings that have all the words, latest first.
func searchMeetings(pr *api.Presenter, words string) iter.Seq[meeting.Meeting] {
	query := listing.NewQuery(words, "")
	return func(yield func(meeting.Meeting) bool) {
		for m := range pr.State.Meetings.Newest() {
			if (query.Finds(m.Title) || query.Finds(searchedTexts(pr, m)...)) && !yield(m) {
				return
			}
		}
	}
}

// searchedTexts returns what members wrote in a meeting's notice and minutes. Final minutes have the signed text,
// whatever has become of their draft.
func searchedTexts(pr *api.Presenter, m meeting.Meeting) []string {
	textAt := func(doc record.ID, version []record.ID) string {
		if draft, ok := pr.State.Texts.Get(doc); ok && slices.Equal(version, pr.Coop.Library().Version(doc)) {
			return draft.Text // which saves replaying its edits
		}
		text, _ := decide.MeetingText(pr.View, doc, version) // an unreadable text matches nothing
		return text
	}
	minutes, _ := m.Latest()
	if !m.Final {
		minutes.Doc, minutes.Version = m.Doc, pr.Coop.Library().Version(m.Doc)
	}
	texts := []string{m.Title, m.Place, textAt(m.Doc, m.Agenda), textAt(minutes.Doc, minutes.Version)}
	addenda, _ := pr.State.Meetings.Addenda.Get(m.ID)
	for _, a := range addenda.Signed {
		texts = append(texts, a.Text)
	}
	for _, id := range pr.State.Proposals.PollsOfMeeting(m.ID) {
		p, _ := pr.State.Proposals.Proposals.Get(id)
		texts = append(texts, p.Title)
	}
	return texts
}
