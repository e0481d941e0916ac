package host

import (
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/node/successor"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// RestoreTitle begins the titles of the proposals that repeat a predecessor's decisions.
const RestoreTitle = "Carry over earlier decisions"

// maxCarryWait limits how long [Instance.CarryOnline] waits for the founder's
// proposals. Whatever is left continues in [Instance.Maintain].
const maxCarryWait = 4 * maintenanceInterval

// CarryOffline carries over from a predecessor what needs no other member, and
// returns what is left. No node may be running on dir.
func (h *Host) CarryOffline(ctx context.Context, dir string, unlock Unlocker) ([]successor.Item, error) {
	f, err := h.open(ctx, dir, unlock)
	if err != nil {
		return nil, err
	}
	defer f.close()
	return successor.Step(ctx, f.node)
}

// CarryOnline carries over what it can, and returns what is left. It returns once
// no proposal is about to be opened and the peers have this node's records, or
// after a few seconds.
func (i *Instance) CarryOnline() ([]successor.Item, error) {
	isImminent := func(item successor.Item) bool { return reason.Is(item.Why, successor.AwaitsAuthor) }
	for end := time.Now().Add(maxCarryWait); ; {
		left, err := successor.Step(i.ctx, i.Node)
		if err != nil {
			return nil, err
		}
		peers, err := api.Call(i.ctx, i.Client(), computerapi.SyncRoute, computerapi.SyncRequest{})
		settled := peers.Equal == peers.Peers && !slices.ContainsFunc(left, isImminent)
		if err != nil || settled || time.Now().After(end) {
			return left, err
		}
		select {
		case <-i.ctx.Done():
			return nil, context.Canceled
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// ReadForUpgrade reads a format-0 folder. It fails if the folder's user is not in the co-op.
func ReadForUpgrade(dir string) (*start.Old, error) {
	old, err := start.ReadFormat0(dir)
	if reason.Is(err, "refound/never-admitted") || reason.Is(err, "refound/gone") {
		err = reason.New("upgrade/not-member", dir)
	}
	return old, err
}
