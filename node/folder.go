package node

import (
	"context"
	"reflect"
	"time"

	"coop/node/view"
)

// carriageName is the small value that holds the [carriage].
const carriageName = "file-carriage"

const (
	// carriageLasts is how long a node must sync only over a network before its advice stops allowing for files.
	carriageLasts = 30 * 24 * time.Hour

	// carriagePrecision is the least change of a time that is worth saving.
	carriagePrecision = time.Hour
)

// carriage remembers how a node has used sync files. Its times are Unix milliseconds, or 0 for never.
type carriage struct {
	_        struct{} `cbor:",toarray"`
	ByHand   int64    // when the user last imported or saved a file
	ByFolder int64    // when the node last ran with a shared folder

	// The first and the latest time that it saw files change in a folder that stayed in place. A program that copies
	// the folder does that, and a drive does not.
	FirstCopy, LastCopy int64
}

// filesTravel returns the value of [view.Local.FilesTravel] for a node that last synced at the given time.
func (c carriage) filesTravel(synced time.Time) bool {
	recent := func(at int64) bool { return at != 0 && synced.Sub(time.UnixMilli(at)) < carriageLasts }
	isCopied := c.LastCopy > c.FirstCopy && recent(c.LastCopy)
	return recent(c.ByHand) || (recent(c.ByFolder) && !isCopied)
}

// advance sets a time of a [carriage], unless it would hardly change.
func advance(at *int64, to time.Time) {
	if to.Sub(time.UnixMilli(*at)).Abs() >= carriagePrecision {
		*at = to.UnixMilli()
	}
}

func (n *Node) setCarriage(c carriage) {
	if c != n.files.carriage {
		n.files.carriage = c
		n.remember(carriageName, c)
	}
}

// noteFileByHand records that the user has imported or saved a sync file.
func (n *Node) noteFileByHand() {
	c := n.files.carriage
	advance(&c.ByHand, n.cfg.Now())
	n.setCarriage(c)
}

// SetFolder tells the node the state of its shared folder, for views. The caller must not modify f afterwards.
func (n *Node) SetFolder(ctx context.Context, f view.Folder) error {
	return n.read(ctx, func() {
		c := n.files.carriage
		if f.Path != "" {
			advance(&c.ByFolder, n.cfg.Now())
		}
		switch {
		case f.Absent || f.Drive:
			c.FirstCopy, c.LastCopy = 0, 0
		case f.CopiedAt.IsZero():
		case c.FirstCopy == 0:
			c.FirstCopy, c.LastCopy = f.CopiedAt.UnixMilli(), f.CopiedAt.UnixMilli()
		default:
			advance(&c.LastCopy, f.CopiedAt)
		}
		n.setCarriage(c)
		if !reflect.DeepEqual(n.files.folder, f) {
			n.files.folder = f
			n.followers.wake()
		}
	})
}

// NoteDriveVisit tells the node that it has read all files of a drive that somebody has just brought. For deadlines,
// that counts as an import by hand.
func (n *Node) NoteDriveVisit(ctx context.Context) error {
	return n.do(ctx, func() error {
		n.replica.NoteDriveVisit(n.cfg.Now())
		return nil
	})
}
