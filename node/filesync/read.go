package filesync

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"time"

	"coop/crdt/blob"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/sync/bundle"
	"coop/sync/replica"
	"coop/sync/wire"
)

// Came is the result of reading a sync file.
type Came struct {
	Records int            // number of records accepted, or in a preview, number that are new
	Known   int            // number of records that were already here
	Photos  int            // number of photos stored, or in a preview, number in the file
	Kinds   map[string]int // number of new records, by kind
	Latest  time.Time      // the latest record time, by its author's clock
	Holds   []record.ID    // records that the file's writer held, with their ancestors
	Said    bool           // whether Holds was read from the file
	Why     *reason.Reason // why the file was not fully accepted, or nil; earlier records are kept

	Attachments int // like Photos, for attached files

	JoinRequest []byte // the file's join request, or nil; a preview leaves it out

	// Answer is the status of the vote on this device's join request, or nil. Such a file is not encrypted for
	// this device, as Why says.
	Answer *reason.Reason

	// Omits lists the records that the writer held and left out of the file, with their ancestors. Unless the file was
	// read to its end, it has only those on which the file depends.
	Omits []record.ID

	Wants []record.ID // blobs that the writer asks for; pass them in [Order.Readers], together with Holds
}

// Read imports a sync file, or only previews it if look is true. An error means that the file is
// unusable or the node failed. A file that is usable in part is reported through [Came.Why].
func (s Syncer) Read(ctx context.Context, from io.Reader, passphrase string, look bool) (*Came, error) {
	opened, err := bundle.Open(from, passphrase, s.DataDir.Device(), s.joinKey())
	if reason.Is(err, bundle.NotForUs) && !look {
		_ = s.Do(ctx, func() error { call(s.LockedOut); return nil }) // the first error matters more
	}
	if answer := s.answerIn(err); answer != nil {
		came := &Came{Kinds: map[string]int{}, Why: reason.Of(err), Answer: answer}
		if look || s.Answered == nil {
			return came, nil
		}
		return came, s.Do(ctx, func() error { s.Answered(*answer); return nil })
	}
	if err != nil {
		return nil, err
	}
	r, err := bundle.NewReader(opened)
	if err != nil {
		return nil, err
	}
	u := fileImport{Syncer: s, previewOnly: look, result: Came{Kinds: map[string]int{}}}
	u.startsFile = map[record.ID]bool{}
	u.unseenHeads = map[record.ID]bool{}
	u.result.Omits = slices.Clone(r.Head().Assumes)
	err = s.Do(ctx, func() (err error) {
		u.into, err = s.Replica.Import(r.Head())
		if err == nil && s.Unattended {
			u.into.Unattended()
		}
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
	closed := s.Do(context.WithoutCancel(ctx), u.close) // release the import even if the caller has gone
	switch why := (*reason.Reason)(nil); {
	case closed != nil:
		return nil, closed
	case err == io.EOF:
		u.result.Omits = slices.AppendSeq(u.result.Omits, maps.Keys(u.unseenHeads))
	case errors.Is(err, wire.ErrUnexpected):
		u.result.Why = reason.New(bundle.Foreign)
	case errors.As(err, &why):
		u.result.Why = cmp.Or(u.result.Why, why)
	default:
		return nil, err
	}
	return &u.result, nil
}

// fileImport is the state of one call to [Syncer.Read].
type fileImport struct {
	Syncer
	into        *replica.Import
	previewOnly bool
	result      Came
	unseenHeads map[record.ID]bool               // the writer's heads that the file has not had so far
	prepared    bool                             // whether the first piece has been read
	keep        func(photo []byte) (bool, error) // stores a photo; nil before the first piece
	part        []byte                           // the pieces so far of the current blob

	keepFile   func(b []byte) (bool, error) // like keep, for a blob of an attached file
	startsFile map[record.ID]bool           // for each attached blob, whether it is the first of its file
}

func (u *fileImport) message(ctx context.Context, m wire.Message) error {
	if piece, ok := m.(wire.Piece); ok {
		return u.piece(ctx, piece)
	}
	if lack, ok := m.(wire.Lack); ok && u.result.Wants == nil {
		u.result.Wants = slices.Clone(lack.IDs[:min(len(lack.IDs), maxWanted)])
	}
	if frontier, ok := m.(wire.Pull); ok {
		for _, id := range frontier.Tips {
			u.unseenHeads[id] = true
		}
	}
	replica.Check(m)
	rs, _ := m.(wire.Records)
	if u.Verify != nil && !u.previewOnly {
		u.Verify(ctx, rs.Records)
	}
	return u.Do(ctx, func() error {
		u.count(rs.Records)
		if _, says := m.(wire.Pull); u.previewOnly && !says {
			return nil
		}
		if request, joins := m.(wire.Vouch); joins { // approving a join request needs a signature
			u.result.JoinRequest = request.JoinRequest
			call(u.FileRead)
			call(u.Resume)
		}
		return u.into.Message(u.Now(), m)
	})
}

func (u *fileImport) close() error {
	err := u.into.Close()
	u.result.Holds, u.result.Said = u.into.Holds()
	u.result.Wants = u.withoutRecords(u.result.Wants)
	if !u.previewOnly {
		call(u.FileRead)
		u.result.Records, u.result.Why = u.into.Taken(), u.into.Delayed()
		if u.result.Records > 0 {
			call(u.Arrived)
		}
		// Only new records show that the file is not this device's own. A full list of wants is a sample.
		if u.result.Records > 0 && u.WriterHas != nil && len(u.result.Wants) < maxWanted {
			u.WriterHas(u.result.Holds, u.result.Wants)
		}
	}
	return err
}

// count adds unverified statistics about rs to the result.
func (u *fileImport) count(rs []*record.Record) {
	for _, r := range rs {
		delete(u.unseenHeads, r.ID)
		u.noteFiles(r)
		if at := time.UnixMilli(r.Time); at.After(u.result.Latest) {
			u.result.Latest = at
		}
		if _, held := u.Replica.Coop().History().Find(r.ID); held {
			u.result.Known++
			continue
		}
		u.result.Kinds[r.Kind]++
		if u.previewOnly {
			u.result.Records++
		}
	}
}

// maxNotedBlobs bounds the memory for counting attached files, since the records are unverified.
const maxNotedBlobs = 1 << 18

func (u *fileImport) noteFiles(r *record.Record) {
	if r.Kind != document.KindCreate || len(u.startsFile) >= maxNotedBlobs {
		return
	}
	_, ops := document.Of(r)
	u.noteBlobs(attachment.FilesIn(ops))
}

func (u *fileImport) noteBlobs(files []attachment.File) {
	for _, f := range files {
		for i, id := range f.Blobs {
			u.startsFile[id] = i == 0 || u.startsFile[id]
		}
	}
}

// prepareForBlobs looks up the blobs that the state refers to, whose records may have come in an earlier file.
func (u *fileImport) prepareForBlobs() error {
	u.prepared = true
	if err := u.into.ApplyRecords(); err != nil {
		return err
	}
	if names := u.Names(); names != nil {
		u.keep, u.keepFile = u.Photos.Taker(names), u.Photos.Attachments.Taker(names)
		for _, files := range names.State.WithFiles() {
			u.noteBlobs(files)
		}
	}
	return nil
}

// piece assembles and stores blobs. Records precede them in a file, so by now it is known which
// documents refer to them.
func (u *fileImport) piece(ctx context.Context, m wire.Piece) error {
	if !u.prepared {
		if err := u.Do(ctx, u.prepareForBlobs); err != nil {
			return err
		}
	}
	if u.previewOnly {
		if first, attached := u.startsFile[m.Blob]; m.At == 0 && first {
			u.result.Attachments++
		} else if m.At == 0 && !attached {
			u.result.Photos++
		}
		return nil
	}
	if u.keep == nil {
		return nil
	}
	if m.At == 0 {
		u.part = nil // discard any incomplete photo
	}
	if int(m.At)*blob.PieceLen != len(u.part) {
		return nil
	}
	u.part = append(u.part, m.Bytes...)
	if int(m.At) < len(m.Of)-1 {
		return nil
	}
	if kept, err := u.keep(u.part); kept && err == nil { // an invalid photo does not fail the file
		u.result.Photos++
	}
	kept, err := u.keepFile(u.part)
	if kept && err == nil && u.startsFile[m.Blob] {
		u.result.Attachments++
	}
	return err
}
