package host

import (
	"context"
	"net/http"
	"reflect"
	"sync/atomic"
	"time"

	"coop/cmd/internal/hosting"
	"coop/node"
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/storefront"
	"coop/ui/words"
)

const (
	maxOrdersPerHour = 10
	minRefreshPause  = time.Second
	maxRefreshPause  = time.Minute // listings expire and orders close without a new record
)

// publicSite serves the current storefront. Visitors who only read never reach the node's event loop.
type publicSite struct {
	node    *node.Node
	deliver func(context.Context, storefront.Request) error
	orders  *hosting.Quota

	content api.PublicSiteA              // what handler shows; only refresh uses it
	handler atomic.Pointer[http.Handler] // nil while the co-op has no storefront
}

// startStorefront serves the storefront under its own name, where it hides every other route.
func (i *Instance) startStorefront() error {
	ctx, stop := context.WithCancel(i.ctx)
	i.cleanup = append(i.cleanup, stop)
	changed, err := i.Node.Follow(ctx)
	if err != nil {
		return err
	}
	s := &publicSite{node: i.Node, deliver: i.takeRequest, orders: hosting.NewQuota(maxOrdersPerHour)}
	i.Public.Handle(i.hosting.Storefront+"/", s)
	go func() {
		for ctx.Err() == nil {
			began := time.Now()
			if err := s.refresh(ctx); err != nil && ctx.Err() == nil {
				i.host.Log.Warn("the storefront could not be updated", "error", err)
			}
			wait(ctx, max(minRefreshPause, 10*time.Since(began)), nil) // leaves most of the event loop to the members
			wait(ctx, maxRefreshPause, changed)
		}
	}()
	return nil
}

func wait(ctx context.Context, most time.Duration, signal <-chan struct{}) {
	select {
	case <-ctx.Done():
	case <-signal:
	case <-time.After(most):
	}
}

// refresh replaces the site if its content has changed.
func (s *publicSite) refresh(ctx context.Context) error {
	content, open, err := s.read(ctx)
	if !open {
		s.handler.Store(nil)
		return err
	}
	for _, p := range content.Products {
		for _, photo := range p.Photos {
			if !photo.SmallHere || !photo.LargeHere {
				s.node.LookAt(photo.Small, photo.Large)
			}
		}
	}
	if s.handler.Load() == nil || !reflect.DeepEqual(content, s.content) {
		s.content = content
		s.handler.Store(new(storefront.Hosted(content, s.node.Photo, s.take)))
	}
	return nil
}

func (s *publicSite) read(ctx context.Context) (api.PublicSiteA, bool, error) {
	var content api.PublicSiteA
	var failed error
	err := s.node.Read(ctx, func(d *desk.Desk) {
		if d.State == nil {
			return
		}
		if front, open := d.State.Minuted.Sales.Storefront(); open {
			v := api.ViewOf(d, words.Speaker{Language: words.English})
			content, failed = api.PublicSiteR.Answer(v, api.Nothing{})
			content.Hosted = content.Hosted && front.Host == d.Me.ID
		}
	})
	if err != nil {
		return api.PublicSiteA{}, false, err
	}
	return content, failed == nil && content.Name != "", failed
}

func (s *publicSite) take(r *http.Request, request storefront.Request) error {
	if !s.orders.Allow(r.RemoteAddr, time.Now()) {
		return storefront.ErrTooFrequent
	}
	return s.deliver(r.Context(), request)
}

func (s *publicSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if h := s.handler.Load(); h != nil {
		(*h).ServeHTTP(w, r)
	} else {
		http.NotFound(w, r)
	}
}
