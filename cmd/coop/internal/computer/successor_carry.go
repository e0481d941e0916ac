package computer

import (
	"context"

	"coop/cmd/coop/internal/cli"
	"coop/node/successor"
	"coop/ui/api"
)

// pendingCarryOver is something of the predecessor that is not in the successor yet.
type pendingCarryOver struct {
	Kind string        `json:"kind"`
	Name string        `json:"name"`
	Why  api.Localized `json:"why"`

	cause error // the reason behind Why
}

func describePendingCarryOver(items []successor.Item) []pendingCarryOver {
	all := []pendingCarryOver{}
	for _, item := range items {
		all = append(all, pendingCarryOver{item.Kind, item.Name, api.AsError(item.Why).Localized, item.Why})
	}
	return all
}

func printPendingCarryOver(t *cli.Terminal, all []pendingCarryOver) {
	for _, u := range all {
		switch why := cli.FormatMessage(&t.Localize(u.cause).Localized); {
		case u.Kind == successor.KindBalance || u.Kind == successor.KindCoop:
			t.Note("! %s", why)
		case u.Name == "":
			t.Note("  %s: %s", t.Term(u.Kind), why)
		default:
			t.Note("  %s %q: %s", t.Term(u.Kind), u.Name, why)
		}
	}
}

// carryOffline carries over what needs no other member. No node may run on dir.
func carryOffline(t *cli.Terminal, ctx context.Context, dir string) ([]successor.Item, error) {
	return t.Host().CarryOffline(ctx, dir, t.Unlocker)
}
