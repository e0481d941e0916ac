package api

import (
	"context"
	"errors"
	"io"
	"path"
	"time"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/courier"
	"coop/node/desk"
)

// BundleQ says what a bundle is to hold, and for whom it is.
type BundleQ struct {
	For        string   `json:"for"`        // a member, by name or id; "": whoever is in the co-op
	Have       []string `json:"have"`       // notes of the computers that will read it; "" of one that may have nothing
	Since      string   `json:"since"`      // a day: its readers have what was written before
	Photos     bool     `json:"photos"`     // with the photos of listings that are new or changed in it
	Passphrase string   `json:"passphrase"` // opens it; "": the devices of those for whom it is do
}

// ReadBundleQ says how a bundle is read.
type ReadBundleQ struct {
	Passphrase string `json:"passphrase"` // of one that was written with it
	Look       bool   `json:"look"`       // say what is in it, and take nothing
}

// ReadBundleA is what came of a bundle.
type ReadBundleA struct {
	Records int            `json:"records"`          // taken from it; of a look, those that are not here
	Known   int            `json:"known"`            // that were here already
	Kinds   map[string]int `json:"kinds"`            // of the records that were not here
	Photos  int            `json:"photos"`           // taken
	Latest  *time.Time     `json:"latest,omitempty"` // when the last of its records was written
	Holds   string         `json:"holds"`            // a note of what its writer had; "" where it does not say
	Broken  *Said          `json:"broken,omitempty"` // why it was not read to its end: what came before is taken
}

// HaveA says what a computer has, for those who write bundles for it.
type HaveA struct {
	Note    string     `json:"note"`
	Records int        `json:"records"`
	Coop    record.ID  `json:"coop"`
	Device  record.Key `json:"device"`
	Joined  bool       `json:"joined"` // this computer is in its co-op
	Others  []Seat     `json:"others"` // the other computers that are
}

// BundleName is what the file of a device is called on a stick, such as coop-7xk2m3qa-p5w2n6ra.bundle.
func BundleName(coop record.ID, device record.Key) string { return bundleName(coop, device.Short()) }

// IsBundleOf reports whether a file is called as those of a co-op are.
func IsBundleOf(coop record.ID, name string) bool {
	is, _ := path.Match(bundleName(coop, "*"), name) // the pattern is well formed
	return is
}

func bundleName(coop record.ID, device string) string {
	return "coop-" + coop.Short() + "-" + device + ".bundle"
}

func (s *Server) writeBundle(ctx context.Context, q BundleQ, to io.Writer, begin func(records int)) error {
	o := courier.Order{Photos: q.Photos, Passphrase: q.Passphrase}
	carrier := s.node.Courier()
	for _, note := range q.Have {
		held, err := carrier.ReadNote(note)
		if err != nil {
			return err
		}
		o.Readers = append(o.Readers, held)
	}
	if q.Since != "" {
		day, ok := listing.ParseDay(q.Since, time.Local)
		if !ok {
			return reason.New("date/unreadable", q.Since)
		}
		o.Since = day
	}
	if q.For != "" {
		var err error
		asked := s.node.Read(ctx, func(d *desk.Desk) {
			if d.State == nil {
				err = d.NotIn
				return
			}
			m, unknown := desk.FindMember(d.State, q.For)
			o.For, err = m.ID, unknown
		})
		if asked != nil || err != nil {
			return errors.Join(asked, err)
		}
	}
	return carrier.Write(ctx, to, o, begin)
}

func (s *Server) readBundle(ctx context.Context, q ReadBundleQ, from io.Reader) (out ReadBundleA, err error) {
	came, err := s.node.Courier().Read(ctx, from, q.Passphrase, q.Look)
	if err != nil {
		return out, err
	}
	out = ReadBundleA{Records: came.Records, Known: came.Known, Kinds: came.Kinds, Photos: came.Photos,
		Broken: say(s.speaker(), came.Why)}
	if !came.Latest.IsZero() {
		out.Latest = &came.Latest
	}
	if came.Said {
		out.Holds = s.node.Courier().Note(came.Holds)
	}
	return out, nil
}

// have answers also where this computer is not in yet: it begins with a bundle too.
func (s *Server) have(ctx context.Context, _ Nothing) (out HaveA, err error) {
	out.Others = []Seat{}
	asked := s.node.Read(ctx, func(d *desk.Desk) {
		out.Device, out.Records, out.Joined = d.Device, d.Coop.History().Len(), d.Joined
		if d.State == nil {
			return
		}
		v := s.viewOf(d)
		for key := range d.State.People.Devices.All() {
			if key != d.Device && d.State.People.Stands(key) {
				out.Others = append(out.Others, v.seat(key))
			}
		}
	})
	if asked != nil {
		return out, asked
	}
	out.Coop, out.Note, err = s.node.Courier().Have(ctx)
	return out, err
}
