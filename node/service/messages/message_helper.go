package messages

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/view"
)

// followUpTime is how long after a reply for a member without a device the next message still continues it.
const followUpTime = time.Hour

// repliesFor returns the member without a device for whom the user would now write to a person, or zero. That is the
// member for whom they are acting, or else the one to whom all of that person's unanswered messages went. If those
// differ, the message is the user's own, so that nothing personal reaches other helpers.
func repliesFor(v *view.View, to record.ID) (account record.ID) {
	people, me := v.State.People, v.Own().Me.ID
	for _, m := range Messages(v, to) {
		if m.onSlip {
			continue
		}
		if m.From != to {
			if account == (record.ID{}) && v.Now.Sub(m.Time) < followUpTime {
				account = m.sentFor
			}
			break
		}
		if account != (record.ID{}) && account != m.To {
			account = me
			break
		}
		account = m.To
	}
	if v.Me.ID != me {
		account = v.Me.ID
	}
	if account == to || !people.WithoutDevice(account) || !people.ActsFor(me, account) {
		return record.ID{}
	}
	return account
}

// sentFor returns the member without a device for whom a helper wrote m, or zero. Anyone can name such a member, so its
// author must help them now, or have been a reader of a message that its recipient sent them.
func sentFor(v *view.View, m *Message, t sealed.Text, helped map[[3]record.ID]bool) record.ID {
	for _, role := range t.Header.Roles {
		if role.Name == sealed.Paper && role.Of != m.To && !m.onSlip &&
			(v.State.People.ActsFor(m.From, role.Of) || helped[[3]record.ID{m.To, role.Of, m.From}]) {
			return role.Of
		}
	}
	return record.ID{}
}

// pastHelpers returns the sender, the recipient and each reader of the messages to members without a device.
func pastHelpers(v *view.View, refs []history.Ref) map[[3]record.ID]bool {
	helped := map[[3]record.ID]bool{}
	for _, ref := range refs {
		t, _ := v.State.Sealed.Get(v.Coop.History().ID(ref))
		if slices.Contains(t.Header.Roles, sealed.Role{Name: sealed.Paper, Of: t.Header.To}) {
			from, _ := v.State.People.Persons.Get(t.Owner)
			for _, reader := range v.NamedReaders(t) {
				helped[[3]record.ID{from, t.Header.To, reader}] = true
			}
		}
	}
	return helped
}
