package host

import (
	"context"

	"coop/node"
	"coop/node/view"
	"coop/sync/fromhome/reach"
)

// SaveFromHome remembers what n says about syncing from home, in a data folder that is not running.
func (h *Host) SaveFromHome(ctx context.Context, dir string, n Network, unlock Unlocker) error {
	if !n.choosesFromHome() {
		return nil
	}
	f, err := h.open(ctx, dir, unlock)
	if err != nil {
		return err
	}
	defer f.close()
	return n.chooseFromHome(ctx, f.node)
}

func (n Network) choosesFromHome() bool { return n.FromHome != nil || n.DHT != nil }

// chooseFromHome passes on what n says about syncing from home. The node remembers it.
func (n Network) chooseFromHome(ctx context.Context, to *node.Node) error {
	if !n.choosesFromHome() {
		return nil
	}
	choice := reach.Choice{Home: n.FromHome, FirstNodes: n.DHT}
	if n.FromHome != nil {
		choice.On = *n.FromHome
	} else if err := to.Read(ctx, func(v *view.View) { choice.On = v.FromHome().On }); err != nil {
		return err
	}
	return to.SetFromHome(ctx, choice)
}
