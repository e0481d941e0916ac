package host

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"
	"sync"

	"coop/cmd/internal/desktop"
	"coop/cmd/internal/remind"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node"
	"coop/node/customer"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/push"
	"coop/node/reminder"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/words"
)

// startReminders starts the desktop notifications and, on an always-on node, email and push.
func (i *Instance) startReminders() {
	ctx, stop := context.WithCancel(i.ctx)
	var running sync.WaitGroup
	i.cleanup = append(i.cleanup, running.Wait, stop)
	folder := remind.Folder(keys.RemindersDir(i.home.Dir()))
	if i.Public != nil {
		origin := strings.TrimSuffix(i.Public.URL(), "/")
		source := hostedCoop{i.Node, i.hosting.Name, i.mailbox}
		service := remind.Open(remind.Config{Folder: folder, Origin: origin, Source: source, Now: i.host.Now,
			Log: i.host.Log, Pusher: push.NewSender(i.home.Secrets().Network, origin)})
		i.Public.Handle(remind.Path, service)
		i.Net.ServeReminders(func(from replica.SessionID, request []byte) ([]byte, error) {
			device, err := source.deviceOf(ctx, from)
			if err != nil {
				return nil, err
			}
			return service.Answer(device.Member, device.Key, request)
		})
		running.Go(func() { service.Run(ctx) })
		running.Go(func() { i.watchHealth(ctx, service) })
	}
	show := func(ctx context.Context, n remind.Notification) error {
		return i.host.Session.Notify(ctx, notification(n, i.ui))
	}
	onDesktop := &remind.Desktop{Folder: folder, Settings: i.Node.Reminders.Settings, List: i.ownReminders,
		Show: show, Now: i.host.Now, Log: i.host.Log}
	running.Go(func() { onDesktop.Run(ctx) })
	i.Node.Reminders.TestDesktop = onDesktop.Test
}

// notification returns n for the desktop. A click on it opens its page in ui.
func notification(n remind.Notification, ui *webUI) desktop.Notification {
	out := desktop.Notification{Title: n.Title, Body: n.Body, Action: n.Action}
	if n.Path != "" {
		out.Address = func() string { return ui.address("") + "&to=" + url.QueryEscape(n.Path) }
	}
	return out
}

// applyReminderRequest turns on the desktop's reminders if [remind.Folder.RequestDesktop] has asked for them.
func (i *Instance) applyReminderRequest() {
	err := remind.Folder(keys.RemindersDir(i.home.Dir())).ApplyDesktopRequest(func(language string) error {
		return i.Node.Reminders.Change(i.ctx, reminder.Change{Desktop: new(true), Language: language})
	})
	if err != nil {
		i.host.Log.Debug("the desktop's reminders were not turned on", "error", err)
	}
}

func (i *Instance) ownReminders(ctx context.Context, l *words.Language) (remind.List, error) {
	return readJoined(ctx, i.Node, func(d *desk.Desk) (remind.List, error) { return listReminders(d, l), nil })
}

func listReminders(d *desk.Desk, l *words.Language) remind.List {
	items := api.ViewOf(d, words.Speaker{Language: l}).ReminderItems()
	people := d.State.People
	return remind.List{Coop: people.Name, Member: d.Me.Name, Items: items, App: people.Bylaws.Text(member.AppAddress)}
}

// readJoined returns what read makes of a node's view. It fails unless the node is in its co-op.
func readJoined[T any](ctx context.Context, n *node.Node, read func(*desk.Desk) (T, error)) (none T, _ error) {
	var out T
	var failed error
	if err := n.Read(ctx, func(d *desk.Desk) {
		failed = d.NotIn
		if d.State != nil && d.Joined {
			out, failed = read(d)
		}
	}); err != nil {
		return none, err
	}
	return out, failed
}

// hostedCoop is the [remind.Source] of the node that hosts under a name.
type hostedCoop struct {
	node    *node.Node
	name    string
	mailbox *customer.Mailbox
}

// checkAppointed fails unless the members have made this node their always-on node, and its records are current. With
// a full disk, for example, it would remind people of what they have done long ago.
func (c hostedCoop) checkAppointed(d *desk.Desk) error {
	if people := d.State.People; !people.IsArchive(d.Device) || people.Bylaws.Text(member.HostName) != c.name {
		return errors.New("this is not the co-op's always-on node")
	}
	if current, ok := d.AlwaysOn(); ok && current.ID != d.Me.ID {
		return errors.New("another machine has taken over the name")
	}
	if d.Broken != nil {
		return d.Broken
	}
	return nil
}

// deviceOf returns the authorized device at the other end of a session, if this node may serve its reminders.
func (c hostedCoop) deviceOf(ctx context.Context, session replica.SessionID) (member.Device, error) {
	return readJoined(ctx, c.node, func(d *desk.Desk) (member.Device, error) {
		device, err := authorizedPeer(d, session)
		return device, cmp.Or(err, c.checkAppointed(d))
	})
}

func authorizedPeer(d *desk.Desk, session replica.SessionID) (member.Device, error) {
	for _, p := range d.Peers {
		if p.Session == session && d.State.People.Stands(p.Device) {
			device, _ := d.State.People.Devices.Get(p.Device)
			return device, nil
		}
	}
	return member.Device{}, errors.New("the peer is not a member's device")
}

func (c hostedCoop) Devices(ctx context.Context, id record.ID) ([]record.Key, error) {
	return readJoined(ctx, c.node, func(d *desk.Desk) ([]record.Key, error) {
		m, _ := d.State.People.Members.Get(id)
		removed := func(device record.Key) bool { return !d.State.People.Stands(device) }
		return slices.DeleteFunc(slices.Clone(m.Devices), removed), c.checkAppointed(d)
	})
}

func (c hostedCoop) List(
	ctx context.Context, device record.Key, ignored []record.ID, l *words.Language,
) (remind.List, error) {
	return readJoined(ctx, c.node, func(d *desk.Desk) (remind.List, error) {
		theirs := d.OfDevice(device, ignored)
		theirs.Requests = c.mailbox.Waiting(theirs.Me.Devices)
		return listReminders(theirs, l), c.checkAppointed(d)
	})
}
