package api

import (
	"context"
	"encoding/hex"
	"slices"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/desk"
	"coop/sync/replica"
)

type (
	// Status is who one is, how the node is, and what waits.
	Status struct {
		Coop       Who        `json:"coop"` // its id and name; empty while nothing is known of it
		Succeeds   *record.ID `json:"succeeds,omitempty"`
		Me         *Who       `json:"me,omitempty"` // this node's person; none while not admitted
		Standing   string     `json:"standing,omitempty"`
		Offices    []string   `json:"offices,omitempty"`
		Device     record.Key `json:"device"` // this computer's key
		DeviceName string     `json:"device_name,omitempty"`
		Joined     bool       `json:"joined"`
		Waits      *Said      `json:"waits,omitempty"`    // what a newcomer waits for
		ShutOut    *Said      `json:"shut_out,omitempty"` // who closed the door on this node, and why
		// of the card that this computer shows, until it is let in
		CardWords   string `json:"card_words,omitempty"`
		Broken      *Said  `json:"broken,omitempty"` // why nothing can be written now
		Clock       *Said  `json:"clock,omitempty"`  // what should be said about this computer's clock
		Records     int    `json:"records"`
		Minuted     int    `json:"minuted"`           // records in the minutes
		Provisional int    `json:"provisional"`       // acts that are not
		Waiting     *Said  `json:"waiting,omitempty"` // what the first of them waits for
		Advice      *Said  `json:"advice,omitempty"`  // what should be done about the tellers
		Backup      *Said  `json:"backup,omitempty"`  // why a backup should be made
		// what to do should those be gone for good who cannot be reached
		Stuck      *Said       `json:"stuck,omitempty"`
		OutOfReach *Said       `json:"out_of_reach,omitempty"` // which tellers lack where too few can be reached
		Reseatings []Reseating `json:"reseatings,omitempty"`   // by which other tellers were put in place
		Peers      []Peer      `json:"peers"`
		Heard      *Said       `json:"heard,omitempty"` // of how many others something was heard lately
		Alone      *time.Time  `json:"alone,omitempty"` // since when no peer is connected, if none is
		Kept       int         `json:"kept,omitempty"`  // own records that no other computer is known to hold, up to 99
		Trouble    int         `json:"trouble"`         // how much was cheated or went wrong
		Costly     int         `json:"costly"`          // of it, how much costs somebody something
		News       int         `json:"news"`            // how much is new, see NewsA
		ToVote     []Proposal  `json:"to_vote"`         // those that end first
		ToConfirm  []Payment   `json:"to_confirm"`
		ToAdmit    []Newcomer  `json:"to_admit"`
		ToSettle   []Listing   `json:"to_settle"` // their own, that two of their computers changed in two ways
		Gone       []Debt      `json:"gone"`      // who left or was expelled, owing
		More       More        `json:"more"`
		Balances   []Balance   `json:"balances"`
		Addrs      []string    `json:"addrs"`
		Words      bool        `json:"words"` // the 24 words are on this computer
		Events     []Event     `json:"events"`
		Limits     []*Said     `json:"limits,omitempty"`  // that this person has reached
		Delayed    []Delayed   `json:"delayed,omitempty"` // a few of those who bring more than is taken at once
		Locked     bool        `json:"locked,omitempty"`  // see KeysA
		Full       *Full       `json:"full,omitempty"`

		Tasks     []Task         `json:"tasks"`      // what the user is asked to do, grouped by kind
		MoreTasks map[string]int `json:"more_tasks"` // by kind, the number of tasks that are left out

		Checklist    *Checklist    `json:"checklist,omitempty"`     // the first steps, until they are done or dismissed
		Former       *FinalAccount `json:"former,omitempty"`        // set if the user has left or was expelled
		Attention    int           `json:"attention"`               // number of problems that are not harmless
		OtherVersion *Said         `json:"other_version,omitempty"` // set if a peer is incompatible
	}

	// FinalAccount is the account of a user who is no longer in the co-op, as far as this computer knows it.
	FinalAccount struct {
		Who      Who       `json:"who"`
		Standing string    `json:"standing"` // left or expelled
		Balances []Balance `json:"balances"` // one for each unit
	}

	// Delayed is somebody whose records wait at this node.
	Delayed struct {
		Who Who   `json:"who"`
		Why *Said `json:"why"`
	}

	// More is how many there are besides those that the lists of a status name: each names a few.
	More struct {
		Vote    int `json:"vote,omitempty"`
		Confirm int `json:"confirm,omitempty"`
		Admit   int `json:"admit,omitempty"`
		Settle  int `json:"settle,omitempty"`
		Gone    int `json:"gone,omitempty"`
	}

	// Full is what engineers compare between nodes.
	Full struct {
		Heads    []record.ID `json:"heads"`
		Digest   string      `json:"digest"` // of the state: equal where the same records are held
		Tellers  []Teller    `json:"tellers"`
		Problems []Problem   `json:"problems"`
	}

	// Event is something that happened at this node.
	Event struct {
		Time    time.Time `json:"time"`
		What    *Said     `json:"what"`
		Trouble bool      `json:"trouble,omitempty"` // a peer did what no honest one does, or brought too much
	}

	// Teller is a computer that keeps the minutes.
	Teller struct {
		Member    Who        `json:"member"`
		Device    string     `json:"device"`
		Here      bool       `json:"here"` // this computer
		Connected bool       `json:"connected"`
		Reached   bool       `json:"reached"` // here, connected, or there by what it wrote a short while ago
		Wrote     *time.Time `json:"wrote"`   // last, as its own clock said
	}

	// Peer is a node that this one is connected to.
	Peer struct {
		Member    *Who      `json:"member,omitempty"` // whose it is, if somebody's of the co-op
		Device    string    `json:"device"`
		Addr      string    `json:"addr"`
		Live      bool      `json:"live"`
		Heard     time.Time `json:"heard"`
		Equal     bool      `json:"equal"` // it holds the same records, by what it last said
		Receiving uint64    `json:"receiving"`
		Waits     *Said     `json:"waits,omitempty"`
		Agent     string    `json:"agent"`
	}

	// Problem is a record without effect.
	Problem struct {
		Record record.ID `json:"record"`
		Kind   string    `json:"kind"`
		Author Who       `json:"author"`
		Reason *Said     `json:"reason"`
		More   int       `json:"more,omitempty"` // further ones of this author and kind
	}

	// Debt is what somebody who is gone left behind.
	Debt struct {
		Who  Who      `json:"who"`
		Owes []Amount `json:"owes"`
	}

	// Made answers every wish.
	Made struct {
		ID      record.ID   `json:"id"`                // of the record that does it
		IDs     []record.ID `json:"ids,omitempty"`     // of all records that came of it
		Minuted bool        `json:"minuted"`           // it is final already
		Waits   *Said       `json:"waits,omitempty"`   // what it waits for if it is not
		Payment *Payment    `json:"payment,omitempty"` // which it made or answered
		// whom it let in: who comes back is still who they were, whatever their card is called
		Admitted *Who `json:"admitted,omitempty"`
		// who closed the door on this node: nobody may come to hold what was written
		ShutOut *Said `json:"shut_out,omitempty"`
	}
)

