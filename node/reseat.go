package node

import (
	"cmp"
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/keys"
	"coop/node/wish"
)

// Reseat starts a forced change of the tellers, or continues one that another
// member passed on, and adds the user's signature if w asks for that. When that
// brings enough signatures, it writes the record, unless w collects spare ones.
func (n *Node) Reseat(ctx context.Context, w wish.Reseating) (out wish.Reseat, err error) {
	sign, again := w.Signs()
	err = n.do(ctx, func() error {
		a, err := n.author()
		if err != nil {
			return err
		}
		a.Words = cmp.Or(typedPhrase(w), a.Words)
		r, err := w.Terms(a)
		if err == nil {
			err = a.CheckReseat(r)
		}
		if err == nil && sign {
			r, err = signReseat(n.cfg.Home, a, r, again)
		}
		if err != nil {
			return err
		}
		if out = a.ReseatOf(r); !sign || len(out.Signed) < out.Needs {
			return nil
		}
		if s, ok := w.(wish.SignReseat); ok && s.Collect && len(out.Missing) > 0 {
			return nil
		}
		ids, err := n.execute(wish.Upkeep(func(*wish.Author) ([]wish.Statement, error) {
			return []wish.Statement{{Kind: member.KindReseat, Body: r.Encode()}}, nil
		}))
		if err == nil {
			out.ID = ids[0]
		}
		return err
	})
	return out, err
}

// typedPhrase returns the recovery phrase that came with w, if any.
func typedPhrase(w wish.Reseating) string {
	switch w := w.(type) {
	case wish.ReplaceTellers:
		return w.Words
	case wish.SignReseat:
		return w.Words
	}
	return ""
}

// signReseat adds the user's signature to r. It refuses to sign a second,
// different change for the same branch of the minutes unless again is set: if
// both took effect, each would undo the other's entries.
func signReseat(home *keys.Home, a *wish.Author, r member.Reseat, again bool) (member.Reseat, error) {
	key, err := a.ReseatKey()
	if err != nil {
		return r, err
	}
	b := home.Secrets().Kept.Reseat
	before, err := member.ParseReseat(b)
	if b != nil && err != nil {
		return r, reason.New("reseat/kept-unreadable", err)
	}
	same := before.After == r.After && slices.Equal(before.Tellers, r.Tellers)
	if b != nil && before.Replaces == r.Replaces && !same && !again {
		return r, reason.New("reseat/signed-other")
	}
	terms := r
	terms.Sigs = nil
	if err := home.Keep(func(k *keys.Kept) { k.Reseat = terms.Encode() }); err != nil {
		return r, err
	}
	return r.Signed(a.State.People.Coop, a.Me.ID, key), nil
}
