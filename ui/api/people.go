package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/words"
)

type (
	// Member is somebody who is, or was, in the co-op, or is awaited.
	Member struct {
		ID       record.ID  `json:"id"`
		Name     string     `json:"name"`
		Standing string     `json:"standing"` // member, associate …; awaited: of the co-op before, and has not come yet
		Minuted  bool       `json:"minuted"`  // the standing is final
		Offices  []string   `json:"offices"`
		Teller   bool       `json:"teller"` // one of their computers keeps the minutes
		Devices  []Device   `json:"devices"`
		Sponsor  *Who       `json:"sponsor,omitempty"`
		Since    *time.Time `json:"since,omitempty"`  // by the clock of who let them in, last if they came back
		Heard    *time.Time `json:"heard,omitempty"`  // last, here: now, while one of their computers is connected
		Former   []Former   `json:"former,omitempty"` // what they were called before, the last name last
		Alike    []Who      `json:"alike,omitempty"`  // others who have or had the name, or one that looks like it
		Owes     []Amount   `json:"owes,omitempty"`   // of who is gone: what their accounts are below zero
		Became   []Became   `json:"became,omitempty"` // where they alone are asked for: what they were, in that order
	}

	// Became is what somebody came to be, and how that is known.
	Became struct {
		Standing string     `json:"standing"`
		Time     *time.Time `json:"time"` // by the clock of who signed the act
		Act      record.ID  `json:"act"`
		Decision *Decision  `json:"decision,omitempty"` // that made it so; none: the act itself did
	}

	// Former is a name that somebody had.
	Former struct {
		Name  string     `json:"name"`
		Until *time.Time `json:"until,omitempty"` // by the clock of who signed the act
		Act   record.ID  `json:"act"`             // by which it ended
	}

	// Device is a computer of a member.
	Device struct {
		Name   string     `json:"name"`
		Key    record.Key `json:"key"`
		State  string     `json:"state"`  // "in use", "revoked", "forked"
		Teller bool       `json:"teller"` // it keeps the minutes
		Here   bool       `json:"here"`   // it is this one
		Act    *record.ID `json:"act"`    // by which it came
	}
)

type (
	// MembersQ asks for people.
	MembersQ struct {
		Gone     bool   `json:"gone,omitempty"`     // those too who left or were expelled
		Standing string `json:"standing,omitempty"` // only those of this standing; "": whatever it is
		Office   string `json:"office,omitempty"`   // only those who hold it
		Search   string `json:"search,omitempty"`   // words that all stand in a name that they have or had
		Page
	}
	// MembersA is an answer.
	MembersA struct {
		Members []Member       `json:"members"`
		Next    string         `json:"next,omitempty"`
		Of      map[string]int `json:"of"` // how many people there are of each standing, whatever was asked for

		Incomplete *Said `json:"incomplete,omitempty"` // set if a search may miss records that are still arriving
	}
	// WhoQ asks for one person.
	WhoQ struct {
		Who string `json:"who"` // a name, or the beginning of an id
	}
	// DevicesA is an answer.
	DevicesA struct {
		Devices []Device `json:"devices"`
	}
)

func (v *View) members(q MembersQ) (out MembersA, err error) {
	page, err := v.pageOfPeople(q.Page)
	if err != nil {
		return out, err
	}
	out.Of, out.Incomplete = map[string]int{}, v.SearchWarning(q.Search)
	query := listing.NewQuery(q.Search, "")
	offer := func(m member.Member, standing string) {
		out.Of[standing]++
		wanted := q.Standing == standing || q.Standing == "" && (q.Gone || !m.Gone())
		if wanted && (q.Office == "" || m.Holds(q.Office)) && query.Finds(m.Names()...) {
			page.offer(m)
		}
	}
	for _, m := range v.State.People.Members.All() {
		offer(m, m.Status.String())
	}
	for _, a := range v.State.People.Awaited.All() {
		offer(member.Member{ID: a.ID, Name: a.Name}, awaited)
	}
	out.Members, out.Next = shown(page, v.member, func(row Member) record.ID { return row.ID })
	return out, nil
}

// awaited is the standing of who was in the co-op before this one, and has not come yet.
const awaited = "awaited"

// pageOfPeople begins a page of people by name.
func (v *View) pageOfPeople(q Page) (*pager[member.Member], error) {
	byName := words.Order()
	order := func(a, b member.Member) int { return cmp.Or(byName(a.Name, b.Name), a.ID.Compare(b.ID)) }
	return pageOf(q, order, func(typed string) (member.Member, error) {
		id, err := desk.FindAccount(v.State, typed) // which may be that of somebody awaited
		return member.Member{ID: id, Name: desk.NameOf(v.State, id)}, err
	})
}

func (v *View) memberOf(q WhoQ) (Member, error) {
	m, err := desk.FindMember(v.State, q.Who)
	if err != nil {
		return Member{}, err
	}
	out := v.member(m)
	for _, c := range v.State.People.Register.All() {
		if c.Member == m.ID {
			out.Became = append(out.Became,
				Became{c.Status.String(), timeOf(v.recordTime(c.Act)), c.Act, v.decision(c.Decision)})
		}
	}
	return out, nil
}

func (v *View) member(m member.Member) Member {
	out := Member{ID: m.ID, Name: m.Name, Standing: m.Status.String(), Offices: list(m.Offices), Devices: []Device{}}
	if v.State.People.Awaited.Has(m.ID) && m.Devices == nil {
		out.Standing, out.Minuted = awaited, true
		return out
	}
	minuted, _ := v.State.Minuted.People.Members.Get(m.ID)
	out.Minuted = minuted.Status == m.Status
	if m.SponsoredBy != (record.ID{}) {
		sponsor := v.who(m.SponsoredBy)
		out.Sponsor = &sponsor
	}
	if out.Since = timeOf(m.Since); m.Gone() {
		out.Owes = v.owes(m.ID)
	}
	for _, f := range m.Former {
		out.Former = append(out.Former, Former{f.Name, timeOf(f.Until), f.Act})
	}
	for _, o := range v.labels.Alike(m) {
		out.Alike = append(out.Alike, v.who(o.ID))
	}
	for _, key := range m.Devices {
		d := v.device(key)
		out.Teller = out.Teller || d.Teller
		out.Devices = append(out.Devices, d)
	}
	if heard := v.Heard(m); !heard.IsZero() {
		out.Heard = timeOf(heard.UnixMilli())
	}
	return out
}

func (v *View) owes(id record.ID) (all []Amount) {
	for _, a := range desk.Owes(v.State, id) {
		all = append(all, v.amountOf(a.N, a.Unit))
	}
	return all
}

func (v *View) device(key record.Key) Device {
	d, _ := v.State.People.Devices.Get(key)
	out := Device{
		Name: d.Name, Key: key, State: "in use", Teller: slices.Contains(v.State.Minuted.People.Tellers, key),
		Here: key == v.Device,
	}
	if ref, ok := v.Coop.History().IntroducedBy(key); ok {
		out.Act = idOf(v.Coop.History().ID(ref))
	}
	switch {
	case d.Forked:
		out.State = "forked"
	case d.Revoked:
		out.State = "revoked"
	}
	return out
}

func (v *View) devices(Nothing) (DevicesA, error) { return DevicesA{v.member(v.Me).Devices}, nil }
