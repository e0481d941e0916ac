package web

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"coop/node/desk"
)

const (
	// newsEvery is the least time between two pieces of news to one page.
	newsEvery = 250 * time.Millisecond

	// freshEvery is how often a page looks without news: who is near changes, and so does "5 minutes ago".
	freshEvery = 15 * time.Second

	// settled is how long after news, or after the page was opened, it looks again: by then others said
	// what they hold.
	settled = 3 * time.Second
)

// events tells a page that there is something new; the page then asks for itself again, and takes over
// its live regions.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	in := s.visited(w, r).inside
	if in == nil {
		http.NotFound(w, r)
		return
	}
	news, err := in.node.Follow(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(w)
	fresh := time.NewTimer(settled)
	defer fresh.Stop()
	if version, _ := in.version(r.Context()); r.FormValue("at") != version { // the page is already out of date
		tell(w)
	}
	for {
		if out.Flush() != nil {
			return
		}
		select {
		case <-r.Context().Done():
			return
		case <-fresh.C:
			fresh.Reset(freshEvery)
		case <-news:
			fresh.Reset(settled)
			select {
			case <-r.Context().Done():
				return
			case <-time.After(newsEvery):
			}
		}
		if _, stopped := in.version(r.Context()); stopped != nil || tell(w) != nil {
			return
		}
	}
}

func tell(w http.ResponseWriter) error {
	_, err := fmt.Fprint(w, "event: news\ndata: \n\n")
	return err
}

// version returns the numbers of stored and committed records, in the form that pages send. It fails if the node has
// stopped.
func (in *inside) version(ctx context.Context) (string, error) {
	records, committed := 0, 0
	err := in.node.Read(ctx, func(d *desk.Desk) {
		if d.State != nil && d.Known {
			records, committed = d.State.Records, d.State.Order
		}
	})
	return fmt.Sprintf("%d-%d", records, committed), err
}
