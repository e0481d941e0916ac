package api

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/desk"
	"coop/ui/words"
)

// View builds API responses from one snapshot of the node. See [desk.Desk].
//
// A method belongs here if it builds a type of this package or needs the reader's language. One that only derives
// facts belongs to the desk, or to internal/facts if no other package needs it. A file's format has its own package
// in internal.
type View struct {
	*desk.Desk
	Nouns   map[string]words.Nouns // the co-op's own nouns for its units and concepts, see [words.Language.Calling]
	labels  *desk.Labels
	speaker words.Speaker

	language      *words.Language                   // the language of the speaker, without the co-op's own nouns
	titleSpeakers map[*words.Language]words.Speaker // cache of [View.titleSpeaker]
	inTasks       bool                              // tasks leave out a vote's turnout and forecast
	namesPlainly  bool                              // see [View.namePlainly]
	owed          desk.OwedCache
}

// ViewOf returns a view of d that words messages with speaker. It is valid for as long as d is.
func ViewOf(d *desk.Desk, speaker words.Speaker) *View {
	v := &View{Desk: d, speaker: speaker, language: speaker.Language}
	if d.State != nil {
		v.Nouns = nounsOf(d.State.People)
		speaker.Language = speaker.Language.Calling(v.Nouns)
		v.labels = d.Labels()
		v.labels.Word = speaker.Language.Sentence
		v.speaker = coopSpeaker(d, v.labels, speaker)
		v.titleSpeakers = map[*words.Language]words.Speaker{}
		signedName := v.speaker.Name
		v.speaker.Name = func(id record.ID) string {
			if p, ok := d.State.Proposals.Proposals.Get(id); ok {
				return speaker.Language.Say(`"{0}"`, v.DisplayTitle(p))
			}
			return signedName(id)
		}
	}
	if d.OnPages() {
		v.namePlainly(d)
	}
	return v
}

func (s *Server) viewOf(d *desk.Desk) *View {
	speaker := s.plainSpeaker
	if !s.process.ForPages {
		return ViewOf(d, speaker)
	}
	pages := d.Own().ForPages()
	speaker.Screen = messageScreen(pages)
	v := ViewOf(d, speaker)
	v.namePlainly(pages)
	return v
}

// coopSpeaker returns a speaker that uses the co-op's names and units.
func coopSpeaker(d *desk.Desk, labels *desk.Labels, out words.Speaker) words.Speaker {
	s, language := d.State, out.Language
	out.Now = d.Now
	out.Name = func(id record.ID) string { return nameOf(s, labels, language, id) }
	out.Device = func(key record.Key) string { return deviceName(d, labels, language, key) }
	out.Listed = func(key record.Key) string {
		if len(d.Me.Devices) == 1 && d.Me.Devices[0] == key {
			return labels.Name(d.Me.ID) // as the others in the list are named
		}
		return deviceName(d, labels, language, key)
	}
	out.Remedy = d.Remedy
	if out.Screen == nil {
		out.Screen = messageScreen(d)
	}
	out.Decimals = func(a reason.Amount) string {
		u, _ := s.People.Unit(a.Unit)
		return ledger.FormatAmount(a.N, u)
	}
	out.Amount = func(a reason.Amount) string { return language.Amount(out.Decimals(a), a.Unit) }
	out.Own = func(key record.Key) string { return desk.TypedDevice(s.People, key) }
	out.Typed = func(a reason.Arg) string {
		switch a.Kind {
		case reason.KindID:
			return desk.Typed(s, a.ID())
		case reason.KindKey:
			return desk.TypedSeat(s, a.Key())
		}
		return a.String()
	}
	return out
}

// nounsOf returns the nouns that the bylaws define.
func nounsOf(people *member.State) map[string]words.Nouns {
	all := map[string]words.Nouns{}
	note := func(thing, clause string) {
		if n, ok := people.Bylaws.Nouns(clause); ok {
			all[thing] = words.Nouns(n)
		}
	}
	for _, u := range people.Units {
		note(u.Code, member.UnitNouns+"/"+u.Code)
	}
	note("Offer", member.OfferNouns)
	note("Need", member.NeedNouns)
	note("Member", member.MemberNouns)
	return all
}

// nameOf returns the name of a person, or the quoted title of a proposal, a listing or a [Thing].
func nameOf(s *coop.State, labels *desk.Labels, language *words.Language, id record.ID) string {
	if s.People.Members.Has(id) {
		return labels.Name(id)
	}
	if p, ok := s.Proposals.Proposals.Get(id); ok {
		return language.Say(`"{0}"`, p.Title)
	}
	if l, ok := s.Listings.Get(id); ok {
		return language.Say(`"{0}"`, l.Title)
	}
	if thing, ok := desk.Identify(s, id); ok && !s.Ledger.Owners.Has(id) {
		return language.Say(`"{0}"`, thing.Title)
	}
	return labels.Name(id)
}

