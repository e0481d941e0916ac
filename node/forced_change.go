package node

import (
	"cmp"
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service/tellers"
)

// ForceChange starts a forced change of the tellers, or continues one that another
// member passed on, and adds the user's signature if cmd asks for that. When that
// brings enough signatures, it writes the record, unless cmd collects spare ones.
func (n *Node) ForceChange(
	ctx context.Context, cmd tellers.ForcedChangeStep,
) (out tellers.ForcedChangeProgress, err error) {
	sign, again := cmd.Signs()
	err = n.do(ctx, func() error {
		a, err := n.author()
		if err != nil {
			return err
		}
		a.Words = cmp.Or(typedPhrase(cmd), a.Words)
		r, err := cmd.Terms(a)
		if err == nil {
			err = tellers.CheckForcedChange(a, r)
		}
		if err == nil && sign {
			r, err = signForcedChange(n.cfg.DataDir, a, r, again)
		}
		if err != nil {
			return err
		}
		if out = tellers.ProgressOfForcedChange(a, r); !sign || len(out.Signed) < out.Needs {
			return nil
		}
		if s, ok := cmd.(tellers.SignForcedChange); ok && s.Collect && len(out.Missing) > 0 {
			return nil
		}
		ids, err := n.execute(command.Upkeep(func(*command.Author) ([]command.Unsigned, error) {
			return []command.Unsigned{{Kind: member.KindForcedChange, Body: r.Encode()}}, nil
		}))
		if err == nil {
			out.ID = ids[0]
		}
		return err
	})
	return out, err
}

// typedPhrase returns the recovery phrase that came with cmd, if any.
func typedPhrase(cmd tellers.ForcedChangeStep) string {
	switch cmd := cmd.(type) {
	case tellers.ReplaceTellers:
		return cmd.Words
	case tellers.SignForcedChange:
		return cmd.Words
	}
	return ""
}

// signForcedChange adds the user's signature to r. It refuses to sign a second,
// different change for the same branch of the log unless again is set: if
// both took effect, each would undo the other's entries.
func signForcedChange(
	dataDir *keys.DataDir, a *command.Author, r member.ForcedChange, again bool,
) (member.ForcedChange, error) {
	key, err := tellers.ForcedChangeKey(a)
	if err != nil {
		return r, err
	}
	b := dataDir.Secrets().Kept.ForcedChange
	before, err := member.ParseForcedChange(b)
	if b != nil && err != nil {
		return r, reason.New("reseat/kept-unreadable", err)
	}
	same := before.After == r.After && slices.Equal(before.Tellers, r.Tellers)
	if b != nil && before.Replaces == r.Replaces && !same && !again {
		return r, reason.New("reseat/signed-other")
	}
	terms := r
	terms.Sigs = nil
	if err := dataDir.Keep(func(k *keys.Kept) { k.ForcedChange = terms.Encode() }); err != nil {
		return r, err
	}
	return r.Signed(a.State.People.Coop, a.Me.ID, key), nil
}
