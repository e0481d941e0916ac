package courier

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/bundle"
	"coop/sync/replica"
	"coop/sync/wire"
)

// Came is what came of a bundle.
type Came struct {
	Records int            // taken from it; of a look, those that are not here
	Known   int            // that were here already
	Photos  int            // kept
	Kinds   map[string]int // of the records that were not here
	Latest  time.Time      // when the last of all was written, by its author's clock
	Holds   []record.ID    // what its writer held, with its past
	Said    bool           // the writer said that
	Why     *reason.Reason // it broke off: what came before is taken; nil: it is whole
}

// Read takes what is in a bundle, or only looks. An error means that nothing can come of it.
func (c Courier) Read(ctx context.Context, from io.Reader, passphrase string, look bool) (*Came, error) {
	opened, err := bundle.Open(from, passphrase, c.Home.Device(), c.doorKey())
	if err != nil {
		return nil, err
	}
	r, err := bundle.NewReader(opened)
	if err != nil {
		return nil, err
	}
	u := unpacking{Courier: c, look: look, came: Came{Kinds: map[string]int{}}}
	err = c.Do(ctx, func() (err error) {
		u.into, err = c.Replica.Import(r.Head())
		return err
	})
	if err != nil {
		return nil, err
	}
	for err == nil {
		var m wire.Message
		if m, err = r.Next(); err == nil {
			err = u.message(ctx, m)
		}
	}
	closed := c.Do(context.WithoutCancel(ctx), u.close) // who went away leaves nothing open here
	switch why := (*reason.Reason)(nil); {
	case closed != nil:
		return nil, closed
	case err == io.EOF:
	case errors.Is(err, wire.ErrUnexpected):
		u.came.Why = reason.New(bundle.Foreign)
	case errors.As(err, &why):
		u.came.Why = cmp.Or(u.came.Why, why)
	default:
		return nil, err
	}
	return &u.came, nil
}

// unpacking is a bundle that is being read.
type unpacking struct {
	Courier
	into *replica.Import
	look bool
	came Came
	keep func(photo []byte) (bool, error) // nil: none came yet
	part []byte                           // of the photo that is coming
}

func (u *unpacking) message(ctx context.Context, m wire.Message) error {
	if piece, ok := m.(wire.Piece); ok {
		return u.piece(ctx, piece)
	}
	replica.Check(m)
	return u.Do(ctx, func() error {
		rs, _ := m.(wire.Records)
		u.count(rs.Records)
		if _, says := m.(wire.Pull); u.look && !says {
			return nil
		}
		return u.into.Message(u.Now(), m)
	})
}

func (u *unpacking) close() error {
	err := u.into.Close()
	u.came.Holds, u.came.Said = u.into.Holds()
	if !u.look {
		u.came.Records, u.came.Why = u.into.Taken(), u.into.Delayed()
	}
	return err
}

// count notes what records say at first sight.
func (u *unpacking) count(rs []*record.Record) {
	for _, r := range rs {
		if at := time.UnixMilli(r.Time); at.After(u.came.Latest) {
			u.came.Latest = at
		}
		if _, held := u.Replica.Coop().History().Find(r.ID); held {
			u.came.Known++
			continue
		}
		u.came.Kinds[r.Kind]++
		if u.look {
			u.came.Records++
		}
	}
}

// piece puts photos together. Their records came before them, so it is known by now who names them.
func (u *unpacking) piece(ctx context.Context, m wire.Piece) error {
	if u.look {
		if m.At == 0 {
			u.came.Photos++
		}
		return nil
	}
	if u.keep == nil {
		err := u.Do(ctx, func() error {
			if names := u.Names(); names != nil {
				u.keep = u.Photos.Taker(names)
			}
			return nil
		})
		if err != nil || u.keep == nil {
			return err
		}
	}
	if m.At == 0 {
		u.part = nil // of another that did not come whole
	}
	if int(m.At)*blob.PieceLen != len(u.part) {
		return nil
	}
	if u.part = append(u.part, m.Bytes...); int(m.At) < len(m.Of)-1 {
		return nil
	}
	if kept, err := u.keep(u.part); kept && err == nil { // one that is no photo spoils no file
		u.came.Photos++
	}
	return nil
}
