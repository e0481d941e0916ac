package api

import (
	"cmp"
	"context"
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

	// Newcomer is who shows a card at this node's door.
	Newcomer struct {
		ID     record.Key `json:"id"` // of the card: the key of the computer that shows it
		Name   string     `json:"name"`
		Device string     `json:"device"`
		Of     *Who       `json:"of,omitempty"` // whose keys are lost, by what the card says
		Seen   time.Time  `json:"seen"`
		// of the card, for people to compare by voice with what the other computer shows
		Words string `json:"words"`
		Asks  *Said  `json:"asks"` // what for, and what to do
		// whom they could be taken for, or who they were
		Doubts []*Said `json:"doubts,omitempty"`
		By     *Who    `json:"by,omitempty"` // who carried the card to the sponsors, and saw its words
	}

	// Invite is an invite that the co-op knows.
	Invite struct {
		Key     record.Key `json:"key"`
		By      Who        `json:"by"`
		Uses    uint32     `json:"uses"`
		Used    uint32     `json:"used"`
		Expires *time.Time `json:"expires,omitempty"`
		Asks    bool       `json:"asks,omitempty"` // a sponsor decides about everybody who comes with it
		State   string     `json:"state"`          // "open", "used up", "taken back", "ended"
		Minuted bool       `json:"minuted"`        // that it was made is final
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
	// NewcomersA is an answer.
	NewcomersA struct {
		Newcomers []Newcomer `json:"newcomers"`
		Hidden    int        `json:"hidden,omitempty"`  // more cards that ask for the recovery of somebody
		Carried   []Newcomer `json:"carried,omitempty"` // who waits at another member's node
	}
	// RefuseQ refuses a join request on this computer.
	RefuseQ struct {
		Who string `json:"who"` // the request's verification code, the name in it, or a prefix of its ID
	}
	// RefuseA identifies the join request that was refused.
	RefuseA struct {
		ID   record.Key `json:"id"`
		Name string     `json:"name"`
	}
	// InvitesQ asks for invites.
	InvitesQ struct {
		State string `json:"state,omitempty"` // open, used up …; "": whatever it is
		Page
	}
	// InvitesA is an answer.
	InvitesA struct {
		Invites []Invite `json:"invites"`
		Next    string   `json:"next,omitempty"`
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
				Became{c.Status.String(), timeOf(v.at(c.Act)), c.Act, v.decision(c.Decision)})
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

func (v *View) newcomers(Nothing) (NewcomersA, error) {
	cards, hidden := desk.Shown(v.AtDoor())
	out := NewcomersA{Newcomers: []Newcomer{}, Hidden: hidden}
	for _, c := range cards {
		out.Newcomers = append(out.Newcomers, v.card(c))
	}
	out.Carried = v.carried()
	return out, nil
}

// carried are some of the newcomers who wait at the doors of members that are no sponsors, and not here.
func (v *View) carried() (all []Newcomer) {
	for _, w := range v.Forwarded() {
		all = append(all, v.carriedCard(w))
	}
	return all
}

func (v *View) carriedCard(w member.Carried) Newcomer {
	by, card := v.who(w.By), desk.Card{Card: w.Card}
	out := Newcomer{
		ID: w.Card.Device, Name: w.Card.Name, Device: w.Card.DeviceName,
		Seen: time.UnixMilli(v.at(w.Record)).UTC(),
		Asks: v.say(v.Wants(card)), By: &by,
	}
	for _, why := range desk.Doubts(v.State, w.Card) {
		out.Doubts = append(out.Doubts, v.say(why))
	}
	return out
}

func (v *View) card(c desk.Card) Newcomer {
	out := Newcomer{
		ID: c.Card.Device, Name: c.Card.Name, Device: c.Card.DeviceName, Seen: c.Seen.UTC(), Words: c.Words(),
		Asks: v.say(v.Wants(c)),
	}
	if c.Recovers() {
		of := v.who(c.Card.Recovers)
		out.Of = &of
		return out
	}
	for _, why := range desk.Doubts(v.State, c.Card) {
		out.Doubts = append(out.Doubts, v.say(why))
	}
	return out
}

func (s *Server) refuse(ctx context.Context, q RefuseQ) (RefuseA, error) {
	card, err := s.node.Refuse(ctx, q.Who)
	return RefuseA{ID: card.Device, Name: card.Name}, err
}

func (v *View) invites(q InvitesQ) (out InvitesA, err error) {
	byKey := func(a, b member.Invitation) int { return a.Key.Compare(b.Key) }
	page, err := pageOf(q.Page, byKey, func(typed string) (member.Invitation, error) {
		return desk.FindInvite(v.State, typed)
	})
	if err != nil {
		return out, err
	}
	for _, i := range v.State.People.Invites.All() {
		if q.State == "" || q.State == v.inviteState(i) {
			page.offer(i)
		}
	}
	out.Invites, out.Next = shown(page, v.invite, func(row Invite) record.ID { return record.ID(row.Key) })
	return out, nil
}

func (v *View) invite(i member.Invitation) Invite {
	return Invite{Key: i.Key, By: v.who(i.By), Uses: i.Uses, Used: i.Used, Asks: i.Asks, Expires: timeOf(i.Expires),
		State: v.inviteState(i), Minuted: v.State.Minuted.People.Invites.Has(i.Key)}
}

func (v *View) inviteState(i member.Invitation) string {
	switch {
	case i.Revoked:
		return "taken back"
	case i.Used >= i.Uses:
		return "used up"
	case i.Expires != 0 && i.Expires < v.Now.UnixMilli():
		return "ended"
	}
	return "open"
}
