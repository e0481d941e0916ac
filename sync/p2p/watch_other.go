//go:build !linux && !js

package p2p

// watchLinks returns nil on systems without netlink, where interfaces are only polled.
func (n *Net) watchLinks() <-chan struct{} { return nil }
