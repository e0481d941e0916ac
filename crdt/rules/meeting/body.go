package meeting

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// The record kinds of this package, each with its body and who may write it.
const (
	KindCall    = "meeting/call"    // [CallBody], by a full member
	KindAttend  = "meeting/attend"  // [AttendBody], by any member or guest
	KindAppoint = "meeting/appoint" // [AppointBody], by the caller
	KindCancel  = "meeting/cancel"  // [CancelBody], by the caller
	KindSign    = "meeting/sign"    // [SignBody], by the chair or the secretary
)

// CallBody is the body of a [KindCall] record.
type CallBody struct {
	Title     string      `field:"1"`
	Doc       record.ID   `field:"2"`
	Version   []record.ID `field:"3"` // sorted
	Start     int64       `field:"4"` // Unix milliseconds
	Place     string      `field:"5"`
	Chair     record.ID   `field:"6"`
	Secretary record.ID   `field:"7"`
	End       int64       `field:"8,since=3"` // Unix milliseconds, or 0 for the [UsualLength]
	Board     string      `field:"9,since=4"` // the name of the board that meets, or "" for the members
}

// AttendBody is the body of a [KindAttend] record.
type AttendBody struct {
	Meeting record.ID `field:"1"`
	Absent  bool      `field:"2"` // withdraws the author's attendance
}

// AppointBody is the body of a [KindAppoint] record.
type AppointBody struct {
	Meeting   record.ID `field:"1"`
	Chair     record.ID `field:"2"`
	Secretary record.ID `field:"3"`

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// CancelBody is the body of a [KindCancel] record.
type CancelBody struct {
	Meeting record.ID `field:"1"`
}

// SignBody is the body of a [KindSign] record.
type SignBody struct {
	Meeting record.ID   `field:"1"`
	Doc     record.ID   `field:"2"`
	Version []record.ID `field:"3"` // sorted
	Present []record.ID `field:"4"` // sorted
}

// CheckTitle returns an error unless title can be that of a meeting.
func CheckTitle(title string) error {
	if n := utf8.RuneCountInString(title); n < 1 || n > MaxLineLen {
		return reason.New("meeting/title", MaxLineLen)
	}
	return text.CheckLine(title)
}

func (b CallBody) check() error {
	switch {
	case utf8.RuneCountInString(b.Place) > MaxLineLen:
		return reason.New("meeting/place", MaxLineLen)
	case b.Start <= 0 || b.Start > record.MaxTime:
		return reason.New("meeting/start-range")
	case b.End != 0 && (b.End <= b.Start || b.End > b.Start+maxLength):
		return reason.New("room/end")
	}
	return cmp.Or(CheckTitle(b.Title), text.CheckLine(b.Place), checkVersion(b.Doc, b.Version))
}

func (b SignBody) check() error {
	if !isSet(b.Present, MaxPresent) {
		return reason.New("meeting/present", MaxPresent)
	}
	return checkVersion(b.Doc, b.Version)
}

func checkVersion(doc record.ID, version []record.ID) error {
	if doc == (record.ID{}) || !isSet(version, MaxVersion) {
		return reason.New("proposal/bad-version", MaxVersion)
	}
	return nil
}

// isSet reports whether ids holds 1 to limit IDs in strictly ascending order.
func isSet(ids []record.ID, limit int) bool {
	return len(ids) >= 1 && len(ids) <= limit && slices.Equal(ids, record.SortIDs(slices.Clone(ids)))
}
