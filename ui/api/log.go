package api

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// LogQ asks for records.
	LogQ struct {
		After int `json:"after,omitempty"` // the place of the last that is known
		Limit int `json:"limit,omitempty"` // up to 1,000; 0: 100
	}
	// FollowQ asks for records as they come.
	FollowQ struct {
		After int `json:"after,omitempty"` // the place of the last that is known; 0: from the first on
	}
	// LogA is an answer.
	LogA struct {
		Entries []LogEntry `json:"entries"`
		Next    int        `json:"next,omitempty"` // place to go on after; 0: there are no more
	}

	// RecordA is one record, and how far it has come by what is known here.
	RecordA struct {
		Signed
		Depth    uint64      `json:"depth"`              // of the longest way back to the first of all records
		Previous *record.ID  `json:"previous,omitempty"` // the record before, by the same device
		Parents  []record.ID `json:"parents"`            // what it builds on besides
		Fields   []Field     `json:"fields"`             // all that its body says, in its order

		HeldBy   []Who `json:"held_by"`         // who wrote on top of it, or was seen to hold the same records
		Unknown  []Who `json:"unknown"`         // the others who are in the co-op: they may hold it or not
		Tellers  []Who `json:"tellers"`         // of those who keep the minutes, who is known to hold it
		Archives []Who `json:"archives"`        // that are known to hold it
		Waits    *Said `json:"waits,omitempty"` // what it waits for until it is in the minutes
	}

	// Field is something that a record says.
	Field struct {
		Name  string `json:"name"`  // as the protocol has it, with the place in a list: accepts/1/max
		Value any    `json:"value"` // as it was signed: amounts in minor units, times in unix milliseconds
		Text  string `json:"text"`  // likewise, but of an id or a key whom or what it names
	}

	// LogEntry is one record.
	LogEntry struct {
		Place   int       `json:"place"` // in this node's order of admission, counted from 1
		ID      record.ID `json:"id"`
		Kind    string    `json:"kind"`
		Author  *Who      `json:"author,omitempty"`
		Device  string    `json:"device"`
		Time    time.Time `json:"time"` // as the author's clock said
		Minuted bool      `json:"minuted"`
		Problem *Said     `json:"problem,omitempty"` // why it has no effect
	}
)

func (v *View) log(q LogQ) (LogA, error) {
	most := pageSize(q.Limit)
	out := LogA{Entries: []LogEntry{}}
	for _, e := range v.Log(q.After, most) {
		out.Entries = append(out.Entries, v.entry(e))
	}
	if n := len(out.Entries); n == most && out.Entries[n-1].Place < v.Coop.History().Len() {
		out.Next = out.Entries[n-1].Place
	}
	return out, nil
}

func (v *View) entry(e desk.Entry) LogEntry {
	shown := LogEntry{Place: e.Place, ID: e.ID, Kind: e.Kind, Time: e.Time.UTC(), Minuted: e.Minuted,
		Problem: v.problem(e.Problem)}
	if shown.Author, shown.Device = v.ownerOf(e.Device); e.Author != (record.ID{}) {
		who := v.who(e.Author)
		shown.Author = &who
	}
	return shown
}

// recordOf answers with one record, whoever wrote it.
func (v *View) recordOf(q IDQ) (RecordA, error) {
	id, err := v.FindRecord(q.ID)
	if err != nil {
		return RecordA{}, err
	}
	reach := v.ReachOf(id)
	signed := v.Signed([]record.ID{id})[0]
	out := RecordA{
		Signed: v.signed(signed), Depth: signed.Depth, Previous: idOf(signed.Prev), Parents: list(signed.Parents),
		Fields: []Field{}, Waits: v.say(v.WaitsFor(id)),
		HeldBy: v.whos(reach.Held), Unknown: v.whos(reach.Unknown), Tellers: []Who{},
		Archives: v.whos(reach.Archives),
	}
	for _, f := range coop.Fields(signed.Record) {
		out.Fields = append(out.Fields, v.field(f))
	}
	for _, seat := range v.seats(reach.Tellers) {
		out.Tellers = append(out.Tellers, seat.Member)
	}
	return out, nil
}

func (v *View) field(f coop.Field) Field {
	out := Field{Name: f.Name, Value: f.Value}
	switch value := f.Value.(type) {
	case nil:
	case record.ID:
		out.Text = v.speaker.Name(value)
	case record.Key:
		out.Text = v.speaker.Device(value)
	case []byte:
		out.Text = base64.StdEncoding.EncodeToString(value)
	case int64:
		out.Value, out.Text = numberOf(value), fmt.Sprint(value)
	default:
		out.Text = fmt.Sprint(value)
	}
	return out
}

// told is how far somebody who follows the log has been told of it.
type logCursor struct {
	after       int   // the place of the last record they know
	unconfirmed []int // the places up to there of what is not in the minutes
	begun       bool
}

// follow sends records as they come, and each again once it is in the minutes.
func (s *Server) follow(ctx context.Context, q FollowQ, send func([]LogEntry) error) error {
	news, err := s.node.Follow(ctx)
	if err != nil {
		return err
	}
	for t := (logCursor{after: q.After}); ; {
		var rows []LogEntry
		err := s.node.Read(ctx, func(d *desk.Desk) {
			if d.State != nil && d.Known {
				rows = s.viewOf(d).unsentEntries(&t)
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
		case <-news:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// untold is what to tell now, up to a page of it.
func (v *View) unsentEntries(t *logCursor) (rows []LogEntry) {
	final := func(place int) bool { return v.Coop.Minutes().Minuted(history.Ref(place - 1)) }
	for place := 1; !t.begun && place <= min(t.after, v.Coop.History().Len()); place++ {
		if !final(place) {
			t.unconfirmed = append(t.unconfirmed, place)
		}
	}
	t.begun = true
	t.unconfirmed = slices.DeleteFunc(t.unconfirmed, func(place int) bool {
		if len(rows) == PageMost || !final(place) {
			return false
		}
		rows = append(rows, v.entry(v.Log(place-1, 1)[0]))
		return true
	})
	for _, e := range v.Log(t.after, PageMost-len(rows)) {
		rows, t.after = append(rows, v.entry(e)), e.Place
		if !e.Minuted {
			t.unconfirmed = append(t.unconfirmed, e.Place)
		}
	}
	return rows
}
