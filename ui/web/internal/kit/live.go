package kit

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"coop/node/view"
)

const (
	// minEventGap is the minimum time between two events to one page.
	minEventGap = 250 * time.Millisecond

	// idleRefresh is how often a page refreshes without new records, because peers come and go. stream.js also
	// relies on these events to tell that the node is running.
	idleRefresh = 15 * time.Second

	// followUpRefresh is how long after loading or after a change a page refreshes once more. By then the peers have
	// reported what they hold.
	followUpRefresh = 3 * time.Second
)

// events streams an event whenever a page should fetch itself again and replace its live regions. The stream ends when
// the node stops.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	in := s.NewRequest(w, r).Backend
	if in == nil {
		http.NotFound(w, r)
		return
	}
	news, err := in.Node.Follow(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(w)
	fresh := time.NewTimer(followUpRefresh)
	defer fresh.Stop()
	if version, _ := in.version(r.Context()); r.FormValue("at") != version { // the page is already out of date
		sendRefresh(w)
	}
	for {
		if out.Flush() != nil {
			return
		}
		select {
		case <-r.Context().Done():
			return
		case <-fresh.C:
			fresh.Reset(idleRefresh)
		case <-news:
			fresh.Reset(followUpRefresh)
			select {
			case <-r.Context().Done():
				return
			case <-time.After(minEventGap):
			}
		}
		if _, stopped := in.version(r.Context()); stopped != nil || sendRefresh(w) != nil {
			return
		}
	}
}

func sendRefresh(w http.ResponseWriter) error {
	_, err := fmt.Fprint(w, "event: news\ndata: \n\n")
	return err
}

// version returns the numbers of stored and committed records, in the form that pages send. It fails if the node has
// stopped.
func (in *Backend) version(ctx context.Context) (string, error) {
	records, committed := 0, 0
	err := in.Node.Read(ctx, func(v *view.View) {
		if v.State != nil && v.Known {
			records, committed = v.State.Records, v.State.Order
		}
	})
	return fmt.Sprintf("%d-%d", records, committed), err
}
