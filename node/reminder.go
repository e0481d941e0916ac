package node

import (
	"context"
	"sync/atomic"
	"time"

	"coop/crdt/rules/member"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/view"
	"coop/sync/replica"
)

const (
	remindersName = "reminders" // the small value that holds the [reminder.Settings]

	handOverPause    = time.Second     // between two looks at whether the always-on node lacks something
	maxHandOverPause = time.Minute     // the same after repeated failures
	handOverWait     = 5 * time.Second // how long a user waits for its answer
)

// A reminderNetwork is a [Network] that can reach the always-on node's reminders.
type reminderNetwork interface {
	IsAlwaysOn(replica.SessionID) bool
	AskReminders(ctx context.Context, to replica.SessionID, request []byte) ([]byte, error)
}

// Reminders keeps this device's settings for reminders outside the app, and hands them to the always-on node whenever
// that is connected. It is safe for concurrent use.
type Reminders struct {
	// TestDesktop, if not nil, must succeed for desktop notifications to be turned on. Set it before the first change.
	TestDesktop func(ctx context.Context, language string) error

	node   *Node
	device *reminder.Device
	due    chan struct{} // signals that there may be something to hand over
	stale  atomic.Bool   // whether to ask even if there is not
}

func loadReminders(n *Node) (*Reminders, error) {
	saved, err := n.cfg.Store.Small(remindersName)
	save := func(b []byte) error {
		return n.doWithView(context.Background(), func(*view.View) error {
			return n.cfg.Store.SetSmall(remindersName, b)
		})
	}
	return &Reminders{node: n, device: reminder.OpenDevice(saved, save), due: make(chan struct{}, 1)}, err
}

// Settings returns the settings as this device knows them. It may be called during [Node.Read].
func (r *Reminders) Settings() reminder.Settings { return r.device.Settings() }

// Change stores an edit, and then does what [Reminders.Refresh] does.
func (r *Reminders) Change(ctx context.Context, c reminder.Change) error {
	if c.Desktop != nil && *c.Desktop && r.TestDesktop != nil {
		if err := r.TestDesktop(ctx, c.Language); err != nil {
			return err
		}
	}
	if err := r.device.Change(c); err != nil {
		return err
	}
	r.Refresh(ctx)
	return nil
}

// Refresh exchanges the settings with the always-on node. If that is away or slow, it is left to the background.
func (r *Reminders) Refresh(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, handOverWait)
	defer cancel()
	if r.handOver(ctx, true) != nil {
		r.RefreshSoon()
	}
}

// RefreshSoon is like [Reminders.Refresh], but returns at once. It may be called during [Node.Read].
func (r *Reminders) RefreshSoon() {
	r.stale.Store(true)
	r.wake()
}

func (r *Reminders) wake() { notify(r.due) }

// keepHandingOver runs until the node stops.
func (r *Reminders) keepHandingOver() {
	n := r.node
	_ = n.read(context.Background(), func() { n.followers[r.due] = struct{}{} })
	for pause := handOverPause; ; {
		select {
		case <-r.due:
		case <-n.stopped:
			return
		}
		if err := r.handOver(context.Background(), r.stale.Swap(false)); err != nil {
			n.cfg.Log.Debug("the reminder settings were not handed over", "error", err)
			pause = min(2*pause, maxHandOverPause)
			r.RefreshSoon()
		} else {
			pause = handOverPause
		}
		select {
		case <-time.After(pause):
		case <-n.stopped:
			return
		}
	}
}

func (r *Reminders) handOver(ctx context.Context, refresh bool) error {
	var link reminder.Link
	if err := r.node.read(ctx, func() { link = r.node.alwaysOnLink() }); err != nil || link.Ask == nil {
		return err
	}
	changed, err := r.device.Exchange(ctx, link, refresh)
	if changed {
		return r.node.read(ctx, r.node.followers.wake)
	}
	return err
}

// alwaysOnPeer returns the always-on node, if it is connected and the members have made it an archive.
func (n *Node) alwaysOnPeer() (_ replica.Peer, found bool) {
	network, ok := n.network.(reminderNetwork)
	if !ok || !n.replica.Joined() {
		return replica.Peer{}, false
	}
	for _, p := range n.replica.Peers() {
		if !p.Live || p.Left > 0 || !network.IsAlwaysOn(p.Session) {
			continue
		}
		people := n.coop.State().People
		if people.IsArchive(p.Device) && !people.IsArchive(n.cfg.DataDir.Device().Public()) {
			return p, true
		}
	}
	return replica.Peer{}, false
}

// alwaysOnLink returns the link to the [Node.alwaysOnPeer], or zero.
func (n *Node) alwaysOnLink() reminder.Link {
	p, found := n.alwaysOnPeer()
	if !found {
		return reminder.Link{}
	}
	v, network := n.view(), n.network.(reminderNetwork)
	return reminder.Link{
		Session: uint64(p.Session), Ignored: service.Ignored(v),
		Zone: reminder.ZoneOf(v.Now.Local(), v.State.People.Bylaws.Text(member.TimeZone)),
		Ask: func(ctx context.Context, request []byte) ([]byte, error) {
			return network.AskReminders(ctx, p.Session, request)
		},
	}
}
