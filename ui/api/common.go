package api

import (
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/work"
	"coop/ui/words"
)

// Decision refers to the proposal that made a change.
type Decision struct {
	ID    record.ID  `json:"id"`
	Title string     `json:"title"`
	Waits *Localized `json:"waits,omitempty"` // what its confirmation is waiting for
}

// Decision returns a reference to the proposal id, or nil if there is none.
func (pr *Presenter) Decision(id record.ID) *Decision {
	p, ok := pr.State.Proposals.Proposals.Get(id)
	if !ok {
		return nil
	}
	return &Decision{ID: id, Title: pr.ItemTitle(p), Waits: pr.PendingReason(p.Decided)}
}

// Worked is a time worked.
type Worked struct {
	Minutes int64  `json:"minutes"`
	Hours   string `json:"hours"` // the same as hours and minutes, such as "7:30"
}

func WorkedOf(minutes int64) Worked { return Worked{minutes, work.FormatMinutes(minutes)} }

type (
	// Apart is a field or a passage with conflicting concurrent edits. Until it is edited again, a field shows one
	// value and a text shows both.
	Apart struct {
		Field  string `json:"field"`
		Values []Put  `json:"values"`
	}

	// Put is one of the conflicting values, with the edit that wrote it.
	Put struct {
		Value string `json:"value"` // empty if the edit cleared it
		Edit
	}

	// Hidden says who hid a listing or a comment.
	Hidden struct {
		Here bool       `json:"here,omitempty"` // whether the user hid it on this computer
		By   *Who       `json:"by,omitempty"`   // the moderator who hid it for everyone
		Time *time.Time `json:"time,omitempty"` // when, by the moderator's clock
		Act  *record.ID `json:"act,omitempty"`  // the moderator's record
		Why  string     `json:"why,omitempty"`  // the moderator's reason
	}
)

// SearchWarning returns a warning that a search may miss results because records are still arriving. It returns nil
// if none are known to be, or if search is empty.
func (pr *Presenter) SearchWarning(search string) *Localized {
	if search == "" {
		return nil
	}
	return pr.Localize(pr.Incomplete())
}

func PhotoIDs(photos []Photo) (ids []record.ID) {
	for _, p := range photos {
		ids = append(ids, p.Small, p.Large)
	}
	return ids
}

// Label words a message and capitalizes it.
func (pr *Presenter) Label(what *reason.Reason) string {
	return words.Capitalize(pr.Localize(what).Text)
}

func JoinNames(people []Who) string {
	var names []string
	for _, who := range people {
		names = append(names, who.Name)
	}
	return strings.Join(names, ", ")
}

// WhoRequest requests one person.
type WhoRequest struct {
	Who string `json:"who"` // a name or an ID prefix
}

// Photo is a picture in a listing, in two sizes.
type Photo struct {
	Name      string    `json:"name"`       // the name to use in commands
	Small     record.ID `json:"small"`      // a JPEG of up to 480 pixels, for lists
	Large     record.ID `json:"large"`      // a JPEG of up to 1,280 pixels
	Width     int       `json:"width"`      // of the large size, in pixels
	Height    int       `json:"height"`     // of the large size, in pixels
	SmallHere bool      `json:"small_here"` // whether the small size is on this computer yet
	LargeHere bool      `json:"large_here"` // whether the large size is on this computer yet
}

func (pr *Presenter) Photos(all []listing.Photo) []Photo {
	return AppendEach(nil, all, pr.Photo)
}

// Photo converts a photo for a response.
func (pr *Presenter) Photo(p listing.Photo) Photo {
	return Photo{Name: p.String(), Small: p.Small, Large: p.Large, Width: p.Width, Height: p.Height,
		SmallHere: pr.HasPhoto(p.Small), LargeHere: pr.HasPhoto(p.Large)}
}

// Event is an entry in the node's event log since it started.
type Event struct {
	Time    time.Time  `json:"time"`
	What    *Localized `json:"what"`
	Trouble bool       `json:"trouble,omitempty"` // whether a peer misbehaved or exceeded its quota
}

// Seat identifies a device and its owner.
type Seat struct {
	Member Who        `json:"member"`
	Device string     `json:"device"`
	Key    record.Key `json:"key"`
}

func (pr *Presenter) SeatOf(key record.Key) Seat {
	d, _ := pr.State.People.Devices.Get(key)
	return Seat{pr.Who(d.Member), d.Name, key}
}

func (pr *Presenter) SeatsOf(keys []record.Key) []Seat {
	return ConvertAll(keys, pr.SeatOf)
}

// OwnerOf returns a device's owner and name. For an unknown device it returns nil and a key prefix.
func (pr *Presenter) OwnerOf(key record.Key) (*Who, string) {
	d, ok := pr.State.People.Devices.Get(key)
	if !ok {
		return nil, key.Short()
	}
	who := pr.Who(d.Member)
	return &who, d.Name
}
