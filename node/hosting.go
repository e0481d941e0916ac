package node

import (
	"context"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/keys"
	"coop/node/view"
)

// maxHostWait is how long [Node.MeetHost] waits for a join request. It outlasts the pause after a refused one.
const maxHostWait = 15 * time.Second

// MeetHost dials a computer that is to become the always-on node under a name, and returns its device and its
// verification code. Unlike other newcomers it must be dialled, because the inviter is usually behind a router.
func (n *Node) MeetHost(ctx context.Context, name, addr string) (device record.Key, code string, err error) {
	if n.network == nil {
		return device, "", reason.New("node/no-network")
	}
	if err := n.network.Dial(ctx, addr); err != nil {
		return device, "", err
	}
	_, id, _ := strings.Cut(addr, "/p2p/")
	for end := time.Now().Add(maxHostWait); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		var owner member.Member
		err := n.doWithView(ctx, func(v *view.View) error {
			device, owner = deviceOfPeer(v, id)
			return ctx.Err()
		})
		switch {
		case err != nil:
			return record.Key{}, "", err
		case owner.Full():
			return record.Key{}, "", reason.New("host/is-member")
		case device != record.Key{}:
			return device, keys.VerificationCode(owner.Root, device), nil
		}
	}
	return device, "", reason.New("host/not-invited", name)
}

// deviceOfPeer returns the device with a peer id if it is authorized or has asked to join, and otherwise zero. The
// owner of one that has asked has only a root key.
func deviceOfPeer(v *view.View, id string) (device record.Key, owner member.Member) {
	for _, p := range v.Peers {
		if !strings.HasSuffix(v.Where[p.Session], id) {
			continue
		}
		if m, err := v.State.People.Author(p.Device); err == nil {
			return p.Device, m
		}
		for _, c := range v.Joins {
			if c.Session == p.Session {
				return c.Request.Device, member.Member{Root: c.Request.Root}
			}
		}
	}
	return device, owner
}

// SetAppDiffers sets the warning that the served phone app is not this release's, or clears it if why is nil.
func (n *Node) SetAppDiffers(ctx context.Context, why *reason.Reason) error {
	return n.read(ctx, func() { n.events.appDiffers = why })
}
