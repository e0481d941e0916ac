package api

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/words"
)

// View is what a node knows at one moment, as answers show it.
type View struct {
	*desk.Desk
	Nouns   map[string]words.Nouns // what the co-op calls its units, and what it has: see words.Language
	labels  *desk.Labels
	speaker words.Speaker
	stepsOf ledger.AccountKey // see entries
	steps   []step

	language      *words.Language                   // the language of the speaker, without the co-op's own nouns
	titleSpeakers map[*words.Language]words.Speaker // cache of [View.titleSpeaker]
}

// ViewOf looks at a desk, and says reasons with the speaker. It holds for as long as the desk does.
func ViewOf(d *desk.Desk, speaker words.Speaker) *View {
	v := &View{Desk: d, speaker: speaker, language: speaker.Language}
	if d.State != nil {
		v.Nouns = nounsOf(d.State.People)
		speaker.Language = speaker.Language.Calling(v.Nouns)
		v.labels = desk.NewLabels(d.State)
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
	return v
}

func (s *Server) viewOf(d *desk.Desk) *View { return ViewOf(d, s.plain) }

// speaking has a speaker use the names and units of the co-op.
func coopSpeaker(d *desk.Desk, labels *desk.Labels, out words.Speaker) words.Speaker {
	s, language := d.State, out.Language
	out.Now = d.Now
	out.Name = func(id record.ID) string { return nameOf(s, labels, language, id) }
	out.Device = func(key record.Key) string { return deviceName(d, labels, language, key) }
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

// nounsOf are the nouns of the bylaws.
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

// nameOf is what a sentence calls who or what has an id.
func nameOf(s *coop.State, labels *desk.Labels, language *words.Language, id record.ID) string {
	if p, ok := s.Proposals.Proposals.Get(id); ok {
		return language.Say(`"{0}"`, p.Title)
	}
	if l, ok := s.Listings.Get(id); ok {
		return language.Say(`"{0}"`, l.Title)
	}
	return labels.Name(id)
}

// deviceName is what a sentence calls a device: by its person, "your desk" of this one, and
// "Bo's desk" where Bo has several.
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

// say puts a reason into an answer; nil where there is none.
func (v *View) say(why *reason.Reason) *Said { return say(v.speaker, why) }

// problem says why a record has no effect; nil if it has.
func (v *View) problem(why reason.Reason) *Said { return v.say(&why) }

// waits says what an act waits for that is not in the minutes; nil if it is.
func (v *View) waits(id record.ID) *Said {
	if v.State.InMinutes(id) {
		return nil
	}
	return v.say(v.WaitsFor(id))
}

// name returns what people call somebody, or the treasury: see desk.Labels.
func (v *View) name(id record.ID) string { return v.labels.Of(id) }

// Who is somebody, or the treasury, in an answer: nobody is told apart by a name alone.
type Who struct {
	ID   record.ID `json:"id"`
	Name string    `json:"name"` // for people, marked where it could mislead
}

// who names somebody by the id of a member, or by that under which the history knows what they wrote: after a recovery
// that is another.
func (v *View) who(id record.ID) Who {
	if m, ok := v.State.People.Person(id); ok {
		id = m.ID
	}
	return Who{id, v.name(id)}
}

func (v *View) whos(ids []record.ID) []Who {
	out := []Who{}
	for _, id := range ids {
		out = append(out, v.who(id))
	}
	return out
}

// Amount is a number of a unit, in decimals.
type Amount struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit"`
}

func (v *View) amount(n int64, unit string) string {
	u, _ := v.State.People.Unit(unit)
	return ledger.FormatAmount(n, u)
}

// sum is an amount as people say it, with the unit.
func (v *View) sum(n int64, unit string) string {
	return v.speaker.Amount(reason.Amount{N: n, Unit: unit})
}

func (v *View) amountOf(n int64, unit string) Amount { return Amount{v.amount(n, unit), unit} }

// mine reports whether a content's owner is this node's person.
func (v *View) mine(owner record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == v.Me.ID
}

// standing returns the word for the status of the owner of an account; "" of the treasury and
// of who is awaited.
func (v *View) standing(who record.ID) string {
	if m, ok := v.State.People.Members.Get(who); ok {
		return m.Status.String()
	}
	return ""
}

// aheadMost is how far a time may be ahead and still be one: else something would stay on top for ever.
const maxTimeAhead = 24 * time.Hour

// sortable is a time by which the latest come first.
func (v *View) sortable(ms int64) int64 {
	if ms > v.Now.Add(maxTimeAhead).UnixMilli() {
		return 0
	}
	return ms
}

// timeOf is a time in an answer; nil for none.
func timeOf(ms int64) *time.Time {
	if ms == 0 {
		return nil
	}
	t := time.UnixMilli(ms).UTC()
	return &t
}

// list makes an empty list of none, so that JSON has [] and not null.
func list[T any](l []T) []T {
	if l == nil {
		return []T{}
	}
	return l
}

func idOf(id record.ID) *record.ID {
	if id == (record.ID{}) {
		return nil
	}
	return &id
}
