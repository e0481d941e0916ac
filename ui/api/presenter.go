package api

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/internal/alphabet"
	"coop/node/service"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/ui/words"
)

// namePlainly makes v word its messages with [view.View.NamePlainly], as far as pages may show the names. Their codes
// and arguments stay the same.
func (pr *Presenter) namePlainly(pages *view.View) {
	if pr.namesPlainly || pr.State == nil || pr.Language == words.English {
		return
	}
	pr.namesPlainly = true
	before := pr.Speaker
	pr.Speaker.Screen = func(r reason.Reason) reason.Reason {
		if before.Screen != nil {
			r = before.Screen(r)
		}
		return pages.NamePlainly(r, before.Text)
	}
}

// Presenter builds API responses from one snapshot of the node. See [view.View].
//
// A method belongs here if it builds a type of this package or needs the reader's language. One that only derives
// facts belongs to the desk, or to internal/facts if no other package needs it. A file's format has its own package
// in internal.
type Presenter struct {
	*view.View
	Nouns   map[string]words.Nouns // the co-op's own nouns for its units and concepts, see [words.Language.Calling]
	Names   *view.Labels
	Speaker words.Speaker

	Language      *words.Language                   // the language of the speaker, without the co-op's own nouns
	titleSpeakers map[*words.Language]words.Speaker // cache of [Presenter.titleSpeaker]
	InTasks       bool                              // tasks leave out a vote's turnout and forecast
	namesPlainly  bool                              // see [Presenter.namePlainly]
}

// NewPresenter returns a view of d that words messages with speaker. It is valid for as long as d is.
func NewPresenter(v *view.View, speaker words.Speaker) *Presenter {
	pr := &Presenter{View: v, Speaker: speaker, Language: speaker.Language}
	if v.State != nil {
		pr.Nouns = nounsOf(v.State.People)
		speaker.Language = speaker.Language.Calling(pr.Nouns)
		pr.Names = v.Labels()
		pr.Names.Word = speaker.Language.Sentence
		pr.Speaker = coopSpeaker(v, pr.Names, speaker)
		pr.titleSpeakers = map[*words.Language]words.Speaker{}
		signedName := pr.Speaker.Name
		pr.Speaker.Name = func(id record.ID) string {
			if p, ok := v.State.Proposals.Proposals.Get(id); ok {
				return speaker.Language.Say(`"{0}"`, pr.DisplayTitle(p))
			}
			return signedName(id)
		}
	}
	if v.OnPages() {
		pr.namePlainly(v)
	}
	return pr
}

func (s *Server) PresenterOf(v *view.View) *Presenter {
	speaker := s.PlainSpeaker
	if !s.Process.ForPages {
		return NewPresenter(v, speaker)
	}
	pages := v.Own().ForPages()
	speaker.Screen = messageScreen(pages)
	pr := NewPresenter(v, speaker)
	pr.namePlainly(pages)
	return pr
}

// coopSpeaker returns a speaker that uses the co-op's names and units.
func coopSpeaker(v *view.View, labels *view.Labels, out words.Speaker) words.Speaker {
	s, language := v.State, out.Language
	out.Now = v.Now
	out.Name = func(id record.ID) string { return nameOf(v, labels, language, id) }
	out.Device = func(key record.Key) string { return deviceName(v, labels, language, key) }
	out.Listed = func(key record.Key) string {
		if len(v.Me.Devices) == 1 && v.Me.Devices[0] == key {
			return labels.Name(v.Me.ID) // as the others in the list are named
		}
		return deviceName(v, labels, language, key)
	}
	out.Remedy = func(r reason.Reason) *reason.Reason { return service.Remedy(v, r) }
	if out.Screen == nil {
		out.Screen = messageScreen(v)
	}
	out.Decimals = func(a reason.Amount) string {
		u, _ := s.People.Unit(a.Unit)
		return ledger.FormatAmount(a.N, u)
	}
	out.Amount = func(a reason.Amount) string { return language.Amount(out.Decimals(a), a.Unit) }
	out.Own = func(key record.Key) string { return view.TypedDevice(s.People, key) }
	out.Typed = func(a reason.Arg) string {
		switch a.Kind {
		case reason.KindID:
			return view.Typed(s, a.ID())
		case reason.KindKey:
			return view.TypedSeat(s, a.Key())
		}
		return a.String()
	}
	return out
}

