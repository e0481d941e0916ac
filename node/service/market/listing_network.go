package market

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/view"
)

// withSharing returns tags with or without the one that shares a listing. If shared is nil, that stays as in were.
func withSharing(a *command.Author, tags, were []string, shared *bool) ([]string, error) {
	wanted := *cmp.Or(shared, new(slices.Contains(were, outside.SharedTag)))
	switch inUse := outside.InUse(&a.State.Acts); {
	case !inUse && shared != nil:
		return nil, reason.New("outside/none")
	case !inUse || wanted == slices.Contains(tags, outside.SharedTag):
		return tags, nil
	case wanted:
		return append(slices.Clip(tags), outside.SharedTag), nil
	}
	return slices.DeleteFunc(slices.Clone(tags), outside.IsTag), nil
}

// refuseCopy fails for a listing from another co-op, which can only be paid for and asked about.
func refuseCopy(v *view.View, l *listing.Listing) error {
	if at, ok := outside.AddressIn(v.State, l); ok {
		return reason.New("outside/copy", outside.Peers(&v.State.Acts).Format(at))
	}
	return nil
}