type (
	// StatusQ asks how things are.
	StatusQ struct {
		Full bool `json:"full,omitempty"` // also what engineers compare; it costs all that the co-op has
	}
	// PeersA is an answer.
	PeersA struct {
		Peers  []Peer   `json:"peers"`
		Addrs  []string `json:"addrs"`            // under which this node can be reached
		Relays []string `json:"relays,omitempty"` // addresses of some that pass calls on to it
		Heard  *Said    `json:"heard,omitempty"`  // of how many others something was heard lately
		Kept   []Kept   `json:"kept"`             // own records that nobody else is known to hold, the latest first

		Behind       []Behind `json:"behind"`                  // at most 100, those first that were heard last
		OtherVersion *Said    `json:"other_version,omitempty"` // set if a peer runs an incompatible version
	}
	// Behind is a computer of the co-op that is not known to hold all that this one holds.
	Behind struct {
		Member Who        `json:"member"`
		Device string     `json:"device"`
		Heard  *time.Time `json:"heard,omitempty"` // last; none: never
		Lacks  int        `json:"lacks"`           // so many records at most; 100: or more
	}
	// Kept is a record that is on this computer alone, as far as is known here.
	Kept struct {
		ID   record.ID `json:"id"`
		Time time.Time `json:"time"`
		Says *Said     `json:"says"`
	}
	// AllowQ lets somebody bring more than their allowance.
	AllowQ struct {
		Who string `json:"who"` // a name or an id
	}
	// SyncQ asks peers for news.
	SyncQ struct {
		Peer string `json:"peer"` // a name, an address, or "": all
	}
	// SyncA is an answer.
	SyncA struct {
		Peers int `json:"peers"`
		Equal int `json:"equal"` // of them, how many hold the same records

		OtherVersion *Said `json:"other_version,omitempty"` // set if a peer runs an incompatible version
	}
	// WordsA has the 24 words of this person's root key.
	WordsA struct {
		Words string `json:"words"`
		Asked []int  `json:"asked"` // numbers of those by which somebody shows that all stand on paper
	}
	// ForgetWordsQ takes the 24 words off this computer.
	ForgetWordsQ struct {
		Paper string `json:"paper,omitempty"` // what is asked for, as it stands on paper; "": nobody is asked
	}
	// InviteQ asks for a code.
	InviteQ struct {
		Uses   int    `json:"uses,omitempty"`   // how many people may come by it, from 1
		Hours  int    `json:"hours,omitempty"`  // 0: as the bylaws say
		Asks   bool   `json:"asks,omitempty"`   // nobody comes in by it before a sponsor says so
		Device bool   `json:"device,omitempty"` // for another computer of this person
		Of     string `json:"of,omitempty"`     // for somebody whose keys are lost
	}
	// InviteA is a code.
	InviteA struct {
		ID      record.ID `json:"id"`
		Code    string    `json:"code"`
		Uses    int       `json:"uses"`
		Expires time.Time `json:"expires"`
		ShutOut *Said     `json:"shut_out,omitempty"`
	}
	// RemoveQ asks to take the co-op off this computer. Who is in it stays in it.
	RemoveQ struct {
		Coop string `json:"name"`           // its name, by which a person shows that they mean it
		Sure bool   `json:"sure,omitempty"` // also where that loses something, or the others something
	}
	// OpenQ asks for the window.
	OpenQ struct {
		Invite string `json:"invite,omitempty"` // a code that it shows, where there is no co-op yet
	}
	// OpenA says where the window opens.
	OpenA struct {
		Address string `json:"address"` // for one browser, once, in the next ten minutes
	}
	// Nothing is asked, or answered.
	Nothing struct{}
)

