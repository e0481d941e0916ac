package node

import (
	"context"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/idempotency"
	"coop/node/keys"
	"coop/node/service/computer"
	"coop/node/view"
)

// Invited describes a new invitation.
type Invited struct {
	ID      record.ID // the invitation's record, or zero if it has none
	Code    string    // the text to give to the invited person
	Uses    int       // how many people can join with it
	Expires time.Time
}

// Invite creates an invitation with which up to uses people can join. It is
// valid for lasts, or for the period in the bylaws if lasts is zero. If asks is
// set or the bylaws say so, a member must approve each join request.
func (n *Node) Invite(ctx context.Context, uses int, lasts time.Duration, asks bool) (out Invited, err error) {
	if uses < 1 || uses > member.MaxUses {
		return out, reason.New("invite/uses", uses, member.MaxUses)
	}
	return n.invite(ctx, uses, lasts, func(a *command.Author, code member.Invite) ([]command.Unsigned, error) {
		always := a.State.People.Bylaws.Text(member.JoinApproval) == member.ApproveAlways
		body := member.NewInvite(code.Key().Public(), uint32(uses), code.Expires, asks || always)
		return []command.Unsigned{{Kind: member.KindInvite, Body: body}}, nil
	})
}

// invite creates a code, and signs the record that issue returns for it.
func (n *Node) invite(
	ctx context.Context, uses int, lasts time.Duration,
	issue func(*command.Author, member.Invite) ([]command.Unsigned, error),
) (out Invited, err error) {
	var code member.Invite
	ids, err := n.Do(ctx, commandFunc(func(a *command.Author) ([]command.Unsigned, error) {
		if code, err = n.newCode(ctx, a.View, lasts); err != nil {
			return nil, err
		}
		return issue(a, code)
	}))
	if err == nil && code.Coop == (record.ID{}) { // a repeated command: derive the same code again
		err = n.do(ctx, func() error {
			code, err = n.newCode(ctx, n.view(), lasts)
			if made, ok := n.coop.People().Invites.Get(code.Key().Public()); ok {
				code.Expires = made.Expires
			}
			return err
		})
	}
	if err != nil {
		return out, err
	}
	n.fromHome.offer(code)
	return Invited{ID: ids[0], Code: code.String(), Uses: uses, Expires: time.UnixMilli(code.Expires)}, nil
}

// commandFunc adapts a function to [command.Command].
type commandFunc func(*command.Author) ([]command.Unsigned, error)

func (m commandFunc) Records(a *command.Author) ([]command.Unsigned, error) { return m(a) }

// InviteOne creates an invitation for one device and writes no record.
//
// If lost is empty, it is for another device of this node's user, and only this
// node can approve it. Otherwise lost names a member who has lost all devices
// and the recovery phrase. That member can use it to ask for new keys, which the
// co-op must vote on: the invitation alone grants nothing.
func (n *Node) InviteOne(ctx context.Context, lasts time.Duration, lost string) (out Invited, err error) {
	return n.inviteDevice(ctx, lasts, func(a *command.Author, code *member.Invite) error {
		if lost == "" {
			return bindToOwnMember(n.cfg.DataDir, a, code)
		}
		return bindToLostMember(a, lost, code)
	})
}

// InviteWithPhrase creates an invitation for another device of the user, on which they enter their recovery phrase.
// This node need not store the phrase, and need not approve the device.
func (n *Node) InviteWithPhrase(ctx context.Context, lasts time.Duration) (Invited, error) {
	return n.inviteDevice(ctx, lasts, func(a *command.Author, code *member.Invite) error {
		code.Member = a.Me.ID
		code.MarkAddition()
		return nil
	})
}

// inviteDevice creates a code that has no record, and calls bind to say whose it is.
func (n *Node) inviteDevice(
	ctx context.Context, lasts time.Duration, bind func(*command.Author, *member.Invite) error,
) (out Invited, err error) {
	var code member.Invite
	err = n.do(ctx, func() error {
		a, err := n.author()
		if err != nil {
			return err
		}
		code, err = n.newCode(ctx, a.View, lasts)
		if err == nil {
			err = bind(a, &code)
		}
		if err == nil {
			err = code.Check()
		}
		out = Invited{Code: code.String(), Uses: 1, Expires: time.UnixMilli(code.Expires)}
		return err
	})
	if err == nil {
		n.fromHome.offer(code)
	}
	return out, err
}

// bindToOwnMember turns code into an invitation for another device of the user,
// and remembers it until it is used.
func bindToOwnMember(dataDir *keys.DataDir, a *command.Author, code *member.Invite) error {
	if a.Words == "" {
		return reason.New("words/not-here")
	}
	code.Member, code.Root = a.Me.ID, a.Me.Root
	return dataDir.AddDeviceInvite(keys.DeviceInvite{Key: code.Key().Public(), Expires: code.Expires})
}

// bindToLostMember turns code into a recovery invitation for the member named by
// typed.
func bindToLostMember(a *command.Author, typed string, code *member.Invite) error {
	who, err := view.FindMember(a.State, typed)
	if err == nil && who.Gone() {
		err = reason.New("recover/gone", who.ID)
	}
	if who.WithoutDevice() {
		err = reason.New("deviceless/cannot", who.ID)
	}
	code.Member = who.ID
	return err
}

// newCode returns an invitation that pins the co-op's current state. If lasts is
// zero, the bylaws set its lifetime.
func (n *Node) newCode(ctx context.Context, v *view.View, lasts time.Duration) (member.Invite, error) {
	if err := n.clock.Trusted(); err != nil {
		return member.Invite{}, err
	}
	people := v.State.People
	if lasts == 0 {
		lasts = time.Duration(people.Bylaws.Number(member.InviteDays)) * 24 * time.Hour
	}
	code := member.Invite{
		Coop: people.Coop, CoopName: people.Name, Seed: idempotency.Seed(ctx, n.cfg.DataDir.Secrets().Transport),
		Secret:  n.cfg.DataDir.Secrets().Network,
		Addrs:   n.addrsForInvite(),
		Anchors: computer.AnchorsHash(v.Coop.Log().Anchors()), Leader: v.State.Last, Agreement: people.Agreement,
		Expires: v.Now.Add(lasts).UnixMilli(),
	}
	return code, code.Check()
}