// nounsOf returns the nouns that the bylaws define.
func nounsOf(people *member.State) map[string]words.Nouns {
	all := map[string]words.Nouns{}
	note := func(item, clause string) {
		if n, ok := people.Bylaws.Nouns(clause); ok {
			all[item] = words.Nouns(n)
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

// nameOf returns the name of a person, or the quoted title of a proposal, a listing or a [Item].
func nameOf(v *view.View, labels *view.Labels, language *words.Language, id record.ID) string {
	s := v.State
	if s.People.Members.Has(id) {
		return labels.Name(id)
	}
	if p, ok := s.Proposals.Proposals.Get(id); ok {
		return language.Say(`"{0}"`, p.Title)
	}
	if l, ok := s.Listings.Get(id); ok {
		return language.Say(`"{0}"`, l.Title)
	}
	if item, ok := v.Identify(id); ok && !s.Ledger.Owners.Has(id) {
		return language.Say(`"{0}"`, item.Title)
	}
	return labels.Name(id)
}

// deviceName returns how a sentence names a device: "your desk" for one of the user's, "Bo's desk" if Bo has several,
// and otherwise "Bo".
func deviceName(v *view.View, labels *view.Labels, language *words.Language, key record.Key) string {
	device, ok := v.State.People.Devices.Get(key)
	if !ok {
		return key.Short()
	}
	m, _ := v.State.People.Members.Get(device.Member)
	switch {
	case m.ID == v.Me.ID:
		return language.Say("your {0}", device.Name)
	case len(m.Devices) > 1:
		return language.Say("{0}'s {1}", labels.Name(m.ID), device.Name)
	}
	return labels.Name(m.ID)
}

// Localize words a reason for a response. It returns nil for a nil or zero reason.
func (pr *Presenter) Localize(why *reason.Reason) *Localized { return LocalizeReason(pr.Speaker, why) }

// DescribeRejection words why a record was rejected. It returns nil if it was not.
func (pr *Presenter) DescribeRejection(why reason.Reason) *Localized { return pr.Localize(&why) }

// PendingReason says what an operation waits for. It returns nil if it is committed.
func (pr *Presenter) PendingReason(id record.ID) *Localized {
	if pr.State.InLog(id) {
		return nil
	}
	return pr.Localize(tellers.WaitsFor(pr.View, id))
}

// NameOf returns the display name of a person or the treasury. See [view.Labels].
func (pr *Presenter) NameOf(id record.ID) string { return pr.Names.Of(id) }

// Who identifies a person or the treasury. Names are not unique, so programs must use the ID.
type Who struct {
	ID   record.ID `json:"id"`
	Name string    `json:"name"` // for display, with a mark where it could be mistaken
}

// Who accepts a member ID or an owner ID from the history. The two differ after a recovery.
func (pr *Presenter) Who(id record.ID) Who {
	if m, ok := pr.State.People.Person(id); ok {
		id = m.ID
	}
	return Who{id, pr.NameOf(id)}
}

// OptionalWho returns nil for a zero ID.
func (pr *Presenter) OptionalWho(id record.ID) *Who {
	if id == (record.ID{}) {
		return nil
	}
	return new(pr.Who(id))
}

func (pr *Presenter) Whos(ids []record.ID) []Who {
	return ConvertAll(ids, pr.Who)
}

func (pr *Presenter) WhosByName(ids []record.ID) []Who {
	all := pr.Whos(ids)
	slices.SortFunc(all, CompareNames)
	return all
}

func CompareNames(a, b Who) int {
	return alphabet.Compare(a.Name, b.Name)
}

// Amount is a decimal amount in a unit.
type Amount struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit"`
}

func (pr *Presenter) FormatAmount(n int64, unit string) string {
	u, _ := pr.State.People.Unit(unit)
	return ledger.FormatAmount(n, u)
}

// FormatSum formats an amount with its unit, for display.
func (pr *Presenter) FormatSum(n int64, unit string) string {
	return pr.Speaker.Amount(reason.Amount{N: n, Unit: unit})
}

func (pr *Presenter) AmountOf(n int64, unit string) Amount {
	return Amount{pr.FormatAmount(n, unit), unit}
}

// IsMine reports whether an owner ID from the history is the user's.
func (pr *Presenter) IsMine(owner record.ID) bool { return pr.IsOwnedBy(owner, pr.Me.ID) }

// IsOwnedBy reports whether an owner ID from the history belongs to the member who.
func (pr *Presenter) IsOwnedBy(owner, who record.ID) bool {
	m, ok := pr.State.People.Person(owner)
	return ok && m.ID == who
}

// MembershipStatus returns the membership status of an account's owner, or "" for the treasury and awaited people.
func (pr *Presenter) MembershipStatus(who record.ID) string {
	if m, ok := pr.State.People.Members.Get(who); ok {
		return m.Status.String()
	}
	return ""
}

// MaxTimeAhead is how far in the future a timestamp may be and still count for sorting. Without it a false date would
// stay at the top permanently.
const MaxTimeAhead = 24 * time.Hour

// SortableTime returns the key for sorting by time: ms, or 0 if it is too far in the future.
func (pr *Presenter) SortableTime(ms int64) int64 {
	if ms > pr.Now.Add(MaxTimeAhead).UnixMilli() {
		return 0
	}
	return ms
}

// OptionalTime converts Unix milliseconds for a response. It returns nil for 0.
func OptionalTime(ms int64) *time.Time {
	if ms == 0 {
		return nil
	}
	t := time.UnixMilli(ms).UTC()
	return &t
}

func OptionalID(id record.ID) *record.ID {
	if id == (record.ID{}) {
		return nil
	}
	return &id
}

// ReadKnown calls read on the event loop, provided that the user belongs to a co-op.
func (s *Server) ReadKnown(ctx context.Context, read func(*view.View) error) (err error) {
	asked := s.Node.Read(ctx, func(v *view.View) {
		if v.State == nil || !v.Known {
			err = v.NotIn
		} else {
			err = read(v)
		}
	})
	return cmp.Or(asked, err)
}
