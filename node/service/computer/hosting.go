package computer

import (
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/view"
)

// TaskCheckApp warns that the co-op's phone app is not the one that came with this program.
const TaskCheckApp view.TaskKind = "check-app"

// TaskExpelHost asks a member to propose expelling an archive that is no longer the always-on node.
const TaskExpelHost view.TaskKind = "expel-host"

// TaskFixHost tells an admin that something fails on the always-on node.
const TaskFixHost view.TaskKind = "fix-host"

// safeTellers is the smallest number of tellers that tolerates a dishonest one.
const safeTellers = 4

// HostingSubject is the [view.Subject] of the always-on node.
var HostingSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskCheckApp, Find: checkAppTasks, BeforeUpgrade: true},
		{Kind: TaskExpelHost, Find: expelHostTasks},
		{Kind: TaskFixHost, Find: fixHostTasks, BeforeUpgrade: true},
	},
}

// HostFaults returns what fails on the always-on node. Only that node and the admins' devices know.
func HostFaults(v *view.View) []*reason.Reason {
	name := v.State.People.Bylaws.Text(member.HostName)
	if name == "" || (!v.Me.Holds(member.Sponsor) && v.Me.Status != member.StatusArchive) {
		return nil
	}
	return v.HostHealth.Faults(name, v.Now)
}

// fixHostTasks lets each fault be dismissed for the rest of the week.
func fixHostTasks(v *view.View) (list view.TaskList) {
	year, week := v.Now.ISOWeek()
	for _, fault := range HostFaults(v) {
		list.Add(view.Task{What: fault, Dismiss: view.DismissKey(TaskFixHost, fmt.Sprint(fault.Code, year, week))})
	}
	return list
}

func expelHostTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Full() || !v.State.People.Amended.Has(member.HostName) {
		return list
	}
	current, _ := AlwaysOn(v)
	for id, m := range v.State.People.Members.All() {
		if m.Status == member.StatusArchive && id != current.ID && !people.StatusUnderVote(v, id) &&
			joinedAsHost(v, id) {
			list.Add(view.Task{
				What: reason.New("host/former", id), People: []record.ID{id},
				Dismiss: view.DismissKey(TaskExpelHost, id),
			})
		}
	}
	return list
}

// joinedAsHost reports whether a decision made someone an archive in order to be the always-on node.
func joinedAsHost(v *view.View, who record.ID) bool {
	for _, p := range v.State.Proposals.Proposals.All() {
		if _, named := ClauseSetBy(p.Effects, member.HostName); named && makesArchive(p.Effects, who) &&
			p.Status == proposal.StatusPassed {
			return true
		}
	}
	return false
}

// checkAppTasks lets the warning be dismissed for a month, because different releases cause it too.
func checkAppTasks(v *view.View) (list view.TaskList) {
	if v.AppDiffers != nil {
		list.Add(view.Task{What: v.AppDiffers, Dismiss: view.DismissKey(TaskCheckApp, v.Now.Format("2006-01"))})
	}
	return list
}

// AlwaysOn returns the archive that is the always-on node. That is the one made by the decision that set the node's
// name, or else the only archive, or else the one that has the node's name as its own.
func AlwaysOn(v *view.View) (node member.Member, ok bool) {
	people := v.State.People
	name := people.Bylaws.Text(member.HostName)
	if name == "" {
		return node, false
	}
	decision, _ := people.Amended.Get(member.HostName)
	p, _ := v.State.Proposals.Proposals.Get(decision)
	var archives []member.Member
	for _, m := range people.Members.All() {
		if m.Status != member.StatusArchive {
			continue
		}
		archives = append(archives, m)
		if makesArchive(p.Effects, m.ID) {
			return m, true
		}
	}
	for _, m := range archives {
		if len(archives) == 1 || m.Name == name {
			return m, true
		}
	}
	return node, false
}

func makesArchive(effects []proposal.Effect, who record.ID) bool {
	return slices.ContainsFunc(effects, func(e proposal.Effect) bool {
		return e.Kind == proposal.EffectArchive && e.Member == who
	})
}

// ClauseSetBy returns the text that effects give to a clause, and whether they set it.
func ClauseSetBy(effects []proposal.Effect, clause string) (text string, ok bool) {
	for _, e := range effects {
		if e.Kind == proposal.EffectBylaw && e.Name == clause {
			text, ok = e.Text, true
		}
	}
	return text, ok
}

// HostPowers says what effects would let an always-on node do. It follows from the effects alone, so the author of a
// proposal cannot leave it out.
func HostPowers(v *view.View, effects []proposal.Effect) (powers []*reason.Reason) {
	people := v.State.People
	name, named := ClauseSetBy(effects, member.HostName)
	if name != "" {
		powers = append(powers, reason.New("host/can-read", name))
	} else if !named {
		name = people.Bylaws.Text(member.HostName)
	}
	for _, e := range effects {
		for _, key := range e.Keys {
			m, _ := people.Author(key)
			if e.Kind == proposal.EffectTellers && (m.Status == member.StatusArchive || makesArchive(effects, m.ID)) {
				powers = append(powers, seatPowers(m.ID, len(e.Keys))...)
			}
		}
	}
	app, moved := ClauseSetBy(effects, member.AppAddress)
	if named && !moved {
		app = people.Bylaws.Text(member.AppAddress)
	}
	if app == AppAddressAt(name) {
		powers = append(powers, reason.New("host/can-take-keys", name))
	}
	return powers
}

func seatPowers(archive record.ID, tellers int) []*reason.Reason {
	powers := []*reason.Reason{reason.New("host/can-confirm", archive)}
	if tellers < safeTellers {
		powers = append(powers, reason.New("host/can-undo"))
	}
	switch tellers {
	case 1:
		powers = append(powers, reason.New("host/can-decide"))
	case 2:
		powers = append(powers, reason.New("host/can-stall"))
	}
	return powers
}

// AppAddressAt returns the address of the phone app if the always-on node with a name serves it.
func AppAddressAt(name string) string { return "https://" + name + "/" }

// HostAway returns a warning if the co-op has an always-on node and this device is not connected to it.
func HostAway(v *view.View) *reason.Reason {
	m, ok := AlwaysOn(v)
	isConnected := func(device record.Key) bool { return peers.Connected(v, device) }
	if !ok || m.ID == v.Me.ID || slices.ContainsFunc(m.Devices, isConnected) {
		return nil
	}
	return reason.New("host/unreachable", v.State.People.Bylaws.Text(member.HostName))
}
