package api

import (
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/api/internal/facts"
)

type (
	// Status describes the user, the node, and what needs attention.
	Status struct {
		// the co-op's ID and name; empty until the node has its records
		Coop       Who        `json:"coop"`
		Succeeds   *record.ID `json:"succeeds,omitempty"`  // the co-op from which this one continues
		Rules      int64      `json:"rules,omitempty"`     // the version of the rules that the co-op has adopted
		Me         *Who       `json:"me,omitempty"`        // the user; absent unless this computer may act for one
		Standing   string     `json:"standing,omitempty"`  // the user's membership status
		Offices    []string   `json:"offices,omitempty"`   // the user's roles
		Suspended  bool       `json:"suspended,omitempty"` // if so, the user's standing is resting
		Device     record.Key `json:"device"`              // this computer's public key
		DeviceName string     `json:"device_name,omitempty"`
		Joined     bool       `json:"joined"`             // whether this computer is in the co-op
		Waits      *Said      `json:"waits,omitempty"`    // what this computer's join request waits for
		ShutOut    *Said      `json:"shut_out,omitempty"` // which peer rejected this node, and why
		// this computer's verification code, until it is admitted
		CardWords   string       `json:"card_words,omitempty"`
		Broken      *Said        `json:"broken,omitempty"`       // why nothing can be written now
		Damage      *Said        `json:"damage,omitempty"`       // set while this computer's database is damaged
		Clock       *Said        `json:"clock,omitempty"`        // a warning about this computer's clock
		Records     int          `json:"records"`                // number of stored records
		Minuted     int          `json:"minuted"`                // number of committed records
		Provisional int          `json:"provisional"`            // number of operations that are not committed
		Waiting     *Said        `json:"waiting,omitempty"`      // what the first uncommitted operation waits for
		Advice      *Said        `json:"advice,omitempty"`       // what should be done about the tellers
		Backup      *Said        `json:"backup,omitempty"`       // why a backup should be made
		Stuck       *Said        `json:"stuck,omitempty"`        // what to do if the unreachable tellers are lost
		OutOfReach  *Said        `json:"out_of_reach,omitempty"` // the unreachable tellers, if too few are left
		ByFile      bool         `json:"by_file,omitempty"`      // whether the last sync was by file
		HostAway    *Said        `json:"host_away,omitempty"`    // set while the always-on node is not connected
		Reseatings  []Reseating  `json:"reseatings,omitempty"`   // forced changes of the tellers
		Peers       []Peer       `json:"peers"`
		Connecting  []Connecting `json:"connecting,omitempty"`
		Heard       *Said        `json:"heard,omitempty"` // how many other people were heard from lately
		Alone       *time.Time   `json:"alone,omitempty"` // since when no peer has been connected
		// own records that no other person is known to hold, up to 99
		Undelivered int `json:"undelivered,omitempty"`
		// own records that no other computer is known to hold, up to 99
		Kept     int       `json:"kept,omitempty"`
		Trouble  int       `json:"trouble"`  // number of problem reports
		Costly   int       `json:"costly"`   // number of those in which someone lost something
		News     int       `json:"news"`     // number of unread notifications
		Gone     []Debt    `json:"gone"`     // former members with debts
		More     More      `json:"more"`     // how many of them are left out
		Balances []Balance `json:"balances"` // the user's balance in each unit
		Addrs    []string  `json:"addrs"`    // this node's addresses
		Words    bool      `json:"words"`    // whether the recovery phrase is on this computer
		Events   []Event   `json:"events"`
		Limits   []*Said   `json:"limits,omitempty"`  // the limits that the user has reached
		Delayed  []Delayed `json:"delayed,omitempty"` // up to ten people whose records are rate-limited
		Locked   bool      `json:"locked,omitempty"`  // whether the passphrase is needed before signing
		Full     *Full     `json:"full,omitempty"`    // diagnostics, if they were requested

		Tasks     []Task         `json:"tasks"`      // what the user is asked to do, grouped by kind
		MoreTasks map[string]int `json:"more_tasks"` // by kind, the number of tasks that are left out

		Checklist    *Checklist    `json:"checklist,omitempty"`     // the first steps, until they are done or dismissed
		Former       *FinalAccount `json:"former,omitempty"`        // set if the user has left or was expelled
		Attention    int           `json:"attention"`               // number of problems that are not harmless
		OtherVersion *Said         `json:"other_version,omitempty"` // set if a peer is incompatible
		Bugs         []*Said       `json:"bugs,omitempty"`          // warnings about bugs that Coop has survived
		Setup        Setup         `json:"setup,omitzero"`

		Solitary bool    `json:"solitary,omitempty"` // whether the co-op has no other device to sync with
		Arrived  Arrived `json:"arrived,omitzero"`   // set for a short time after a gap
		Handover *Said   `json:"handover,omitempty"` // why a recovered teller cannot move their seat here

		Joining *Said `json:"joining,omitempty"` // until a member is reached, whether the invitation can find one

		Folder *FolderA `json:"folder,omitempty"` // the shared folder, if a running node uses one
		// whether this computer has lately used sync files that may have to be carried, by hand or in a folder
		FilesTravel bool  `json:"files_travel,omitempty"`
		Trip        *Trip `json:"trip,omitempty"` // where a drive must go next
	}

	// FinalAccount is the account of a user who is no longer in the co-op, as far as this computer knows it.
	FinalAccount struct {
		Who      Who       `json:"who"`
		Standing string    `json:"standing"` // left or expelled
		Balances []Balance `json:"balances"` // one for each unit
	}

	// Delayed is a person whose records this node is rate-limiting.
	Delayed struct {
		Who Who   `json:"who"`
		Why *Said `json:"why"`
	}

	// More counts the items that a list of a status leaves out.
	More struct {
		Gone int `json:"gone,omitempty"`
	}

	// Full holds the diagnostics that are compared between nodes.
	Full struct {
		Heads    []record.ID `json:"heads"`  // the records without successors
		Digest   string      `json:"digest"` // hash of the state; equal on nodes with the same records
		Tellers  []Teller    `json:"tellers"`
		Problems []Problem   `json:"problems"`
	}

	// Event is an entry in the node's event log since it started.
	Event struct {
		Time    time.Time `json:"time"`
		What    *Said     `json:"what"`
		Trouble bool      `json:"trouble,omitempty"` // whether a peer misbehaved or exceeded its quota
	}

	// Problem is a record that was rejected and has no effect.
	Problem struct {
		Record record.ID `json:"record"`
		Kind   string    `json:"kind"`
		Author Who       `json:"author"`
		Reason *Said     `json:"reason"`
		More   int       `json:"more,omitempty"` // number of further ones with the same author and kind
	}

	// Debt is the negative balance of a former member.
	Debt struct {
		Who  Who      `json:"who"`
		Owes []Amount `json:"owes"`
	}
)

