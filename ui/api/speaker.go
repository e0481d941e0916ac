package api

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/words"
)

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
			return view.TypedMember(s, a.ID())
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
	note := func(concept, clause string) {
		if n, ok := people.Bylaws.Nouns(clause); ok {
			all[concept] = words.Nouns(n)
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

// nameOf returns the name of a person, or the quoted title of a proposal, a listing or an [Item].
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
	if s.Ledger.Owners.Has(id) {
		return labels.Name(id)
	}
	if item, ok := v.Identify(id); ok {
		return language.Say(`"{0}"`, item.Title)
	}
	return labels.Name(id)
}

// deviceName returns how a sentence names a device: "your laptop" for one of the user's, "Bo's laptop" if Bo has
// several, and otherwise "Bo".
func deviceName(v *view.View, labels *view.Labels, language *words.Language, key record.Key) string {
	device, ok := v.State.People.Devices.Get(key)
	if !ok {
		return key.Short()
	}
	m, _ := v.State.People.Members.Get(device.Member)
	switch {
	case m.ID == v.Me.ID:
		return language.Say("your {0}", view.DeviceLabel(v.State.People, key))
	case len(m.Devices) > 1:
		return language.Say("{0}'s {1}", labels.Name(m.ID), view.DeviceLabel(v.State.People, key))
	}
	return labels.Name(m.ID)
}

// namePlainly makes pr word its messages with [view.View.NamePlainly], as far as pages may show the names. Their codes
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
