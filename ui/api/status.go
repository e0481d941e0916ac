package api

import (
	"encoding/hex"
	"time"

	"coop/crdt/record"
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
)

type (
	// StatusQ asks how things are.
	StatusQ struct {
		Full bool `json:"full,omitempty"` // also what engineers compare; it costs all that the co-op has
	}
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
	out.Gone, out.More.Gone = firstFew(v.debtsOfFormerMembers(), func(d Debt) Debt { return d })
	troubles, of := v.Troubles()
	out.Trouble, out.Costly, out.Attention = of, countCostly(troubles), of-countHarmless(troubles)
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
func firstFew[T, A any](all []T, show func(T) A) (shown []A, more int) {
	shown = []A{}
	for _, one := range all[:min(len(all), maxPerKind)] {
		shown = append(shown, show(one))
	}
	return shown, len(all) - len(shown)
}

// gone are those who left or were expelled, owing.
func (v *View) debtsOfFormerMembers() (all []Debt) {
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
