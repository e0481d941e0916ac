package apiv1

import (
	"context"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

// A Query returns a version 1 response that takes several current queries to
// build, or one with other parameters. The argument is the ID or name to look
// up, if the query takes one.
type Query func(ctx context.Context, c *api.Client, argument string) (any, error)

// Convert returns the version 1 form of a current response. It reports false if
// the response has no such form, or if a [Query] is needed to build it.
func Convert(response any) (any, bool) {
	switch r := response.(type) {
	case api.Nothing:
		return empty{}, true
	case api.Made:
		return convertResult(r), true
	case api.ImportA:
		return convertImport(r), true
	case api.InviteA:
		return convertInvite(r), true
	case api.Member:
		return convertMember(r), true
	case api.DevicesA:
		return convertDeviceList(r), true
	case api.TellersA:
		return convertTellerList(r), true
	case api.ReseatA:
		return convertReseat(r), true
	case api.ListingsA:
		return convertListingList(r), true
	case api.PeersA:
		return struct {
			peerList
			Addrs []string `json:"addrs"`
		}{convertPeerList(r), orEmpty(r.Addrs)}, true
	case api.SyncA:
		return convertSync(r), true
	case api.LogA:
		return convertLog(r), true
	case api.LogEntry:
		return convertLogEntry(r), true
	case api.TroublesA:
		return convertTroubleList(r), true
	case api.Trouble:
		return convertTrouble(r), true
	case api.Audited:
		return convertAudit(r), true
	}
	return nil, false
}

// allPages returns every page of a list as one response.
func allPages[Q, A any](ctx context.Context, c *api.Client, r api.Route[Q, A], q Q) (A, error) {
	return api.Whole(q, func(q Q) (A, error) { return api.Ask(ctx, c, r, q) })
}

// each converts every element. The result is never nil, so it encodes as [].
func each[In, Out any](all []In, convert func(In) Out) []Out {
	out := make([]Out, len(all))
	for i, one := range all {
		out[i] = convert(one)
	}
	return out
}

// orEmpty replaces a nil slice, which would encode as null.
func orEmpty[T any](all []T) []T {
	if all == nil {
		return []T{}
	}
	return all
}

// name returns a person's plain name. Current responses can append remarks in
// brackets, and a name cannot contain brackets itself.
func name(who api.Who) string {
	plain, _, _ := strings.Cut(who.Name, " (")
	return plain
}

// nameOr returns a person's plain name, or fallback if who is nil.
func nameOr(who *api.Who, fallback string) string {
	if who == nil {
		return fallback
	}
	return name(*who)
}

// text returns a message's text, or "" for nil.
func text(s *api.Said) string {
	if s == nil {
		return ""
	}
	return s.Text
}

// textAndHint is [text] followed by the message's hint, if it has one.
func textAndHint(s *api.Said) string {
	if s == nil || s.Hint == "" {
		return text(s)
	}
	return s.Text + ": " + s.Hint
}

// idText returns an ID as text, or "" for nil.
func idText(id *record.ID) string {
	if id == nil {
		return ""
	}
	return id.String()
}

// reversed reverses a list in place and returns it. Current lists start with
// the newest entry, and those of version 1 with the oldest.
func reversed[T any](all []T) []T {
	slices.Reverse(all)
	return all
}

func timeText(t time.Time) string { return t.UTC().Format(time.RFC3339) }
