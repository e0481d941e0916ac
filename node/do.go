package node

import (
	"cmp"
	"context"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/idempotency"
	"coop/node/service"
	"coop/node/service/people"
	"coop/node/view"
)

// Do executes cmd as this node's user, and returns the IDs of the
// resulting records once they are durable. A rejected command signs nothing. An
// error gives the reason for the rejection, or reports a failure of the disk or
// of a record that one of looks tried to read.
//
// Any unsigned typing in [Node.Writing] is signed first.
//
// Each function in looks is called with the outcome and with a view of the state
// in the same pass of the loop. The rules for the callback of [Node.Read] apply.
//
// If ctx carries an idempotency key from [idempotency.With], repeating the call returns
// the same IDs and writes nothing.
//
// A payment above the offline limit waits for the tellers to answer, which may
// sign an acknowledgement and take several seconds. The node also
// waits before it refuses a ballot with [coop/crdt/coop.Unconfirmed],
// and for a sync before a teller that is [tellers.UnsyncedWarning] signs.
func (n *Node) Do(
	ctx context.Context, cmd command.Command, looks ...func(v *view.View, ids []record.ID, refused error),
) (ids []record.ID, err error) {
	n.awaitContact(ctx)
	asked := n.cfg.Now().Add(-justHeard)
	ids, err = n.doOnce(ctx, cmd, asked, func(v *view.View, ids []record.ID, refused error) {
		for i := 0; i < len(looks) && !needsTellers(refused); i++ {
			looks[i](v, ids, refused)
		}
	})
	if needsTellers(err) {
		n.awaitTellers(ctx, err, asked)
		idempotency.Rewind(ctx)
		return n.doOnce(ctx, cmd, asked, looks...)
	}
	return ids, err
}

// doOnce is [Node.Do] without the second attempt after waiting for the tellers.
func (n *Node) doOnce(
	ctx context.Context, cmd command.Command, asked time.Time, looks ...func(v *view.View, ids []record.ID,
		refused error),
) (ids []record.ID, err error) {
	done := make(chan error, 1)
	var unseen error
	err = n.enqueue(ctx, input{do: func() error {
		ids, err = n.idempotency.Do(ctx, n.coop.History(), func() ([]record.ID, error) {
			ids, err := n.executeAt(command.OnBehalfOf(Behalf(ctx), cmd), asked)
			if revoke, ok := cmd.(people.TakeBackInvite); ok && err == nil && len(ids) == 0 {
				return []record.ID{}, n.revokeDeviceCode(revoke.Invite)
			}
			return ids, err
		})
		return err
	}, sealed: func(refused error) {
		for _, look := range looks {
			unseen = cmp.Or(unseen, n.runOrFail(func() error {
				if n.panics(func() { look(n.view(), ids, refused) }) {
					return reason.New("bug/result")
				}
				return nil
			}))
		}
	}, done: func(err error) { done <- cmp.Or(err, unseen) }}, done)
	return ids, err
}

// Try returns the error with which [Node.Do] would reject cmd, or nil. It signs
// none of the records of cmd, but waits for the tellers as Do does.
func (n *Node) Try(ctx context.Context, cmd command.Command) error {
	asked := n.cfg.Now().Add(-justHeard)
	check := func() error {
		_, err := n.authorize(command.OnBehalfOf(Behalf(ctx), cmd), asked)
		return err
	}
	err := n.do(ctx, check)
	if !needsTellers(err) {
		return err
	}
	n.awaitTellers(ctx, err, asked)
	return n.do(ctx, check)
}

// execute signs the records of cmd and adds them to the replica.
func (n *Node) execute(cmd command.Command) ([]record.ID, error) {
	return n.executeAt(cmd, time.Time{})
}

// executeAt is [Node.execute] with a value for [view.Local.AskedAt].
func (n *Node) executeAt(cmd command.Command, asked time.Time) (ids []record.ID, err error) {
	n.Writing.SignAll() // the command must see what was typed
	records, err := n.authorize(cmd, asked)
	if err != nil {
		return nil, err
	}
	for _, s := range records {
		if s.Naming != nil {
			s.Body = s.Naming(ids[len(ids)-1])
		}
		write := n.replica.Write
		if s.SignOfLife {
			write = n.replica.WriteSignOfLife
		}
		r, err := write(n.cfg.Now(), s.Kind, s.Body)
		if err != nil {
			return nil, err
		}
		ids = append(ids, r.ID)
	}
	n.noteUnsentFiles(ids)
	return ids, nil
}

// authorize returns the unsigned records of cmd if the rules allow all of them.
func (n *Node) authorize(cmd command.Command, asked time.Time) (records []command.Unsigned, err error) {
	a, err := n.author()
	if err != nil {
		return nil, err
	}
	a.AskedAt = asked
	if n.panics(func() { records, err = a.Permitted(cmd) }) {
		return nil, reason.New("bug/command")
	}
	return records, err
}

// author returns the context in which the user's commands run, or the reason why
// this node cannot write for the user.
func (n *Node) author() (*command.Author, error) {
	n.resumeWithoutPeer()
	v := n.view()
	switch {
	case !v.Joined || v.State == nil:
		return nil, v.NotIn
	case v.Broken != nil:
		return nil, v.Broken
	case v.Me.ID == (record.ID{}): // the request was accepted, but no record shows that yet
		return nil, v.NotIn
	}
	if err := n.KeyLock.Pass(); err != nil {
		return nil, err
	}
	a := service.NewAuthor(v)
	a.Key = n.cfg.DataDir.Device()
	a.Words = n.cfg.DataDir.Secrets().Words
	a.Held = func(id record.ID) int64 { return n.replica.HeldSince(id, v.Now).UnixMilli() }
	return a, nil
}
