package api

import (
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/service/tellers"
	"coop/node/view"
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
		Waits      *Localized `json:"waits,omitempty"`    // what this computer's join request waits for
		ShutOut    *Localized `json:"shut_out,omitempty"` // which peer rejected this node, and why
		// this computer's verification code, until it is admitted
		VerificationCode string     `json:"card_words,omitempty"`
		Broken           *Localized `json:"broken,omitempty"` // why nothing can be written now
		Damage           *Localized `json:"damage,omitempty"` // set while this computer's database is damaged
		Clock            *Localized `json:"clock,omitempty"`  // a warning about this computer's clock
		Records          int        `json:"records"`          // number of stored records
		Committed        int        `json:"minuted"`          // number of committed records
		Provisional      int        `json:"provisional"`      // number of operations that are not committed
		// what the first uncommitted operation waits for
		Waiting *Localized `json:"waiting,omitempty"`
		Advice  *Localized `json:"advice,omitempty"` // what should be done about the tellers
		Backup  *Localized `json:"backup,omitempty"` // why a backup should be made
		// what to do if the unreachable tellers are lost
		Stuck         *Localized     `json:"stuck,omitempty"`
		OutOfReach    *Localized     `json:"out_of_reach,omitempty"` // the unreachable tellers, if too few are left
		ByFile        bool           `json:"by_file,omitempty"`      // whether the last sync was by file
		HostAway      *Localized     `json:"host_away,omitempty"`    // set while the always-on node is not connected
		ForcedChanges []ForcedChange `json:"reseatings,omitempty"`   // forced changes of the tellers
		Peers         []Peer         `json:"peers"`
		Connecting    []Connecting   `json:"connecting,omitempty"`
		Heard         *Localized     `json:"heard,omitempty"` // how many other people were heard from lately
		Alone         *time.Time     `json:"alone,omitempty"` // since when no peer has been connected
		// own records that no other person is known to hold, up to 99
		Undelivered int `json:"undelivered,omitempty"`
		// own records that no other computer is known to hold, up to 99
		Kept          int          `json:"kept,omitempty"`
		Trouble       int          `json:"trouble"`  // number of problem reports
		Costly        int          `json:"costly"`   // number of those in which someone lost something
		Notifications int          `json:"news"`     // number of unread notifications
		Gone          []Debt       `json:"gone"`     // former members with debts
		More          More         `json:"more"`     // how many of them are left out
		Balances      []Balance    `json:"balances"` // the user's balance in each unit
		Addrs         []string     `json:"addrs"`    // this node's addresses
		Words         bool         `json:"words"`    // whether the recovery phrase is on this computer
		Events        []Event      `json:"events"`
		Limits        []*Localized `json:"limits,omitempty"`  // the limits that the user has reached
		Delayed       []Delayed    `json:"delayed,omitempty"` // up to ten people whose records are rate-limited
		Locked        bool         `json:"locked,omitempty"`  // whether the passphrase is needed before signing
		Full          *Full        `json:"full,omitempty"`    // diagnostics, if they were requested

		Tasks     []Task         `json:"tasks"`      // what the user is asked to do, grouped by kind
		MoreTasks map[string]int `json:"more_tasks"` // by kind, the number of tasks that are left out

		Checklist    *Checklist    `json:"checklist,omitempty"`     // the first steps, until they are done or dismissed
		Former       *FinalAccount `json:"former,omitempty"`        // set if the user has left or was expelled
		Attention    int           `json:"attention"`               // number of problems that are not harmless
		OtherVersion *Localized    `json:"other_version,omitempty"` // set if a peer is incompatible
		Bugs         []*Localized  `json:"bugs,omitempty"`          // warnings about bugs that Coop has survived
		Setup        Setup         `json:"setup,omitzero"`

		Solitary bool       `json:"solitary,omitempty"` // whether the co-op has no other device to sync with
		Arrived  Arrived    `json:"arrived,omitzero"`   // set for a short time after a gap
		Handover *Localized `json:"handover,omitempty"` // why a recovered teller cannot move their seat here

		Joining *Localized `json:"joining,omitempty"` // until a member is reached, whether the invitation can find one

		Folder *FolderResponse `json:"folder,omitempty"` // the shared folder, if a running node uses one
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
		Who Who        `json:"who"`
		Why *Localized `json:"why"`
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
		Time    time.Time  `json:"time"`
		What    *Localized `json:"what"`
		Trouble bool       `json:"trouble,omitempty"` // whether a peer misbehaved or exceeded its quota
	}

	// Problem is a record that was rejected and has no effect.
	Problem struct {
		Record record.ID  `json:"record"`
		Kind   string     `json:"kind"`
		Author Who        `json:"author"`
		Reason *Localized `json:"reason"`
		More   int        `json:"more,omitempty"` // number of further ones with the same author and kind
	}

	// Debt is the negative balance of a former member.
	Debt struct {
		Who  Who      `json:"who"`
		Owes []Amount `json:"owes"`
	}
)

