package member

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The operations on a [Link]. Both have a [LinkBody].
const (
	KindLinkObject = "link/object" // by a member in good standing
	KindLinkLapse  = "link/lapse"  // by a teller or a witness: the time to object is over
)

// LinkBody names a [Link].
type LinkBody struct {
	Member   record.ID `field:"1"`
	Act      record.ID `field:"2"` // for [KindLinkLapse], the [Link.Act] whose time is over
	Withdraw bool      `field:"3"` // for [KindLinkObject], takes the author's objection back
}

// Link is a member's first device that the co-op has not confirmed yet. The device has the account, but the member
// counts in votes and signatures as if they had none. Two officers could otherwise make any number of voters.
type Link struct {
	_         struct{} `cbor:",toarray"`
	Member    record.ID
	Act       record.ID   // the second officer's signature, which starts the time to object
	Time      int64       // Unix milliseconds of Act, by its author's clock; for display only
	Officers  []record.ID // who signed it
	Objectors []record.ID // sorted
	Closers   Closers     // the devices that have stated that the time to object is over
}

// CheckLinkConfirmed returns an error while a person has a [Link].
func (s *Independence) CheckLinkConfirmed(id record.ID) error {
	if s.Links.Has(id) {
		return reason.New("link/unconfirmed", id)
	}
	return nil
}

// signsInApp reports whether m has a device whose votes and signatures count.
func (s *State) signsInApp(m Member) bool { return !m.WithoutDevice() && !s.Links.Has(m.ID) }

// Notice returns the time to object to l. It stands still while anyone objects.
func (l Link) Notice(people *State) Notice {
	return Notice{Running: len(l.Objectors) == 0, Closers: l.Closers, Interested: func(id record.ID) bool {
		return slices.Contains(l.Officers, id)
	}}
}

func (s *State) findLink(r *record.Record) (l Link, b LinkBody, err error) {
	err = s.DecodeBody(r, &b)
	l, ok := s.Links.Get(b.Member)
	if !ok {
		err = cmp.Or(err, error(reason.New("link/none", b.Member)))
	}
	return l, b, err
}

// ObjectToLink applies a [KindLinkObject] operation.
func (s *State) ObjectToLink(by Member, r *record.Record) error {
	l, b, err := s.findLink(r)
	switch objects := slices.Contains(l.Objectors, by.ID); {
	case err != nil:
		return err
	case b.Withdraw && !objects:
		return reason.New("link/not-objected")
	case !b.Withdraw && objects:
		return reason.New("link/objected")
	case !b.Withdraw && !s.InGoodStanding(by):
		return cmp.Or(s.CheckNotSuspended(by.ID), error(reason.New("vote/no-member", by.ID)))
	}
	l.Objectors = withID(l.Objectors, by.ID, !b.Withdraw)
	s.Links.Put(l.Member, l)
	return nil
}

// LapseLink applies a [KindLinkLapse] operation.
func (s *State) LapseLink(r *record.Record) error {
	l, b, err := s.findLink(r)
	if err == nil && (b.Act != l.Act || !l.Notice(s).Awaits(s, r.Device)) {
		err = reason.New("link/no-lapse")
	}
	if err != nil {
		return err
	}
	l.Closers = append(slices.Clone(l.Closers), r.Device)
	s.Links.Put(l.Member, l)
	if l.Notice(s).Over(s) {
		s.confirmLink(l.Member)
	}
	return nil
}

// ConfirmLinks confirms the members' links, as the effect of a decision. It skips those that need no confirming any
// more, and fails only if that leaves none.
func (s *State) ConfirmLinks(ids []record.ID) error {
	if !slices.ContainsFunc(ids, s.Links.Has) {
		return reason.New("link/none", ids[0])
	}
	for _, id := range ids {
		s.confirmLink(id)
	}
	return nil
}

func (s *State) confirmLink(id record.ID) {
	m, _ := s.Members.Get(id)
	if s.Links.Has(id) {
		s.Links.Delete(id)
		s.setVoter(m)
		s.Turnover++
	}
}
