package photos

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/record"
)

// worth says what a photo of others is to this home. What is worth little goes where there is no room.
type worth int

const (
	worthNothing worth = iota // nothing that is shown here names it
	worthLittle               // it is a large one, or of something that is over
	worthMuch                 // it is a small one: a page of offers shows it; or this is an archive
	worthMost                 // this person's own: this may be the only computer that still has it
)

// named is a rendition that a listing names.
type named struct {
	worth
	side int // how large it may be, in pixels
	turn int // so many photos of the same person come before it
}

// Names is what decides which photos are wanted; nil where nothing is known of what listings name: what is here
// stays.
type Names struct {
	State  *coop.State
	Me     record.ID
	Hidden []record.ID // see desk.Here
	Now    int64       // unix milliseconds
}

// NamesFor returns the [Names] for the user of device, who has hidden the sorted
// IDs in hidden. It returns nil if c holds no records.
func NamesFor(c *coop.Coop, device record.Key, hidden []record.ID, now time.Time) *Names {
	if c.History().Len() == 0 {
		return nil
	}
	state := c.State()
	me, _ := state.People.Author(device)
	return &Names{State: state, Me: me.ID, Hidden: hidden, Now: now.UnixMilli()}
}

// named returns all renditions that are named by something that is shown here.
func (s *Names) named() map[record.ID]named {
	all, of := map[record.ID]named{}, map[record.ID]int{}
	note := func(id record.ID, n named) {
		if before, twice := all[id]; twice {
			n = named{max(n.worth, before.worth), max(n.side, before.side), min(n.turn, before.turn)}
		}
		all[id] = n
	}
	me, _ := s.State.People.Members.Get(s.Me)
	for l := range s.State.Shelf(listing.Pictured) {
		owner, _ := s.State.People.Person(l.Owner)
		_, here := slices.BinarySearchFunc(s.Hidden, l.ID, record.ID.Compare)
		small, large := worthMuch, worthLittle
		switch {
		case owner.ID == s.Me:
			small, large = worthMost, worthMost
		case here || s.State.Hidden.Has(l.ID):
			continue
		case l.Over(s.Now) || of[owner.ID] >= mostOfOne:
			small = worthLittle
		}
		if me.Status == member.StatusArchive && of[owner.ID] < mostOfOne {
			small, large = max(small, worthMuch), max(large, worthMuch)
		}
		for _, photo := range l.Photos {
			of[owner.ID]++
			note(photo.Small, named{small, listing.MaxSmallSide, of[owner.ID]})
			note(photo.Large, named{large, listing.MaxPhotoSide, of[owner.ID]})
		}
	}
	return all
}
