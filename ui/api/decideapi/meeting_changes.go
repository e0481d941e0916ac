package decideapi

import (
	"slices"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/node/service/decide"
	"coop/ui/api"
)

// MinutesChanges says how a meeting's minutes differ from those that an officer has signed.
type MinutesChanges struct {
	Text    []api.Change `json:"text"`
	Added   []api.Who    `json:"added"`   // to the list of those present
	Removed []api.Who    `json:"removed"` // from that list
}

// changesSince compares what s has signed with a text and a list. It returns nil if the signed text cannot be read.
func changesSince(pr *api.Presenter, s meeting.Signature, text string, present []record.ID) *MinutesChanges {
	signed, err := decide.MeetingText(pr.View, s.Doc, s.Version)
	if err != nil {
		return nil
	}
	onlyIn := func(list, other []record.ID) []api.Who {
		isInOther := func(id record.ID) bool { return slices.Contains(other, id) }
		return append([]api.Who{}, pr.Whos(slices.DeleteFunc(slices.Clone(list), isInOther))...)
	}
	return &MinutesChanges{
		Text:    api.DescribeChanges(document.Between(signed, text)),
		Added:   onlyIn(present, s.Present),
		Removed: onlyIn(s.Present, present),
	}
}