type (
	// StatusRequest requests the status.
	StatusRequest struct {
		Full bool `json:"full,omitempty"` // include diagnostics, which reads the whole state
	}
)

// TellerWarning returns the advice about the tellers, unless it only asks for more of them. People get that as a task,
// once it would help.
func (s Status) TellerWarning() *Localized {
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
	steps := slices.DeleteFunc(slices.Clone(s.Checklist.Steps), func(s Step) bool {
		return s.Name == service.StepTellers
	})
	if !slices.ContainsFunc(steps, func(s Step) bool { return !s.Done && s.Name != service.StepBoard }) {
		return nil
	}
	return &Checklist{Steps: steps, Dismiss: s.Checklist.Dismiss}
}

// TasksOf returns the tasks of one kind.
func (s Status) TasksOf(kind view.TaskKind) []Task {
	return slices.DeleteFunc(slices.Clone(s.Tasks), func(t Task) bool { return t.Kind != string(kind) })
}

// JoinRequests returns the join and recovery requests that the user is asked to answer.
func (s Status) JoinRequests() []Newcomer {
	return convertAll(s.TasksOf(people.TaskAdmit), func(t Task) Newcomer { return *t.Newcomer })
}

// getStatus works in every state of the node, including before it is admitted.
func getStatus(pr *Presenter, q StatusRequest) (Status, error) {
	out := Status{
		Device: pr.Device, Joined: pr.Joined && pr.Me.ID != (record.ID{}), Addrs: nonNil(pr.Addrs()), Words: pr.Words,
		Broken: pr.localize(pr.Broken), Clock: pr.localize(pr.Clock), Waits: pr.localize(pr.Waits),
		ShutOut: pr.localize(pr.ShutOut),
		Peers:   pr.peers(), Connecting: pr.connecting(),
		Gone: []Debt{}, Balances: []Balance{}, Events: []Event{}, Locked: pr.Locked,
		Tasks: []Task{}, MoreTasks: map[string]int{}, OtherVersion: pr.versionWarning(), Damage: pr.localize(pr.Damage),
	}
	for _, e := range pr.Events {
		out.Events = append(out.Events, Event{e.Time.UTC(), pr.localize(e.What), e.Trouble})
	}
	out.FilesTravel = pr.FilesTravel
	if pr.Folder.Path != "" {
		out.Folder = new(pr.SharedFolder())
	}
	if !out.Joined {
		out.VerificationCode = pr.VerificationCode()
		out.Joining = pr.joining()
	}
	if pr.State != nil && pr.Known {
		pr.fillStatus(&out, q)
	}
	out.Bugs = appendEach(out.Bugs, pr.Bugs, pr.localize)
	return out, nil
}

