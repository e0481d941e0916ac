package main

import (
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/carry"
	"coop/ui/api"
)

// restoreTitle begins the titles of the proposals that repeat a predecessor's decisions.
const restoreTitle = "Carry over earlier decisions"

// maxCarryWait bounds how long a command that joined a successor stays online for
// the founder's proposals. Whatever is left continues in `coop up`.
const maxCarryWait = 4 * watchEvery

// uncarried is something of the predecessor that is not in the successor yet.
type uncarried struct {
	Kind string   `json:"kind"`
	Name string   `json:"name"`
	Why  api.Said `json:"why"`
}

func describeUncarried(items []carry.Item) []uncarried {
	all := []uncarried{}
	for _, item := range items {
		all = append(all, uncarried{item.Kind, item.Name, api.AsError(item.Why).Said})
	}
	return all
}

func (t *terminal) showUncarried(all []uncarried) {
	for _, u := range all {
		switch {
		case u.Kind == carry.KindBalance || u.Kind == carry.KindCoop:
			t.note("! %s", said(&u.Why))
		case u.Name == "":
			t.note("  %s: %s", u.Kind, said(&u.Why))
		default:
			t.note("  %s %q: %s", u.Kind, u.Name, said(&u.Why))
		}
	}
}

// carryOffline carries over what needs no other member. No node may run on dir.
func (t *terminal) carryOffline(ctx context.Context, dir string) ([]carry.Item, error) {
	var p parts
	err := inTurn(ctx, dir, func() (err error) {
		p, err = t.openParts(dir, notFixed)
		return err
	})
	if err != nil {
		return nil, err
	}
	defer p.close()
	return carry.Step(ctx, p.node)
}

// carryOnline carries over what it can, and returns once no proposal is about to
// be opened and the peers have this node's records, or after maxCarryWait.
func (s *served) carryOnline() ([]carry.Item, error) {
	isImminent := func(item carry.Item) bool { return reason.Is(item.Why, carry.AwaitsAuthor) }
	for end := time.Now().Add(maxCarryWait); ; {
		left, err := carry.Step(s.stopped, s.node)
		if err != nil {
			return nil, err
		}
		peers, err := api.Ask(s.stopped, s.client, api.SyncR, api.SyncQ{})
		settled := peers.Equal == peers.Peers && !slices.ContainsFunc(left, isImminent)
		if err != nil || settled || time.Now().After(end) {
			return left, err
		}
		select {
		case <-s.stopped.Done():
			return nil, context.Canceled
		case <-time.After(100 * time.Millisecond):
		}
	}
}
