package nodetest

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
)

// Willow sets up a co-op with the units hour and euro, founded by Ana. The
// others join as full members if members is set, and otherwise as guests. All
// houses are connected and in sync.
func Willow(t testing.TB, members bool, others ...string) (street *Street, ana *House, rest []*House) {
	t.Helper()
	street = NewStreet()
	ana = Found(t, street, "Ana", "hour", "euro")
	return street, ana, ana.gather(street, members, others)
}

// gather invites others to the founder's co-op, and returns their houses once all are in sync.
func (h *House) gather(street *Street, members bool, others []string) []*House {
	h.t.Helper()
	all := []*House{h}
	for _, who := range others {
		joiner := Join(h.t, street, h.Code(0), who)
		all = append(all, joiner)
		street.Meet(all...)
		joiner.Await("joined", Joined)
		for _, o := range all[1:] {
			street.Part(o)
		}
	}
	street.Meet(all...)
	if members && len(others) > 0 {
		admit := decide.OpenProposal{Title: "Members", Effects: []string{"members:" + strings.Join(others, ",")}}
		id := h.Does(AsEarlierRelease(admit))
		h.Does(decide.Vote{Proposal: id.String(), Option: "yes"})
	}
	AwaitSame(all...)
	return all[1:]
}

// Joined reports whether a node has joined its co-op.
func Joined(v *view.View) bool { return v.Joined && v.Me.ID != record.ID{} }

// Decide passes a proposal with effects: the first voter opens it, and all vote
// yes.
func Decide(effects []string, voters ...*House) {
	voters[0].t.Helper()
	id := voters[0].Does(decide.OpenProposal{Title: "Let us", Effects: effects})
	for _, h := range voters {
		h.Votes(id, proposal.Yes)
	}
	AwaitSame(voters...)
}

// Votes waits for the proposal to arrive and votes on it.
func (h *House) Votes(id record.ID, option proposal.Option) {
	h.t.Helper()
	h.Await("the proposal", func(v *view.View) bool { return v.State.Proposals.Proposals.Has(id) })
	h.Does(decide.Vote{Proposal: id.String(), Option: string(option)})
}

// Does executes a command, fails the test if it is rejected, and returns the ID
// of its last record.
func (h *House) Does(cmd command.Command) record.ID {
	h.t.Helper()
	ids, err := h.Do(context.Background(), cmd)
	if err != nil || len(ids) == 0 {
		h.t.Fatalf("%s's %#v: %d records, %v", h.Name, cmd, len(ids), err)
	}
	return ids[len(ids)-1]
}

// Refuses fails the test unless the command is rejected; see [Refuse].
func (h *House) Refuses(cmd command.Command, code string, says ...string) {
	h.t.Helper()
	_, err := h.Do(context.Background(), cmd)
	Refuse(h.t, err, code, says...)
}

// Refuse fails the test unless err has the reason code, and its text contains
// all of says.
func Refuse(t testing.TB, err error, code string, says ...string) {
	t.Helper()
	if err == nil || reason.Of(err).Code != code {
		t.Errorf("got the error %v, want %s", err, code)
		return
	}
	for _, word := range says {
		if !strings.Contains(err.Error(), word) {
			t.Errorf("got the error %v, want it to say %q", err, word)
		}
	}
}

// Code returns an invitation for one person. If lasts is zero, the bylaws set
// its lifetime.
func (h *House) Code(lasts time.Duration) string {
	h.t.Helper()
	if h.See().MustUpgrade() {
		return InviteAsEarlierRelease(h.t, h.Node, h.Name)
	}
	return h.code(h.Invite(context.Background(), 1, lasts, false))
}

// DeviceCode returns an invitation for another device of the house's user.
func (h *House) DeviceCode(lasts time.Duration) string {
	h.t.Helper()
	return h.code(h.InviteOne(context.Background(), lasts, ""))
}

// RecoveryCode returns an invitation for a member who has lost all devices.
func (h *House) RecoveryCode(who string) string {
	h.t.Helper()
	return h.code(h.InviteOne(context.Background(), 0, who))
}

func (h *House) code(i node.Invited, err error) string {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
	return i.Code
}

// Phrase returns the user's recovery phrase, or "" if it is not stored here.
func (h *House) Phrase() string { return h.DataDir.Secrets().Words }

// Ask runs a query in the event loop of h's node and returns its result.
func Ask[T any](h *House, what func(*view.View) T) (answer T) {
	h.t.Helper()
	if err := h.Read(context.Background(), func(v *view.View) { answer = what(v) }); err != nil {
		h.t.Fatal(err)
	}
	return answer
}

// Says reports whether r is non-nil and its log text contains word.
func Says(r *reason.Reason, word string) bool { return r != nil && strings.Contains(r.Error(), word) }

// Within returns the reason with the given code, which may be r or nested in it,
// or nil.
func Within(r *reason.Reason, code string) *reason.Reason {
	if r == nil || r.Code == code {
		return r
	}
	return within(r.Args, code)
}

func within(args []reason.Arg, code string) *reason.Reason {
	for _, a := range args {
		if inner := a.Reason(); !inner.Zero() {
			if found := Within(&inner, code); found != nil {
				return found
			}
		}
		if found := within(a.List(), code); found != nil {
			return found
		}
	}
	return nil
}

// Whose returns the names of the members that a reason's argument refers to by
// device or ID, in order and separated by spaces. A member with two listed
// devices appears twice.
func (h *House) Whose(a reason.Arg) string {
	var names []string
	s := h.See().State
	for _, one := range append(slices.Clone(a.List()), a) {
		id := one.ID()
		if one.Kind == reason.KindKey {
			device, _ := s.People.Devices.Get(one.Key())
			id = device.Member
		}
		if one.Kind != reason.KindList {
			names = append(names, view.NameOf(s, id))
		}
	}
	return strings.Join(names, " ")
}

// Whom returns the ID of the member called name, as a form would submit it.
func (h *House) Whom(name string) string {
	h.t.Helper()
	m, err := view.FindMember(h.See().State, name)
	if err != nil {
		h.t.Fatal(err)
	}
	return m.ID.String()
}
