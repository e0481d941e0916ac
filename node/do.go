package node

import (
	"cmp"
	"context"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

// Do does what this node's member wants, and returns the ids of the records that came of it
// once they are durable: all that the wish needs, or none. An error is the reason why nothing
// was signed, or that a look or the disk failed. Looks see ids or refusal in the same trip through the loop, and
// are bound like what Read is given.
func (n *Node) Do(
	ctx context.Context, w wish.Wish, looks ...func(d *desk.Desk, ids []record.ID, refused error),
) (ids []record.ID, err error) {
	done := make(chan error, 1)
	var unseen error
	err = n.enqueue(ctx, input{do: func() error {
		ids, err = n.wishes.Do(ctx, n.coop.History(), func() ([]record.ID, error) { return n.grant(w) })
		return err
	}, sealed: func(refused error) {
		for _, look := range looks {
			unseen = cmp.Or(unseen, n.guard(func() error { look(n.desk(), ids, refused); return nil }))
		}
	}, done: func(err error) { done <- cmp.Or(err, unseen) }}, done)
	return ids, err
}

// Try says why a wish would be refused, or nil. Nothing is signed.
func (n *Node) Try(ctx context.Context, w wish.Wish) error {
	return n.do(ctx, func() error {
		_, err := n.permitted(w)
		return err
	})
}

func (n *Node) grant(w wish.Wish) (ids []record.ID, err error) {
	statements, err := n.permitted(w)
	if err != nil {
		return nil, err
	}
	for _, s := range statements {
		if s.Naming != nil {
			s.Body = s.Naming(ids[len(ids)-1])
		}
		r, err := n.replica.Write(n.cfg.Now(), s.Kind, s.Body)
		if err != nil {
			return nil, err
		}
		ids = append(ids, r.ID)
	}
	return ids, nil
}

// permitted returns the statements of a wish, if the rules allow each of them.
func (n *Node) permitted(w wish.Wish) ([]wish.Statement, error) {
	a, err := n.author()
	if err != nil {
		return nil, err
	}
	return a.Permitted(w)
}

// author returns who writes on this node, or says why nobody can.
func (n *Node) author() (*wish.Author, error) {
	d := n.desk()
	switch {
	case !d.Joined || d.State == nil:
		return nil, d.NotIn
	case d.Broken != nil:
		return nil, d.Broken
	case d.Me.ID == (record.ID{}): // its card was taken, and no record says so yet
		return nil, d.NotIn
	}
	if err := n.Latch.Pass(); err != nil {
		return nil, err
	}
	held := func(id record.ID) int64 { return n.replica.HeldSince(id, d.Now).UnixMilli() }
	return &wish.Author{Desk: d, Key: n.cfg.Home.Device(), Words: n.cfg.Home.Secrets().Words, Held: held}, nil
}