// status answers whatever this computer knows.
func (v *View) status(q StatusQ) (Status, error) {
	out := Status{
		Device: v.Device, Joined: v.Joined && v.Me.ID != (record.ID{}), Addrs: list(v.Addrs()), Words: v.Words,
		Broken: v.say(v.Broken), Clock: v.say(v.Clock), Waits: v.say(v.Waits), ShutOut: v.say(v.ShutOut),
		Peers: v.peers(), ToVote: []Proposal{}, ToConfirm: []Payment{}, ToAdmit: []Newcomer{}, ToSettle: []Listing{},
		Gone: []Debt{}, Balances: []Balance{}, Events: []Event{}, Locked: v.Locked,
		Tasks: []Task{}, MoreTasks: map[string]int{}, OtherVersion: v.otherVersion(),
	}
	for _, e := range v.Events {
		out.Events = append(out.Events, Event{e.Time.UTC(), v.say(e.What), e.Trouble})
	}
	if !out.Joined {
		out.CardWords = v.Card()
	}
	if v.State != nil && v.Known {
		v.fillStatus(&out, q)
	}
	return out, nil
}

func (v *View) fillStatus(out *Status, q StatusQ) {
	s := v.State
	out.Coop, out.Succeeds = Who{s.People.Coop, s.People.Name}, idOf(s.People.Succeeds.Coop)
	out.Records, out.Minuted, out.Provisional = s.Records, s.Order, s.Provisional()
	if d, ok := s.People.Devices.Get(v.Device); ok {
		out.DeviceName = d.Name
	}
	if v.Me.ID != (record.ID{}) {
		me := v.who(v.Me.ID)
		out.Me, out.Standing, out.Offices = &me, v.Me.Status.String(), list(v.Me.Offices)
		out.Balances = v.balances(v.Me.ID)
	} else if m, ok := v.FormerMember(); ok {
		out.Former = &FinalAccount{Who: v.who(m.ID), Standing: m.Status.String(), Balances: v.balances(m.ID)}
	}
	if len(s.Pending) > 0 {
		out.Waiting = v.waits(s.Pending[0])
	}
	out.Advice, out.Stuck, out.OutOfReach = v.say(v.Advice()), v.say(v.Stuck()), v.say(v.OutOfReach())
	out.Reseatings, out.Heard = v.reseatings(), v.say(v.HeardOf())
	v.fillLimits(out)
	v.fillTasks(out)
	out.Checklist = v.checklist()
	out.Gone, out.More.Gone = few(v.gone(), func(d Debt) Debt { return d })
	troubles, of := v.Troubles()
	out.Trouble, out.Costly, out.Attention = of, costly(troubles), of-countHarmless(troubles)
	_, out.News = v.Desk.News()
	kept := v.Desk.Kept()
	out.Kept, out.Backup = len(kept), v.say(v.BackupDue(kept))
	if apart := v.Apart(); !apart.IsZero() {
		out.Alone = timeOf(apart.UnixMilli())
	}
	if q.Full {
		digest := s.Digest()
		out.Full = &Full{list(s.Heads), hex.EncodeToString(digest[:]), v.tellers(), v.problems()}
	}
}

