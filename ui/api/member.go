package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/ui/words"
)

type (
	// Member is a current or former participant of the co-op, or one who is awaited from its predecessor.
	Member struct {
		ID       record.ID  `json:"id"`
		Name     string     `json:"name"`
		Standing string     `json:"standing"` // member, associate, resting, archive, left, expelled or awaited
		Minuted  bool       `json:"minuted"`  // whether that status is committed
		Offices  []string   `json:"offices"`  // their roles
		Teller   bool       `json:"teller"`   // whether one of their computers is a teller
		Devices  []Device   `json:"devices"`
		Sponsor  *Who       `json:"sponsor,omitempty"` // who admitted them
		Since    *time.Time `json:"since,omitempty"`   // when they last joined, by their sponsor's clock
		Heard    *time.Time `json:"heard,omitempty"`   // when this node last heard from them; now if they are connected
		Former   []Former   `json:"former,omitempty"`  // their former names, oldest first
		Alike    []Who      `json:"alike,omitempty"`   // others whose current or former name resembles theirs
		Owes     []Amount   `json:"owes,omitempty"`    // the debts of a former member
		// their status changes in order; only in a single-member response
		Became []Became `json:"became,omitempty"`

		Cause string `json:"cause,omitempty"` // died or resigned, if that is why their standing is resting or left

		Suspension  *Suspension  `json:"suspension,omitempty"`  // a suspended member's standing is resting
		Class       string       `json:"class,omitempty"`       // a full member's class, if the co-op has classes
		Profile     *Profile     `json:"profile,omitempty"`     // only in a single-member response
		Application *Application `json:"application,omitempty"` // only in a single-member response
		Admission   *Admission   `json:"admission,omitempty"`   // only in a single-member response

		WithoutDevice bool `json:"without_device,omitempty"` // whether they take part only through helpers
		Household     *Who `json:"household,omitempty"`      // the member whose account this guest shares
	}

	// Became is a change of a person's membership status.
	Became struct {
		Standing string     `json:"standing"`
		Time     *time.Time `json:"time"`               // by the signer's clock
		Act      record.ID  `json:"act"`                // the record that made the change
		Decision *Decision  `json:"decision,omitempty"` // the decision behind it, if any
		Cause    string     `json:"cause,omitempty"`    // died or resigned, if one of them was recorded
	}

	// Former is a name that a person used to have.
	Former struct {
		Name  string     `json:"name"`
		Until *time.Time `json:"until,omitempty"` // by the signer's clock
		Act   record.ID  `json:"act"`             // the record that changed the name
	}

	// Device is a member's computer or phone.
	Device struct {
		Name   string     `json:"name"`
		Key    record.Key `json:"key"`
		State  string     `json:"state"`  // "in use", "revoked" or "forked"
		Teller bool       `json:"teller"` // whether it is a teller
		Here   bool       `json:"here"`   // whether it is this computer
		Act    *record.ID `json:"act"`    // the record that added it

		Phone bool `json:"phone,omitempty"` // whether it has announced that it is a phone
	}
)

type (
	// MembersQ filters people. They are sorted by name.
	MembersQ struct {
		Gone     bool   `json:"gone,omitempty"`     // include people who left or were expelled
		Standing string `json:"standing,omitempty"` // only people with this status
		Office   string `json:"office,omitempty"`   // only people with this role
		Search   string `json:"search,omitempty"`   // words that must all occur in their current or former names
		Page
	}
	// MembersA is a page of people.
	MembersA struct {
		Members []Member       `json:"members"`
		Next    string         `json:"next,omitempty"`
		Of      map[string]int `json:"of"` // number of people with each status, regardless of the filters

		Incomplete *Said `json:"incomplete,omitempty"` // set if a search may miss records that are still arriving
	}
	// WhoQ requests one person.
	WhoQ struct {
		Who string `json:"who"` // a name or an ID prefix
	}
	// DevicesA lists the user's computers.
	DevicesA struct {
		Devices []Device `json:"devices"`
	}
)

