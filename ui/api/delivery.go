package api

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/messages"
	"coop/node/service/peers"
	"coop/node/view"
)

type (
	// Delivery says how far a change of the user's is known to have travelled. Other people's changes have one only
	// once they are confirmed.
	Delivery struct {
		// saved (there is nobody to send it to), unsent, sending, unknown (it may have left in a sync file or a
		// broken session), reached (another person holds it) or confirmed
		State   string `json:"state"`
		To      Who    `json:"to,omitzero"`       // its recipient, once it is known to have reached them
		Pending bool   `json:"pending,omitempty"` // whether the tellers have yet to confirm it
	}

	// Arrived counts the changes of other people that came when this computer was back online.
	Arrived struct {
		Messages int `json:"messages"` // only those that the user may read
		Comments int `json:"comments"`
		Listings int `json:"listings"`
		Votes    int `json:"votes"`
		Payments int `json:"payments"` // only those from or to the user
		All      int `json:"all"`      // including changes of other kinds
	}
)

// Waits reports whether the change has yet to reach someone or to be confirmed.
func (d Delivery) Waits() bool {
	state := peers.Delivery(d.State)
	return d.Pending || state == peers.DeliveryUnsent || state == peers.DeliverySending ||
		state == peers.DeliveryUnknown
}

// Delivery describes a record that needs no confirmation. The recipient may be zero.
func (pr *Presenter) Delivery(id, recipient record.ID) Delivery {
	ref, held := pr.Coop.History().Find(id)
	if !held {
		return Delivery{}
	}
	state := peers.DeliveryOf(pr.View, ref)
	out := Delivery{State: string(state)}
	if state == peers.DeliveryReached && recipient != (record.ID{}) && recipient != pr.Own().Me.ID {
		m, _ := pr.State.People.Members.Get(recipient)
		if slices.ContainsFunc(m.Devices, func(key record.Key) bool { return peers.Holds(pr.View, key, ref) }) {
			out.To = Who{recipient, pr.NameOf(recipient)}
		}
	}
	return out
}

// DocumentDelivery describes the latest edit of a document.
func (pr *Presenter) DocumentDelivery(id record.ID) Delivery {
	if last, edited := pr.Coop.Library().Edited(id); edited {
		return Delivery{State: string(peers.DeliveryOf(pr.View, last))}
	}
	return pr.Delivery(id, record.ID{})
}

// ActDelivery describes an operation. A sole teller confirms its own at once, but they still have to be delivered.
func (pr *Presenter) ActDelivery(id record.ID, confirmed bool) Delivery {
	out := pr.Delivery(id, record.ID{})
	switch state := peers.Delivery(out.State); {
	case confirmed && (state == "" || state == peers.DeliverySaved || state == peers.DeliveryReached):
		out.State = "confirmed"
	case state != "":
		out.Pending = !confirmed
	}
	return out
}

// OwnActDelivery is like [Presenter.ActDelivery], but zero for an operation that the user did not sign.
func (pr *Presenter) OwnActDelivery(id record.ID) Delivery {
	if pr.Delivery(id, record.ID{}).State == "" {
		return Delivery{}
	}
	return pr.ActDelivery(id, pr.State.InLog(id))
}

// maxArrived is the number of records beyond which an arrival is not worth counting.
const maxArrived = 10_000

// ArrivedRecords returns what came after the last gap, or zero once the user has been told.
func (pr *Presenter) ArrivedRecords() Arrived {
	return view.Derive(pr.View, "arrived", pr.Arrived, func() (out Arrived) {
		h, s, own := pr.Coop.History(), pr.State, pr.Own()
		from, to := pr.Arrived[0], min(pr.Arrived[1], h.Len())
		if to-from > maxArrived || from == to {
			return out
		}
		readable := map[record.ID]bool{}
		for _, m := range messages.Messages(own, record.ID{}) {
			readable[m.ID] = true
		}
		for ref := history.Ref(from); int(ref) < to; ref++ {
			at := h.At(ref)
			if at.Kind == coop.KindAck || coop.IsAutomatic(at.Kind) || slices.Contains(own.Me.Devices, at.Device) {
				continue
			}
			p, paid := s.Ledger.Payments.Get(at.ID)
			switch out.All++; {
			case readable[at.ID]:
				out.Messages++
			case s.Comments.Has(at.ID):
				out.Comments++
			case s.Listings.Has(at.ID):
				out.Listings++
			case at.Kind == proposal.KindCast || at.Kind == proposal.KindBallot:
				out.Votes++
			case paid && !p.Asked && (p.From == own.Me.ID || p.To == own.Me.ID):
				out.Payments++
			}
		}
		return out
	})
}