// deviceName returns how a sentence names a device: "your desk" for one of the user's, "Bo's desk" if Bo has several,
// and otherwise "Bo".
func deviceName(d *desk.Desk, labels *desk.Labels, language *words.Language, key record.Key) string {
	device, ok := d.State.People.Devices.Get(key)
	if !ok {
		return key.Short()
	}
	m, _ := d.State.People.Members.Get(device.Member)
	switch {
	case m.ID == d.Me.ID:
		return language.Say("your {0}", device.Name)
	case len(m.Devices) > 1:
		return language.Say("{0}'s {1}", labels.Name(m.ID), device.Name)
	}
	return labels.Name(m.ID)
}

// localize words a reason for a response. It returns nil for a nil or zero reason.
func (v *View) localize(why *reason.Reason) *Said { return localizeReason(v.speaker, why) }

// describeRejection words why a record was rejected. It returns nil if it was not.
func (v *View) describeRejection(why reason.Reason) *Said { return v.localize(&why) }

// pendingReason says what an operation waits for. It returns nil if it is committed.
func (v *View) pendingReason(id record.ID) *Said {
	if v.State.InMinutes(id) {
		return nil
	}
	return v.localize(v.WaitsFor(id))
}

// name returns the display name of a person or the treasury. See [desk.Labels].
func (v *View) name(id record.ID) string { return v.labels.Of(id) }

// Who identifies a person or the treasury. Names are not unique, so programs must use the ID.
type Who struct {
	ID   record.ID `json:"id"`
	Name string    `json:"name"` // for display, with a mark where it could be mistaken
}

// who accepts a member ID or an owner ID from the history. The two differ after a recovery.
func (v *View) who(id record.ID) Who {
	if m, ok := v.State.People.Person(id); ok {
		id = m.ID
	}
	return Who{id, v.name(id)}
}

// optionalWho returns nil for a zero ID.
func (v *View) optionalWho(id record.ID) *Who {
	if id == (record.ID{}) {
		return nil
	}
	return new(v.who(id))
}

func (v *View) whos(ids []record.ID) []Who {
	return convertAll(ids, v.who)
}

func (v *View) whosByName(ids []record.ID) []Who {
	all := v.whos(ids)
	slices.SortFunc(all, compareNames)
	return all
}

func compareNames(a, b Who) int {
	return alphabet.Compare(a.Name, b.Name)
}

// Amount is a decimal amount in a unit.
type Amount struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit"`
}

func (v *View) amount(n int64, unit string) string {
	u, _ := v.State.People.Unit(unit)
	return ledger.FormatAmount(n, u)
}

// sum formats an amount with its unit, for display.
func (v *View) sum(n int64, unit string) string {
	return v.speaker.Amount(reason.Amount{N: n, Unit: unit})
}

func (v *View) amountOf(n int64, unit string) Amount { return Amount{v.amount(n, unit), unit} }

// isMine reports whether an owner ID from the history is the user's.
func (v *View) isMine(owner record.ID) bool { return v.isOwnedBy(owner, v.Me.ID) }

// isOwnedBy reports whether an owner ID from the history belongs to the member who.
func (v *View) isOwnedBy(owner, who record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == who
}

// membershipStatus returns the membership status of an account's owner, or "" for the treasury and awaited people.
func (v *View) membershipStatus(who record.ID) string {
	if m, ok := v.State.People.Members.Get(who); ok {
		return m.Status.String()
	}
	return ""
}

// maxTimeAhead is how far in the future a timestamp may be and still count for sorting. Without it a false date would
// stay at the top permanently.
const maxTimeAhead = 24 * time.Hour

// sortableTime returns the key for sorting by time: ms, or 0 if it is too far in the future.
func (v *View) sortableTime(ms int64) int64 {
	if ms > v.Now.Add(maxTimeAhead).UnixMilli() {
		return 0
	}
	return ms
}

// timeOf converts Unix milliseconds for a response. It returns nil for 0.
func timeOf(ms int64) *time.Time {
	if ms == 0 {
		return nil
	}
	t := time.UnixMilli(ms).UTC()
	return &t
}

func idOf(id record.ID) *record.ID {
	if id == (record.ID{}) {
		return nil
	}
	return &id
}

// readKnown calls read on the event loop, provided that the user belongs to a co-op.
func (s *Server) readKnown(ctx context.Context, read func(*desk.Desk) error) (err error) {
	asked := s.node.Read(ctx, func(d *desk.Desk) {
		if d.State == nil || !d.Known {
			err = d.NotIn
		} else {
			err = read(d)
		}
	})
	return cmp.Or(asked, err)
}