func (pr *Presenter) fillStatus(out *Status, q StatusRequest) {
	s := pr.State
	out.Coop, out.Succeeds = Who{s.People.Coop, s.People.Name}, idOf(s.People.Succeeds.Coop)
	out.Rules = s.People.Rules
	out.Records, out.Committed, out.Provisional = s.Records, s.Order, s.Provisional()
	if d, ok := s.People.Devices.Get(pr.Device); ok {
		out.DeviceName = d.Name
	}
	if pr.Me.ID != (record.ID{}) {
		me := pr.who(pr.Me.ID)
		out.Me, out.Standing, out.Offices = &me, pr.Me.Status.String(), nonNil(pr.Me.Offices)
		out.Suspended = s.People.Suspensions.Has(pr.Me.ID)
		pr.Section(func() { out.Balances = pr.balances(pr.Me.ID) })
	} else if m, ok := pr.FormerMember(); ok {
		out.Former = &FinalAccount{Who: pr.who(m.ID), Standing: m.Status.String(), Balances: pr.balances(m.ID)}
	}
	// Every page shows the status, so a bug in one part of it must not fail the rest.
	pr.Section(func() { pr.fillSync(out) })
	pr.Section(func() { pr.fillLimits(out) })
	pr.Section(func() { pr.fillTasks(out) })
	pr.Section(func() { out.Checklist = pr.checklist() })
	pr.Section(func() { out.Setup = pr.setup(out.Tasks) })
	pr.Section(func() {
		out.Gone, out.More.Gone = convertFirst(pr.debtsOfFormerMembers(), func(d Debt) Debt { return d })
	})
	pr.Section(func() {
		troubles, of := computer.Troubles(pr.View)
		out.Trouble, out.Costly, out.Attention = of, countCostly(troubles), of-countHarmless(troubles)
	})
	pr.Section(func() { _, out.Notifications = service.Notifications(pr.View) })
	if q.Full {
		digest := s.Digest()
		out.Full = &Full{nonNil(s.Heads), hex.EncodeToString(digest[:]), pr.tellers(), pr.problems()}
	}
}

// fillSync adds what is known about the tellers and about other computers.
func (pr *Presenter) fillSync(out *Status) {
	if s := pr.State; len(s.Pending) > 0 {
		out.Waiting = pr.pendingReason(s.Pending[0])
	}
	out.ByFile, out.Arrived, out.Handover = pr.ByFile, pr.arrived(), pr.localize(tellers.HandoverBlocked(pr.View))
	out.Solitary = peers.Solitary(pr.View) && !slices.ContainsFunc(pr.Own().Me.Devices, func(key record.Key) bool {
		return key != pr.Device && pr.State.People.Stands(key)
	})
	out.Advice, out.Stuck, out.OutOfReach = pr.localize(tellers.Advice(pr.View)), pr.localize(tellers.Stuck(pr.View)),
		pr.localize(peers.OutOfReach(pr.View))
	out.ForcedChanges, out.Heard = pr.tellerReplacements(), pr.localize(peers.HeardOf(pr.View))
	out.Trip = pr.nextTrip()
	out.HostAway = pr.localize(computer.HostAway(pr.View))
	kept := peers.Kept(pr.View)
	out.Kept, out.Backup = len(kept), pr.localize(computer.BackupDue(pr.View, kept))
	out.Undelivered = len(peers.Undelivered(pr.View))
	if apart := peers.Apart(pr.View); !apart.IsZero() {
		out.Alone = timeOf(apart.UnixMilli())
	}
}

func (pr *Presenter) fillLimits(out *Status) {
	out.Limits = appendEach(out.Limits, pr.Limits(), pr.localize)
	for _, d := range pr.Delays[:min(len(pr.Delays), maxPerKind)] {
		out.Delayed = append(out.Delayed, Delayed{pr.who(d.Person), pr.localize(d.Why())})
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
func (pr *Presenter) debtsOfFormerMembers() (all []Debt) {
	for _, m := range pr.State.People.Members.All() {
		if !m.Gone() {
			continue
		}
		if debts := pr.debtsOf(m.ID); debts != nil {
			all = append(all, Debt{pr.who(m.ID), debts})
		}
	}
	return all
}

// problems lists the rejected records, merging those with the same author and kind.
func (pr *Presenter) problems() []Problem {
	type line struct {
		author record.ID
		kind   string
	}
	out, lines := []Problem{}, map[line]int{}
	for _, p := range pr.State.Problems().All() {
		d, _ := pr.State.People.Devices.Get(p.Device)
		l := line{d.Member, p.Kind}
		if at, ok := lines[l]; ok {
			out[at].More++
			continue
		}
		lines[l] = len(out)
		out = append(out, Problem{Record: p.Record, Kind: p.Kind, Author: pr.who(d.Member),
			Reason: pr.describeRejection(p.Reason)})
	}
	return out
}
