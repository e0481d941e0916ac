package command

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/node/view"
)

// SetIfGiven copies an optional field of a command to field, unless it was left out.
func SetIfGiven[T any](field *T, given *T) {
	if given != nil {
		*field = *given
	}
}

// SetLineIfGiven is like [SetIfGiven], but tidies the text with [text.Line].
func SetLineIfGiven(field, given *string) {
	if given != nil {
		*field = text.Line(*given)
	}
}

// FindMembers returns the IDs of the named people, sorted and without duplicates.
func (a *Author) FindMembers(names []string) (ids []record.ID, err error) {
	for _, typed := range names {
		m, err := view.FindMember(a.State, typed)
		if err != nil {
			return nil, err
		}
		ids = append(ids, m.ID)
	}
	return record.SortIDs(ids), nil
}

// ReadPhotos parses names, or returns were if names is nil. A new photo must be stored
// on this computer, because otherwise nobody could ever fetch it.
func (a *Author) ReadPhotos(names *[]string, were []listing.Photo) (all []listing.Photo, err error) {
	if names == nil {
		return were, nil
	}
	for _, name := range *names {
		p, err := listing.ParsePhoto(name)
		if err == nil && !slices.Contains(were, p) && !(a.HasPhoto(p.Small) && a.HasPhoto(p.Large)) {
			err = reason.New("photo/not-added")
		}
		if err != nil {
			return nil, reason.New("field/wrong", "photos", err)
		}
		all = append(all, p)
	}
	return all, nil
}

// MaxWarnings is how many accounts get a warning of their own.
const MaxWarnings = 10
