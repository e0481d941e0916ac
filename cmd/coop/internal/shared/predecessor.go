package shared

import (
	"context"
	"os"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store/format0"
	"coop/ui/words"
)

// PredecessorFlag adds --from, which names the data folder of a predecessor co-op.
func PredecessorFlag(c *cobra.Command, from *string) {
	c.Flags().StringVar(from, "from", "", "data folder of the previous co-op")
}

// ReadPredecessor reads a predecessor co-op from its data folder. No node may be running on that folder.
func ReadPredecessor(t *cli.Terminal, ctx context.Context, dir string) (*start.Old, error) {
	if format0.IsFolder(dir) {
		return start.ReadFormat0(dir)
	}
	if _, err := os.Stat(dir); err != nil {
		return nil, cli.Failure(words.NotFound, "`coop home list` shows your data folders",
			"the data folder %s does not exist", dir)
	}
	dataDir, err := t.OpenKeys(ctx, dir)
	if reason.Is(err, keys.InUse) {
		return nil, cli.WithHint(err, "stop the previous co-op first: coop --home %s down", dir)
	}
	if err != nil {
		return nil, err
	}
	defer dataDir.Close()
	if dataDir.Empty() {
		return nil, cli.Failure(words.NotFound, "", "there is no co-op in %s", dir)
	}
	s, err := t.Host().OpenStore(dataDir)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	old, err := start.ReadOld(dataDir, s, t.Now())
	if err == nil && old.Incomplete != nil {
		t.Warn(&t.Localize(old.Incomplete).Localized)
	}
	return old, err
}
