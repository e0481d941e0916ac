package api

import "coop/node/wish"

// DoubtsR finds quantities that are probably mistyped. The commands accept them anyway.
var DoubtsR = query(findDoubts, Route[DoubtsQ, DoubtsA]{Path: "doubt-quantities", Acts: true,
	Does: "check a basket or a delivery for quantities that are probably mistyped"})

type (
	// DoubtsQ is a command that has not been signed yet.
	DoubtsQ struct {
		Basket   *wish.FillBasket   `json:"basket,omitempty"`
		Delivery *wish.DeliverOrder `json:"delivery,omitempty"`
		HandOut  *wish.HandOut      `json:"hand_out,omitempty"`
		Entered  *wish.EnterBasket  `json:"entered,omitempty"`
	}

	// DoubtsA has a question for each such quantity. It is empty for an invalid command.
	DoubtsA struct {
		Doubts []*Said `json:"doubts"`
	}
)

func findDoubts(v *View, q DoubtsQ) (DoubtsA, error) {
	out := DoubtsA{Doubts: []*Said{}}
	if q.Basket != nil {
		if draft, err := q.Basket.Draft(v.Desk); err == nil {
			out.Doubts = appendEach(out.Doubts, draft.Doubts(), v.localize)
		}
	}
	if q.Delivery != nil {
		out.Doubts = appendEach(out.Doubts, q.Delivery.Doubts(v.Desk), v.localize)
	}
	if q.Entered != nil {
		out.Doubts = appendEach(out.Doubts, q.Entered.Doubts(v.Desk), v.localize)
	}
	if q.HandOut != nil {
		out.Doubts = appendEach(out.Doubts, q.HandOut.Doubts(v.Desk), v.localize)
	}
	return out, nil
}
