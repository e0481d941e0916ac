package customer

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/service/sales"
	"coop/node/view"
)

// maxUpdates is how many emails can follow the first answer to a request.
const maxUpdates = 5

// An Update asks the host to tell a customer that their sale or job has changed. The host words it from its own
// records.
type Update struct {
	ID       record.ID `json:"id"`    // of the request
	Stage    string    `json:"stage"` // see [sales.Outlook.Stage]
	To       string    `json:"to"`
	Language string    `json:"language"`
	Receipt  string    `json:"receipt"`         // its key
	First    bool      `json:"first,omitempty"` // whether it replaces the confirmation

	ByHand bool   `json:"by_hand,omitempty"` // whether a planner has told the customer, so that no email is sent
	Was    string `json:"-"`                 // the stage of a job that its customer knows; the host sets it
}

// The results of an [Update]. It is empty if the host has sent no email for another reason.
const (
	updateEmailed = "emailed"
	updateLater   = "later" // the host does not have that stage yet
	updateHeld    = "held"  // the customer was told that the booking is declined
)

// nextUpdate returns a change of a committed sale of which its customer has not been told, or nil.
func (b *Book) nextUpdate(s *coop.State) *Update {
	outlook := sales.NewOutlook(s.Committed)
	for _, r := range b.All() {
		if r.Reply.State != view.ReplyEmailed || r.Reply.Stage == "" || r.Booking != nil {
			continue
		}
		if stage := outlook.Stage(r.ID); stage != "" && stage != r.Reply.Stage {
			return &Update{ID: r.ID, Stage: stage, To: r.Customer.Contact, Language: r.Language, Receipt: r.Receipt}
		}
	}
	return nil
}

// rewording returns the update that replaces a confirmation whose total has changed before it was sent, or nil.
func (b *Book) rewording(s *coop.State, l *Letter) *Update {
	if l == nil || l.To != "" {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	r, stage := b.entries[l.ID], sales.NewOutlook(s.Committed).Stage(l.ID)
	if stage == "" || r.Reply.Declined || r.Customer.Contact == "" || r.Booking != nil {
		return nil
	}
	return &Update{
		ID: l.ID, Stage: stage, To: r.Customer.Contact, Language: r.Language, Receipt: r.Receipt, First: true,
	}
}

// noteUpdate leaves it to the seller to write if the host did not.
func (b *Book) noteUpdate(u Update, result string, now time.Time) error {
	e, ok := b.entries[u.ID]
	if !ok || result == updateLater {
		return nil
	}
	if e.Booking != nil {
		return b.noteJobUpdate(e, u, result, now)
	}
	e.Reply.Stage, e.Reply.State = u.Stage, view.ReplyEmailed
	if result != updateEmailed {
		e.Reply.State = view.ReplyManual
	}
	return b.put(e)
}

// sendUpdate emails a change, only to a customer whose first answer was emailed.
func (m *Mailbox) sendUpdate(from record.Key, u Update) (result string, err error) {
	m.sending.Lock()
	defer m.sending.Unlock()
	if e := m.find(u.ID); e.isBooking() {
		return m.sendJobUpdate(from, e, u)
	}
	l, current := m.word(u)
	if !current {
		return updateLater, nil
	}
	allowed := false
	err = m.update(u.ID, from, func(e *Envelope) {
		if e.Told == u.Stage {
			result = updateEmailed
		} else if allowed = e.Emailed && e.Updates < maxUpdates; allowed {
			e.Updates++
		}
	})
	if err != nil || !allowed || !m.send(l) {
		return result, err
	}
	return updateEmailed, m.update(u.ID, from, func(e *Envelope) { e.Told = u.Stage })
}
