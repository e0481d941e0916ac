package service

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/service/people"
	"coop/node/service/tellers"
	"coop/node/view"
)

// The steps of a [Checklist]. The values appear in the JSON API and do not change.
const (
	StepInvite  = "invite"  // done when a second person has joined
	StepMembers = "members" // done when the co-op has a second member
	StepTellers = "tellers" // done when it has three tellers
	StepPhrase  = "phrase"  // done when the user has the recovery phrase somewhere other than on this device
	StepPost    = "post"    // done when it has a listing or, if listings are its main job, the user has one
)

// Step is one item of a [Checklist].
type Step struct {
	Name    string // one of the Step constants
	Done    bool
	Blocked bool // whether something else has to happen first
}

// Checklist holds the first steps in a new co-op. It is zero when there is nothing to show.
type Checklist struct {
	Steps   []Step
	Dismiss record.ID // the key with which the user can hide it, see [WithDismissed]
}

// ChecklistOf returns the user's first steps until all are done or the user dismisses them. They follow the co-op's
// main job and the user's roles. Archives get none, and neither do the accounts that the user helps with.
func ChecklistOf(v *view.View) Checklist {
	key := view.DismissKey("checklist")
	if v.Me.ID == (record.ID{}) || v.Me.Status == member.StatusArchive || slices.Contains(v.Dismissed, key) {
		return Checklist{}
	}
	if v.ActsForOther() || v.MustUpgrade() {
		return Checklist{}
	}
	steps, last := jobSteps(v)
	if v.Me.Holds(member.Sponsor) {
		steps = append(steps, foundingSteps(v)...)
	}
	isLaterDevice := slices.Index(v.Me.Devices, v.Device) > 0       // which cannot know what was done on the first
	if !computer.HasTypedPhrase(v) && (v.Words || !isLaterDevice) { // a typed phrase needs no writing down
		steps = append(steps, Step{Name: StepPhrase, Done: !v.Words})
	}
	steps = append(steps, last...)
	if !slices.ContainsFunc(steps, func(s Step) bool { return !s.Done && s.Name != StepBoard }) {
		return Checklist{}
	}
	return Checklist{Steps: steps, Dismiss: key}
}

// foundingSteps returns the steps that turn one person's co-op into a group's. It counts only people who are
// or should become members with a device.
func foundingSteps(v *view.View) []Step {
	joined, members := 0, 0
	for _, m := range v.State.People.Members.All() {
		if m.WithoutDevice() || people.NeedsNoMembership(v, m) {
			continue
		}
		if !m.Gone() && m.Status != member.StatusArchive {
			joined++
		}
		if m.Full() {
			members++
		}
		if members >= tellers.Wanted { // more would change no step
			break
		}
	}
	enoughTellers := len(v.State.People.Tellers) >= tellers.Wanted
	steps := []Step{
		{Name: StepInvite, Done: joined > 1},
		{Name: StepMembers, Done: members > 1, Blocked: joined <= 1},
		{Name: StepTellers, Done: enoughTellers, Blocked: !enoughTellers && members < tellers.Wanted},
	}
	if !enoughTellers && len(v.State.People.Voters()) >= tellers.Wanted && tellers.TooFewComputers(v) {
		return steps[:len(steps)-1]
	}
	return steps
}