type (
	// StatusQ requests the status.
	StatusQ struct {
		Full bool `json:"full,omitempty"` // include diagnostics, which reads the whole state
	}
)

// TellerWarning returns the advice about the tellers, unless it only asks for more of them. People get that as a task,
// once it would help.
func (s Status) TellerWarning() *Said {
	if s.Advice != nil && strings.HasPrefix(s.Advice.Code, "tellers/few") {
		return nil
	}
	return s.Advice
}

// FirstSteps returns the checklist without the step that asks for more tellers, or nil if nothing else is left to do.
// See [Status.TellerWarning].
func (s Status) FirstSteps() *Checklist {
	if s.Checklist == nil {
		return nil
	}
	steps := slices.DeleteFunc(slices.Clone(s.Checklist.Steps), func(s Step) bool { return s.Name == desk.StepTellers })
	if !slices.ContainsFunc(steps, func(s Step) bool { return !s.Done && s.Name != desk.StepBoard }) {
		return nil
	}
	return &Checklist{Steps: steps, Dismiss: s.Checklist.Dismiss}
}

// TasksOf returns the tasks of one kind.
func (s Status) TasksOf(kind desk.TaskKind) []Task {
	return slices.DeleteFunc(slices.Clone(s.Tasks), func(t Task) bool { return t.Kind != string(kind) })
}

// JoinRequests returns the join and recovery requests that the user is asked to answer.
func (s Status) JoinRequests() []Newcomer {
	return convertAll(s.TasksOf(desk.TaskAdmit), func(t Task) Newcomer { return *t.Newcomer })
}

// getStatus works in every state of the node, including before it is admitted.
func getStatus(v *View, q StatusQ) (Status, error) {
	out := Status{
		Device: v.Device, Joined: v.Joined && v.Me.ID != (record.ID{}), Addrs: nonNil(v.Addrs()), Words: v.Words,
		Broken: v.localize(v.Broken), Clock: v.localize(v.Clock), Waits: v.localize(v.Waits),
		ShutOut: v.localize(v.ShutOut),
		Peers:   v.peers(), Connecting: v.connecting(),
		Gone: []Debt{}, Balances: []Balance{}, Events: []Event{}, Locked: v.Locked,
		Tasks: []Task{}, MoreTasks: map[string]int{}, OtherVersion: v.versionWarning(), Damage: v.localize(v.Damage),
	}
	for _, e := range v.Events {
		out.Events = append(out.Events, Event{e.Time.UTC(), v.localize(e.What), e.Trouble})
	}
	out.FilesTravel = v.FilesTravel
	if v.Folder.Path != "" {
		out.Folder = new(v.SharedFolder())
	}
	if !out.Joined {
		out.CardWords = v.Card()
		out.Joining = v.joining()
	}
	if v.State != nil && v.Known {
		v.fillStatus(&out, q)
	}
	out.Bugs = appendEach(out.Bugs, v.Bugs, v.localize)
	return out, nil
}