func (v *View) members(q MembersQ) (out MembersA, err error) {
	page, err := v.newPeoplePager(q.Page)
	if err != nil {
		return out, err
	}
	out.Of, out.Incomplete = map[string]int{}, v.SearchWarning(q.Search)
	query := listing.NewQuery(q.Search, "")
	offer := func(m member.Member, standing string) {
		out.Of[standing]++
		wanted := q.Standing == standing || (q.Standing == "" && (q.Gone || !m.Gone()))
		if wanted && (q.Office == "" || m.Holds(q.Office)) && query.Finds(m.Names()...) {
			page.offer(m)
		}
	}
	for _, m := range v.State.People.Members.All() {
		if !m.Gone() || !v.State.People.Linked(m.ID) {
			offer(m, m.Status.String())
		}
	}
	for _, a := range v.State.People.Awaited.All() {
		offer(member.Member{ID: a.ID, Name: a.Name}, awaited)
	}
	out.Members, out.Next = convertPage(page, v.member, func(row Member) record.ID { return row.ID })
	return out, nil
}

// awaited is the status of a member of the preceding co-op who has not joined this one yet.
const awaited = "awaited"

// newPeoplePager returns a pager that sorts people by name.
func (v *View) newPeoplePager(q Page) (*pager[member.Member], error) {
	byName := words.Order()
	order := func(a, b member.Member) int { return cmp.Or(byName(a.Name, b.Name), a.ID.Compare(b.ID)) }
	return newPager(q, order, func(typed string) (member.Member, error) {
		id, err := desk.FindAccount(v.State, typed) // this also finds awaited people
		return member.Member{ID: id, Name: desk.NameOf(v.State, id)}, err
	})
}

func getMember(v *View, q WhoQ) (Member, error) {
	m, err := desk.FindMember(v.State, q.Who)
	if err != nil {
		return Member{}, err
	}
	out := v.member(m)
	out.Profile, out.Application, out.Admission = describeProfile(v, m.ID), describeApplication(v, m.ID),
		describeAdmission(v, m)
	for _, c := range v.State.People.Register.All() {
		if c.Member == m.ID {
			out.Became = append(out.Became,
				Became{c.Status.String(), timeOf(v.recordTime(c.Act)), c.Act, v.decision(c.Decision), v.CauseOf(c)})
		}
	}
	return out, nil
}

func (v *View) member(m member.Member) Member {
	out := Member{ID: m.ID, Name: m.Name, Standing: m.Status.String(), Offices: nonNil(m.Offices), Devices: []Device{}}
	if v.State.People.Awaited.Has(m.ID) && len(m.Devices) == 0 {
		out.Standing, out.Minuted = awaited, true
		return out
	}
	minuted, _ := v.State.Minuted.People.Members.Get(m.ID)
	out.Minuted, out.Suspension = minuted.Status == m.Status, describeSuspension(v, m.ID)
	if m.Full() {
		out.Class = v.State.People.ClassOf(m.ID).Name
	}
	out.WithoutDevice, out.Household = m.WithoutDevice(), v.household(m)
	if m.SponsoredBy != (record.ID{}) {
		sponsor := v.who(m.SponsoredBy)
		out.Sponsor = &sponsor
	}
	out.Since = timeOf(m.Since)
	out.Cause = v.CauseOfStatus(m)
	if v.State.People.HasLeft(m) {
		out.Owes = v.debtsOf(m.ID)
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

func (v *View) debtsOf(id record.ID) (all []Amount) {
	if !v.SeesBalance(id) {
		return nil
	}
	for _, a := range desk.Owes(v.State, id) {
		all = append(all, v.amountOf(a.N, a.Unit))
	}
	return all
}

func (v *View) device(key record.Key) Device {
	d, _ := v.State.People.Devices.Get(key)
	out := Device{
		Name: d.Name, Key: key, State: "in use", Teller: slices.Contains(v.State.Minuted.People.Tellers, key),
		Here: key == v.Device, Phone: v.Coop.IsPhone(key),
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

func listDevices(v *View, _ Nothing) (DevicesA, error) { return DevicesA{v.member(v.Me).Devices}, nil }
