package apiv1

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	logEntry struct {
		Place   int       `json:"place"`
		ID      record.ID `json:"id"`
		Kind    string    `json:"kind"`
		Author  string    `json:"author"`
		Device  string    `json:"device"`
		Time    time.Time `json:"time"`
		Minuted bool      `json:"minuted"`
		Problem string    `json:"problem,omitempty"`
	}
	logEntries struct {
		Entries []logEntry `json:"entries"`
	}
)

// A LogCursor is the place of the last log entry that a follower has received.
type LogCursor int

// Advance moves the cursor to e and reports whether e is new. The current
// stream repeats an entry when it is confirmed, and version 1 does not.
func (c *LogCursor) Advance(e api.LogEntry) bool {
	if e.Place <= int(*c) {
		return false
	}
	*c = LogCursor(e.Place)
	return true
}

// readLog returns the entries after a place, or follows the log from there.
func readLog(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
	after, _ := strconv.Atoi(r.URL.Query().Get("after")) // version 1 reads anything else as 0
	after = max(after, 0)
	if r.URL.Query().Get("follow") == "" {
		return converting(convertLog)(allPages(ctx, c, api.LogR, api.LogQ{After: after}))
	}
	return stream(func(send func(any) error) error {
		cursor := LogCursor(after)
		return api.Follow(ctx, c, api.FollowR, api.FollowQ{After: after}, func(e api.LogEntry) error {
			if !cursor.Advance(e) {
				return nil
			}
			return send(convertLogEntry(e))
		})
	}), nil
}

func convertLogEntry(e api.LogEntry) logEntry {
	return logEntry{e.Place, e.ID, e.Kind, nameOr(e.Author, ""), e.Device, e.Time, e.Minuted, text(e.Problem)}
}

func convertLog(a api.LogA) logEntries { return logEntries{each(a.Entries, convertLogEntry)} }
