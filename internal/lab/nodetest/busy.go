package nodetest

import (
	"reflect"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// FirstKinds returns the record kinds of rules version 1, which [House.Anything] writes.
func FirstKinds() []string {
	added := activity.Kinds()
	return slices.DeleteFunc(coop.Kinds(), func(kind string) bool { return slices.Contains(added, kind) })
}

// Busy is like [House.Anything] for the kinds of rules version 2. Five members try to do n things. Most of them take
// effect, with one of texts wherever the rules accept it, and the others have an extreme value in one field.
func (h *House) Busy(seed uint64, n int, texts ...string) []record.ID {
	h.t.Helper()
	return h.generate(seed, texts, func(a *generator) {
		a.village(h.DataDir.Device())
		a.voteInSecret()
		for i := range n {
			by := pick(a, a.writers...)
			actor := a.actor(by)
			switch {
			case i%15 == 0:
				a.decideTogether(actor.Effect())
			case a.chance(5):
				a.writeExtreme(actor)
			default:
				a.writeRarest(actor)
			}
		}
		a.disputeLink()
		a.forgetLeaver()
	})
}

// village admits four more members, gives everyone a listing, and decides [activity.Setup].
func (a *generator) village(founder *record.Private) {
	a.orderly, a.writers = true, []*record.Private{founder}
	a.members = []record.ID{a.coop.People().OwnerOf(founder.Public())}
	for range 4 {
		a.admit(founder)
	}
	a.ids = append(a.ids, a.members...)
	guests := record.SortIDs(slices.Clone(a.members[1:]))
	a.decideTogether(proposal.Effect{Kind: proposal.EffectMembers, Members: guests})
	a.decideTogether(activity.Setup(a.coop.People(), time.UnixMilli(a.records[0].Time))...)
	for _, by := range a.writers {
		ops := []document.Op{document.Put("kind", "offer"), document.Put("title", "Apples")}
		a.append(by, document.KindCreate, document.Create{Schema: listing.SchemaName, Ops: ops}.Encode())
	}
}

// decideTogether has the founder propose effects, and every member vote for them. It ignores malformed ones.
func (a *generator) decideTogether(effects ...proposal.Effect) {
	kind, body, err := proposal.OpenRecord(a.coop.People(), a.members[0],
		proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: 1})
	if err != nil {
		return
	}
	a.append(a.writers[0], kind, body)
	vote := record.Marshal(proposal.CastBody{Proposal: a.last(kind), Option: proposal.Yes})
	for _, by := range a.writers {
		if a.coop.Try(by.Public(), proposal.KindCast, vote) == nil {
			a.append(by, proposal.KindCast, vote)
		}
	}
	a.append(a.writers[0], coop.KindAck, nil) // the only teller commits the backlog
}

func (a *generator) actor(by *record.Private) *activity.Actor {
	s := a.coop.State()
	me, _ := s.People.Author(by.Public())
	return &activity.Actor{State: s, Rand: a.Rand, Me: me, Key: by, Now: a.records[0].Time}
}

// writeRarest writes a record that takes effect, of the kind that has been written least among the possible ones.
func (a *generator) writeRarest(actor *activity.Actor) {
	kinds := activity.Kinds()
	a.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
	slices.SortStableFunc(kinds, func(x, y string) int { return a.accepted[x] - a.accepted[y] })
	for _, kind := range kinds {
		plain := actor.Fields(kind)
		if plain == nil {
			continue
		}
		for _, fields := range []any{a.reworded(plain), a.reworded(plain), a.reworded(plain), plain} {
			if body := activity.Encode(fields); a.coop.Try(actor.Key.Public(), kind, body) == nil {
				a.append(actor.Key, kind, body)
				a.accepted[kind]++
				return
			}
		}
	}
}

// writeExtreme writes a plausible record in which one number or text is replaced by a random one.
func (a *generator) writeExtreme(actor *activity.Actor) {
	kind := pick(a, activity.Kinds()...)
	fields := actor.Fields(kind)
	if fields == nil {
		a.append(actor.Key, kind, nil)
		return
	}
	changed, values := copyOf(fields)
	if len(values) > 0 {
		a.fill(pick(a, values...))
	}
	a.append(actor.Key, kind, activity.Encode(changed.Interface()))
}

// reworded returns a copy of a body in which some texts are replaced.
func (a *generator) reworded(fields any) any {
	changed, values := copyOf(fields)
	for _, v := range values {
		if v.Kind() == reflect.String && a.chance(2) {
			v.SetString(a.text())
		}
	}
	return changed.Interface()
}

// copyOf returns a deep copy of a body, and the texts and numbers in the copy.
func copyOf(fields any) (body reflect.Value, values []reflect.Value) {
	body = activity.Copy(fields, func(v reflect.Value) {
		if k := v.Kind(); k == reflect.String || k == reflect.Int64 || k == reflect.Uint32 {
			values = append(values, v)
		}
	})
	return body, values
}

// admit adds a guest with one device.
func (a *generator) admit(founder *record.Private) {
	invite := a.key()
	root := a.key()
	device := a.key()
	a.append(founder, member.KindInvite, member.NewInvite(invite.Public(), member.MaxUses, 0, false))
	request, err := member.NewJoinRequest(member.JoinRequestTerms{
		Coop: a.coop.History().Coop(), Invite: invite.Public(), Root: root.Public(), Device: device.Public(),
		Name: "=Bo+" + string(rune('`'+len(a.members))), DeviceName: "@1",
	}, invite, root, device)
	if err != nil {
		panic("nodetest: " + err.Error())
	}
	a.append(founder, member.KindAdmit, member.Admit(request, founder))
	a.members = append(a.members, request.Member())
	a.writers, a.roots, a.invites = append(a.writers, device), append(a.roots, root), append(a.invites, invite)
}
