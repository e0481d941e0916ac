package wish

import (
	"bytes"
	"encoding/base64"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// reseatMagic is the first line of the file that members pass around until enough of them have
// signed a re-seating.
const reseatMagic = "coop/1 reseat\n"

// Reseat is a re-seating that members are signing.
type Reseat struct {
	File    []byte // to hand on
	Tellers []record.Key
	Signed  []record.ID // members whose signature counts
	Missing []record.ID // members who have not signed yet
	Needs   int
	ID      record.ID // of the record, once enough had signed; zero: not yet
}

// Reseating is what is wanted of a re-seating.
type Reseating interface {
	Terms(*Author) (member.Reseat, error)
	Signs() (sign, again bool) // again: although this node signed others
}

// ReplaceTellers makes a re-seating with other tellers. While those of now can be reached they
// are to be changed by a decision.
type ReplaceTellers struct {
	Tellers []string `json:"tellers"`         // NAME or NAME/COMPUTER
	Force   bool     `json:"force,omitempty"` // although the tellers can be reached
	Again   bool     `json:"again,omitempty"` // although this node signed others, which will never be finished
}

// Terms returns what is to be signed.
func (w ReplaceTellers) Terms(a *Author) (member.Reseat, error) {
	if !w.Force && a.Reachable() {
		return member.Reseat{}, reason.New("reseat/not-needed")
	}
	keys, err := a.Seats(w.Tellers)
	return member.Reseat{After: a.State.Last, Replaces: a.State.Reseated, Tellers: keys}, err
}

// Signs is always so.
func (w ReplaceTellers) Signs() (sign, again bool) { return true, w.Again }

// SignReseat adds this person's signature to a re-seating that somebody handed on. As soon as
// enough have signed, the record is written.
type SignReseat struct {
	File  []byte `json:"file"`
	Again bool   `json:"again,omitempty"`
	Look  bool   `json:"look,omitempty"` // say what it says, and sign nothing
}

// Terms returns what is to be signed.
func (w SignReseat) Terms(*Author) (r member.Reseat, err error) {
	body, ok := bytes.CutPrefix(w.File, []byte(reseatMagic))
	if ok {
		if body, err = base64.StdEncoding.DecodeString(string(bytes.TrimSpace(body))); err == nil {
			r, err = member.ParseReseat(body)
		}
	}
	if !ok || err != nil {
		return r, reason.New("reseat/file")
	}
	return r, nil
}

// Signs is so unless its person only looks.
func (w SignReseat) Signs() (sign, again bool) { return !w.Look, w.Again }

// CheckReseat says why nobody should sign a re-seating as this node sees it: it would take back
// what is final, or could not count.
func (a *Author) CheckReseat(r member.Reseat) error {
	s := a.State
	done := func(o coop.Reseating) bool {
		return o.Reason.Zero() && o.After == r.After && o.Replaces == r.Replaces && slices.Equal(o.Tellers, r.Tellers)
	}
	switch {
	case slices.ContainsFunc(s.Reseatings, done):
		return reason.New("reseat/done")
	case r.After != s.Last:
		return reason.New("reseat/elsewhere")
	case r.Replaces != s.Reseated:
		return reason.New("reseat/replaced-since")
	}
	for _, key := range r.Tellers {
		if s.People.Devices.Has(key) && !s.Minuted.People.Devices.Has(key) {
			return reason.New("reseat/device-not-minuted", key)
		}
	}
	return s.Minuted.People.CheckTellers(r.Tellers)
}

// ReseatKey returns the key with which this computer signs for its person: its own, or the root
// where the computer came while nothing got into the minutes.
func (a *Author) ReseatKey() (*record.Private, error) {
	people := a.State.Minuted.People
	switch {
	case people.Consents(a.Me.ID, a.Device):
		return a.Key, nil
	case !people.Consents(a.Me.ID, a.Me.Root):
		return nil, reason.New("reseat/no-vote", a.Me.ID)
	case a.Words == "":
		return nil, reason.New("reseat/sign-elsewhere")
	}
	return a.Root("")
}

// ReseatOf says how far the signing of a re-seating has come.
func (a *Author) ReseatOf(r member.Reseat) Reseat {
	people := a.State.Minuted.People
	file := append([]byte(reseatMagic), base64.StdEncoding.EncodeToString(r.Encode())...)
	out := Reseat{File: append(file, '\n'), Tellers: r.Tellers, Needs: member.ReseatNeeds(len(people.Voters()))}
	for _, s := range r.Sigs {
		if people.Consents(s.Member, s.Key) && r.Verify(people.Coop, s) {
			out.Signed = append(out.Signed, s.Member)
		}
	}
	out.Missing = slices.DeleteFunc(slices.Clone(people.Voters()),
		func(id record.ID) bool { return slices.Contains(out.Signed, id) })
	return out
}
