package api

import "context"

// Hosting is how a [Process] reaches an always-on node over HTTPS.
type Hosting interface {
	// FindHost returns the address of the node with a name, and whether it serves the phone app.
	FindHost(ctx context.Context, name string) (addr string, app bool, err error)
	// CheckHost returns why that node cannot be used. On the node itself, it checks the name and the certificate.
	CheckHost(ctx context.Context, name string) error
	// CompareApp returns an error unless the phone app at an address is the one that came with this program.
	CompareApp(ctx context.Context, address string) error
}