func (v *View) fillLimits(out *Status) {
	for _, why := range v.Limits() {
		out.Limits = append(out.Limits, v.say(why))
	}
	for _, d := range v.Delays[:min(len(v.Delays), maxPerKind)] {
		out.Delayed = append(out.Delayed, Delayed{v.who(d.Person), v.say(d.Why())})
	}
}

// maxPerKind is how many things of one kind a status names. Somebody who was put out can show any
// number of cards, and people open any number of proposals.
const maxPerKind = 10

// few returns the first of a kind as an answer shows them, and how many there are besides.
func few[T, A any](all []T, show func(T) A) (shown []A, more int) {
	shown = []A{}
	for _, one := range all[:min(len(all), maxPerKind)] {
		shown = append(shown, show(one))
	}
	return shown, len(all) - len(shown)
}

// versionWarningFor is how long a version mismatch is reported. Peers are redialled at least every ten minutes, so
// the warning stays for as long as the mismatch does.
const versionWarningFor = 15 * time.Minute

// otherVersion returns the latest recent warning about a peer with an incompatible version, or nil.
func (v *View) otherVersion() *Said {
	var latest desk.Event
	for _, e := range v.Events {
		why := replica.VersionMismatch(e.What)
		if why != nil && v.Now.Sub(e.Time) <= versionWarningFor && !e.Time.Before(latest.Time) {
			latest = desk.Event{Time: e.Time, What: why}
		}
	}
	return v.say(latest.What)
}

// gone are those who left or were expelled, owing.
func (v *View) gone() (all []Debt) {
	for _, m := range v.State.People.Members.All() {
		if !m.Gone() {
			continue
		}
		if debts := v.owes(m.ID); debts != nil {
			all = append(all, Debt{v.who(m.ID), debts})
		}
	}
	return all
}

// problems lists the records without effect, those of one author and kind as one.
func (v *View) problems() []Problem {
	type line struct {
		author record.ID
		kind   string
	}
	out, lines := []Problem{}, map[line]int{}
	for _, p := range v.State.Problems().All() {
		d, _ := v.State.People.Devices.Get(p.Device)
		l := line{d.Member, p.Kind}
		if at, ok := lines[l]; ok {
			out[at].More++
			continue
		}
		lines[l] = len(out)
		out = append(out, Problem{Record: p.Record, Kind: p.Kind, Author: v.who(d.Member), Reason: v.problem(p.Reason)})
	}
	return out
}

