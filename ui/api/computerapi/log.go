package computerapi

import (
	"context"
	"encoding/base64"
	"fmt"
	"reflect"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for signed records.
var (
	LogRoute = api.DeclareQuery(listRecords, api.Route[LogRequest, LogResponse]{
		Path: "log",
		Does: "list records in order of arrival",
	})
	FollowRoute = api.DeclareStream(follow, api.Stream[FollowRequest, LogEntry]{
		Path: "log/follow",
		Does: "stream records as they arrive, and again when they are committed",
	})
	RecordRoute = api.DeclareQuery(getRecord, api.Route[api.IDRequest, RecordResponse]{
		Path: "record", Guests: true, Screen: screenRecord,
		Does: "get one record, decoded and raw, and who holds it",
	})
)

type (
	// LogRequest requests records in this node's order of arrival.
	LogRequest struct {
		After int `json:"after,omitempty"` // the position of the last known record
		Limit int `json:"limit,omitempty"` // the most rows to return, up to 1,000; 0 means 100
	}
	// FollowRequest requests a stream of records as they arrive.
	FollowRequest struct {
		After int `json:"after,omitempty"` // the position of the last known record; 0 starts at the first
	}
	// LogResponse is a page of the log.
	LogResponse struct {
		Entries []LogEntry `json:"entries"`
		Next    int        `json:"next,omitempty"` // the after value for the next page; absent on the last
	}

	// RecordResponse is one record, and who is known to hold it.
	RecordResponse struct {
		Signed
		Depth    uint64      `json:"depth"`              // the length of the longest path back to the founding record
		Previous *record.ID  `json:"previous,omitempty"` // the same device's previous record
		Parents  []record.ID `json:"parents"`            // its other direct ancestors
		Fields   []Field     `json:"fields"`             // the fields of its body, in order

		// people who built on it or reported the same records as this node
		HeldBy   []api.Who      `json:"held_by"`
		Unknown  []api.Who      `json:"unknown"`         // the other people in the co-op
		Tellers  []api.Who      `json:"tellers"`         // the tellers who are known to hold it
		Archives []api.Who      `json:"archives"`        // the archives that are known to hold it
		Waits    *api.Localized `json:"waits,omitempty"` // what it waits for, if it is not committed
	}

	// Field is one field of a record's body.
	Field struct {
		Name  string `json:"name"`  // its name in the protocol, with list positions, such as accepts/1/max
		Value any    `json:"value"` // the signed value; amounts are in minor units and times in Unix milliseconds
		Text  string `json:"text"`  // the value for display, with IDs and keys replaced by names
	}

	// LogEntry summarizes one record.
	LogEntry struct {
		Place     int            `json:"place"` // its position in this node's order of arrival, starting at 1
		ID        record.ID      `json:"id"`
		Kind      string         `json:"kind"`
		Author    *api.Who       `json:"author,omitempty"`
		Device    string         `json:"device"`
		Time      time.Time      `json:"time"`              // by the author's clock
		Committed bool           `json:"minuted"`           // whether it is committed
		Problem   *api.Localized `json:"problem,omitempty"` // why it was rejected
	}
)

func listRecords(pr *api.Presenter, q LogRequest) (LogResponse, error) {
	most := api.PageSize(q.Limit)
	out := LogResponse{
		Entries: api.ConvertAll(service.RecordsAfter(pr.View, q.After, most), func(e service.Entry) LogEntry {
			return presentLogEntry(pr, e)
		}),
	}
	if n := len(out.Entries); n == most && out.Entries[n-1].Place < pr.Coop.History().Len() {
		out.Next = out.Entries[n-1].Place
	}
	return out, nil
}

func presentLogEntry(pr *api.Presenter, e service.Entry) LogEntry {
	shown := LogEntry{Place: e.Place, ID: e.ID, Kind: e.Kind, Time: e.Time.UTC(), Committed: e.Committed,
		Problem: pr.DescribeRejection(e.Problem)}
	if shown.Author, shown.Device = pr.OwnerOf(e.Device); e.Author != (record.ID{}) {
		who := pr.Who(e.Author)
		shown.Author = &who
	}
	return shown
}

// getRecord returns one record of any author.
func getRecord(pr *api.Presenter, q api.IDRequest) (RecordResponse, error) {
	id, err := pr.FindRecord(q.ID)
	if err != nil {
		return RecordResponse{}, err
	}
	reach := peers.ReachOf(pr.View, id)
	signed := computer.SignedRecords(pr.View, []record.ID{id})[0]
	out := RecordResponse{
		Signed: PresentSigned(pr, signed), Depth: signed.Depth, Previous: api.OptionalID(signed.Prev),
		Parents: api.NonNil(signed.Parents), Fields: []Field{}, Waits: pr.Localize(tellers.WaitsFor(pr.View, id)),
		HeldBy: pr.Whos(reach.Held), Unknown: pr.Whos(reach.Unknown), Tellers: []api.Who{},
		Archives: pr.Whos(reach.Archives),
	}
	out.Fields = api.AppendEach(out.Fields, coop.Fields(signed.Record), func(f coop.Field) Field {
		return presentField(pr, f)
	})
	for _, seat := range pr.SeatsOf(reach.Tellers) {
		out.Tellers = append(out.Tellers, seat.Member)
	}
	return out, nil
}

// Provenance returns the record that opened a proposal, and how many people are known to hold it. For a run-off, that
// is the record that ended the tied poll. Unlike [RecordRoute], it does not name the holders, who may be many.
func Provenance(pr *api.Presenter, proposal record.ID) (_ Signed, holders int) {
	id := pr.State.Proposals.PollOf(proposal).Began
	return PresentSigned(pr, computer.SignedRecords(pr.View, []record.ID{id})[0]), len(peers.ReachOf(pr.View, id).Held)
}

func presentField(pr *api.Presenter, f coop.Field) Field {
	out := Field{Name: f.Name, Value: f.Value}
	switch value := f.Value.(type) {
	case nil:
	case record.ID:
		out.Text = pr.Speaker.Name(value)
	case record.Key:
		out.Text = pr.Speaker.Device(value)
	case []byte:
		out.Text = base64.StdEncoding.EncodeToString(value)
	case int64:
		out.Value, out.Text = api.NumberOf(value), fmt.Sprint(value)
	default:
		out.Text = fmt.Sprint(value)
		if n := reflect.ValueOf(value); n.CanUint() && n.Uint() >= 1<<53 { // JavaScript would round it
			out.Value = out.Text
		}
	}
	return out
}

// logCursor tracks what a follower of the log has been sent.
type logCursor struct {
	after       int   // the position of the last record that it knows
	unconfirmed []int // positions up to after that were not committed when it was last told
	started     bool  // whether unconfirmed has been initialized
}

// follow sends each record when it arrives, and again when it is committed.
func follow(ctx context.Context, s *api.Server, q FollowRequest, send func([]LogEntry) error) error {
	notifications, err := s.Node.Follow(ctx)
	if err != nil {
		return err
	}
	for t := (logCursor{after: q.After}); ; {
		var rows []LogEntry
		err := s.Node.Read(ctx, func(v *view.View) {
			if v.State != nil && v.Known {
				rows = unsentEntries(s.PresenterOf(v), &t)
			}
		})
		if err == nil {
			err = send(rows)
		}
		if err != nil {
			return err
		}
		if len(rows) > 0 {
			continue
		}
		select {
		case <-notifications:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// unsentEntries returns up to a page of entries for a follower and advances its cursor.
func unsentEntries(pr *api.Presenter, t *logCursor) (rows []LogEntry) {
	final := func(place int) bool { return pr.Coop.Log().Committed(history.Ref(place - 1)) }
	for place := 1; !t.started && place <= min(t.after, pr.Coop.History().Len()); place++ {
		if !final(place) {
			t.unconfirmed = append(t.unconfirmed, place)
		}
	}
	t.started = true
	t.unconfirmed = slices.DeleteFunc(t.unconfirmed, func(place int) bool {
		if len(rows) == api.MaxPageSize || !final(place) {
			return false
		}
		rows = append(rows, presentLogEntry(pr, service.RecordsAfter(pr.View, place-1, 1)[0]))
		return true
	})
	for _, e := range service.RecordsAfter(pr.View, t.after, api.MaxPageSize-len(rows)) {
		rows, t.after = append(rows, presentLogEntry(pr, e)), e.Place
		if !e.Committed {
			t.unconfirmed = append(t.unconfirmed, e.Place)
		}
	}
	return rows
}