func (v *View) fillStatus(out *Status, q StatusQ) {
	s := v.State
	out.Coop, out.Succeeds = Who{s.People.Coop, s.People.Name}, idOf(s.People.Succeeds.Coop)
	out.Rules = s.People.Rules
	out.Records, out.Minuted, out.Provisional = s.Records, s.Order, s.Provisional()
	if d, ok := s.People.Devices.Get(v.Device); ok {
		out.DeviceName = d.Name
	}
	if v.Me.ID != (record.ID{}) {
		me := v.who(v.Me.ID)
		out.Me, out.Standing, out.Offices = &me, v.Me.Status.String(), nonNil(v.Me.Offices)
		out.Suspended = s.People.Suspensions.Has(v.Me.ID)
		v.Section(func() { out.Balances = v.balances(v.Me.ID) })
	} else if m, ok := v.FormerMember(); ok {
		out.Former = &FinalAccount{Who: v.who(m.ID), Standing: m.Status.String(), Balances: v.balances(m.ID)}
	}
	// Every page shows the status, so a bug in one part of it must not fail the rest.
	v.Section(func() { v.fillSync(out) })
	v.Section(func() { v.fillLimits(out) })
	v.Section(func() { v.fillTasks(out) })
	v.Section(func() { out.Checklist = v.checklist() })
	v.Section(func() { out.Setup = v.setup(out.Tasks) })
	v.Section(func() {
		out.Gone, out.More.Gone = convertFirst(v.debtsOfFormerMembers(), func(d Debt) Debt { return d })
	})
	v.Section(func() {
		troubles, of := v.Troubles()
		out.Trouble, out.Costly, out.Attention = of, countCostly(troubles), of-countHarmless(troubles)
	})
	v.Section(func() { _, out.News = v.Desk.News() })
	if q.Full {
		digest := s.Digest()
		out.Full = &Full{nonNil(s.Heads), hex.EncodeToString(digest[:]), v.tellers(), v.problems()}
	}
}

// fillSync adds what is known about the tellers and about other computers.
func (v *View) fillSync(out *Status) {
	if s := v.State; len(s.Pending) > 0 {
		out.Waiting = v.pendingReason(s.Pending[0])
	}
	out.ByFile, out.Arrived, out.Handover = v.ByFile, v.arrived(), v.localize(v.HandoverBlocked())
	out.Solitary = v.Solitary() && !slices.ContainsFunc(v.Own().Me.Devices, func(key record.Key) bool {
		return key != v.Device && v.State.People.Stands(key)
	})
	out.Advice, out.Stuck, out.OutOfReach = v.localize(v.Advice()), v.localize(v.Stuck()), v.localize(v.OutOfReach())
	out.Reseatings, out.Heard = v.tellerReplacements(), v.localize(v.HeardOf())
	out.Trip = v.nextTrip()
	out.HostAway = v.localize(facts.HostAway(v.Desk))
	kept := v.Desk.Kept()
	out.Kept, out.Backup = len(kept), v.localize(v.BackupDue(kept))
	out.Undelivered = len(v.Desk.Undelivered())
	if apart := v.Apart(); !apart.IsZero() {
		out.Alone = timeOf(apart.UnixMilli())
	}
}

func (v *View) fillLimits(out *Status) {
	out.Limits = appendEach(out.Limits, v.Limits(), v.localize)
	for _, d := range v.Delays[:min(len(v.Delays), maxPerKind)] {
		out.Delayed = append(out.Delayed, Delayed{v.who(d.Person), v.localize(d.Why())})
	}
}

// maxPerKind is how many items of one kind a status lists. An expelled person can present any number of requests, and
// members can open very many proposals.
const maxPerKind = 10

// convertFirst converts the first maxPerKind items and returns how many are left.
func convertFirst[T, A any](all []T, show func(T) A) (shown []A, more int) {
	shown = convertAll(all[:min(len(all), maxPerKind)], show)
	return shown, len(all) - len(shown)
}

// debtsOfFormerMembers returns the people who left or were expelled with a negative balance.
func (v *View) debtsOfFormerMembers() (all []Debt) {
	for _, m := range v.State.People.Members.All() {
		if !m.Gone() {
			continue
		}
		if debts := v.debtsOf(m.ID); debts != nil {
			all = append(all, Debt{v.who(m.ID), debts})
		}
	}
	return all
}

// problems lists the rejected records, merging those with the same author and kind.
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
		out = append(out, Problem{Record: p.Record, Kind: p.Kind, Author: v.who(d.Member),
			Reason: v.describeRejection(p.Reason)})
	}
	return out
}
