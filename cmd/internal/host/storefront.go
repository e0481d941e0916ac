package host

import (
	"context"
	"errors"
	"net/http"
	"reflect"
	"sync/atomic"
	"time"

	"coop/cmd/internal/hosting"
	"coop/node"
	"coop/node/customer"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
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
	mailbox *customer.Mailbox // nil unless this is an always-on node

	content ordersapi.PublicSiteResponse // what handler shows; only refresh uses it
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
	s := &publicSite{node: i.Node, deliver: i.takeRequest, orders: hosting.NewQuota(maxOrdersPerHour),
		mailbox: i.mailbox}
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
	s.subtractRequests(content.Products)
	if s.handler.Load() == nil || !reflect.DeepEqual(content, s.content) {
		s.content = content
		host := storefront.Host{Take: s.take, Receipts: s.receipts, CancelPart: s.cancel}
		s.handler.Store(new(host.Handler(content, s.node.Photo)))
	}
	return nil
}

func (s *publicSite) read(ctx context.Context) (ordersapi.PublicSiteResponse, bool, error) {
	var content ordersapi.PublicSiteResponse
	var failed error
	err := s.node.Read(ctx, func(v *view.View) {
		if v.State == nil {
			return
		}
		if front, open := v.State.Committed.Sales.Storefront(); open {
			pr := api.NewPresenter(v, words.Speaker{Language: words.English})
			content, failed = ordersapi.PublicSiteRoute.Answer(pr, api.Nothing{})
			content.Hosted = content.Hosted && front.Host == v.Me.ID
		}
	})
	if err != nil {
		return ordersapi.PublicSiteResponse{}, false, err
	}
	return content, failed == nil && content.Name != "", failed
}

func (s *publicSite) take(r *http.Request, request storefront.Request) error {
	if !s.orders.Allow(r.RemoteAddr, time.Now()) {
		return storefront.ErrTooFrequent
	}
	err := s.deliver(r.Context(), request)
	if err == nil {
		_ = s.node.CustomersChanged(r.Context()) // refreshes the waiting lists; fails only if the node has stopped
	}
	return err
}

// subtractRequests counts the unanswered requests towards the products' limits. That blocks nothing: a product
// without any left is still offered, on a waiting list.
func (s *publicSite) subtractRequests(products []ordersapi.PublicProduct) {
	if s.mailbox == nil {
		return
	}
	wanted := s.mailbox.Wanted()
	for _, p := range products {
		if p.Left != nil {
			*p.Left = max(0, *p.Left-wanted[p.CartKey])
		}
	}
}

// readReceipts returns the parts of an order with their present state. Only a valid key reaches the event loop.
func (s *publicSite) readReceipts(
	r *http.Request, key string,
) (parts []customer.Receipt, shown []ordersapi.PublicReceipt) {
	if s.mailbox != nil {
		parts = s.mailbox.Receipts(key)
	}
	if parts != nil {
		shown, _ = readJoined(r.Context(), s.node, func(v *view.View) (all []ordersapi.PublicReceipt, _ error) {
			for _, part := range parts {
				all = append(all, ordersapi.Receipt(api.NewPresenter(v, words.Speaker{Language: words.English}), part))
			}
			return all, nil
		})
	}
	return parts, shown
}

func (s *publicSite) receipts(r *http.Request, key string) []ordersapi.PublicReceipt {
	_, shown := s.readReceipts(r, key)
	return shown
}

func (s *publicSite) cancel(r *http.Request, key, reference string) error {
	parts, shown := s.readReceipts(r, key)
	err := errors.New("too late to cancel")
	for i, receipt := range shown {
		if reference != "" && reference != receipt.Reference {
			continue
		}
		if parts[i].Cancelled {
			err = nil // the button was pressed twice
		} else if receipt.MayCancel {
			if err = s.mailbox.Cancel(parts[i], time.Now()); err != nil {
				return err
			}
		}
	}
	return err
}

func (s *publicSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if h := s.handler.Load(); h != nil {
		(*h).ServeHTTP(w, r)
	} else {
		http.NotFound(w, r)
	}
}