func (v *View) peers() []Peer {
	out := []Peer{}
	for _, p := range v.Peers {
		shown := Peer{
			Addr: v.Where[p.Session], Live: p.Live, Heard: p.Heard.UTC(), Equal: p.Equal, Receiving: p.Left,
			Agent: p.Agent,
		}
		if v.State != nil {
			if d, ok := v.State.People.Devices.Get(p.Device); ok {
				who := v.who(d.Member)
				shown.Member, shown.Device = &who, d.Name
			}
		}
		out = append(out, shown)
	}
	return out
}

// tellers are those of the minutes.
func (v *View) tellers() []Teller {
	out := []Teller{}
	for _, t := range v.Tellers() {
		at := Teller{Member: v.who(t.Device.Member), Device: t.Device.Name, Here: t.Here, Connected: t.Connected,
			Reached: t.Reached}
		if !t.Wrote.IsZero() {
			at.Wrote = timeOf(t.Wrote.UnixMilli())
		}
		out = append(out, at)
	}
	return out
}

func (v *View) peersA(Nothing) (PeersA, error) {
	out := PeersA{Peers: v.peers(), Addrs: list(v.Addrs()), Relays: v.Relays(), Kept: []Kept{}, Behind: []Behind{}}
	out.OtherVersion = v.otherVersion()
	if v.State == nil || !v.Known {
		return out, nil
	}
	out.Heard, out.Behind = v.say(v.HeardOf()), v.behind()
	for _, s := range v.Signed(v.Desk.Kept()) {
		out.Kept = append(out.Kept, Kept{s.ID, time.UnixMilli(s.Record.Time).UTC(), v.say(v.Says(s.Record))})
	}
	return out, nil
}

const behindMost = 100

func (v *View) behind() []Behind {
	var others []member.Device
	heard := map[record.Key]time.Time{}
	for key, d := range v.State.People.Devices.All() {
		if key != v.Device && v.State.People.Stands(key) {
			others, heard[key] = append(others, d), v.HeardFrom(key)
		}
	}
	slices.SortStableFunc(others, func(a, b member.Device) int { return heard[b.Key].Compare(heard[a.Key]) })
	out := []Behind{}
	for i := 0; i < len(others) && len(out) < behindMost; i++ {
		d := others[i]
		if lacks := v.Lacks(d.Key); lacks > 0 {
			out = append(out, Behind{v.who(d.Member), d.Name, timeOf(max(0, heard[d.Key].UnixMilli())), lacks})
		}
	}
	return out
}

// sync asks peers for news, and answers when they were heard.
func (s *Server) sync(ctx context.Context, q SyncQ) (out SyncA, err error) {
	if err = s.node.Sync(ctx, q.Peer); err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(d *desk.Desk) {
		out.OtherVersion = s.viewOf(d).otherVersion()
		for _, p := range d.Peers {
			if p.Live {
				out.Peers++
			}
			if p.Live && p.Equal {
				out.Equal++
			}
		}
	})
	return out, err
}

func (s *Server) invite(ctx context.Context, q InviteQ) (out InviteA, err error) {
	var made node.Invited
	lasts := time.Duration(q.Hours) * time.Hour
	switch {
	case q.Of != "" || q.Device:
		made, err = s.node.InviteOne(ctx, lasts, q.Of)
	default:
		made, err = s.node.Invite(ctx, q.Uses, lasts, q.Asks)
	}
	if err != nil {
		return out, err
	}
	out = InviteA{ID: made.ID, Code: made.Code, Uses: made.Uses, Expires: made.Expires.UTC()}
	err = s.node.Read(ctx, func(d *desk.Desk) { out.ShutOut = s.viewOf(d).say(d.ShutOut) })
	return out, err
}

func (s *Server) open(_ context.Context, q OpenQ) (OpenA, error) {
	if s.process.Open == nil {
		return OpenA{}, reason.New("window/none")
	}
	return OpenA{s.process.Open(q.Invite)}, nil
}
