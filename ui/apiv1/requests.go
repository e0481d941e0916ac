package apiv1

import "coop/node/wish"

// The request bodies. They are separate from the current commands because
// version 1 rejects fields that it does not define.
type (
	empty struct{}

	// listingRequest has the fields of a listing to set. A nil field is unchanged.
	listingRequest struct {
		Kind     *string   `json:"kind"`
		Title    *string   `json:"title"`
		Text     *string   `json:"text"`
		Category *string   `json:"category"`
		Tags     *[]string `json:"tags"`
		Price    *string   `json:"price"`
		Quantity *string   `json:"quantity"`
		Place    *string   `json:"place"`
		Expires  *int64    `json:"expires"` // Unix milliseconds, or 0 for never
	}
	listingsRequest struct {
		Listings []listingRequest `json:"listings"`
	}
	textRequest struct {
		Title string `json:"title"`
		Text  string `json:"text"`
	}
	proposalRequest struct {
		Title   string   `json:"title"`
		Text    string   `json:"text"`
		Draft   string   `json:"draft"`
		Effects []string `json:"effects"`
		Rule    string   `json:"rule"`
		Days    int      `json:"days"`
	}
	voteRequest struct {
		Option string `json:"option"`
		Reason string `json:"reason"`
	}
	paymentRequest struct {
		Who    string `json:"who"`
		Amount string `json:"amount"`
		Unit   string `json:"unit"`
		For    string `json:"for"`
		Note   string `json:"note"`
	}
	answerRequest struct {
		Note   string `json:"note"`
		Amount string `json:"amount"` // amount of a refund or an instalment
		Line   uint32 `json:"line"`   // budget line of an instalment
	}
	standingRequest struct {
		Max  string   `json:"max"` // largest amount to auto-accept, or empty to turn auto-accept off
		Unit string   `json:"unit"`
		From []string `json:"from"`
	}
	inviteRequest struct {
		Uses   int  `json:"uses"`
		Hours  int  `json:"hours"`
		Device bool `json:"device"`
	}
	syncRequest struct {
		Peer string `json:"peer"`
	}
	nameRequest struct {
		Name string `json:"name"`
	}
	namesRequest struct {
		Names []string `json:"names"`
	}
	seatRequest struct {
		SeatTo string `json:"seat_to"`
		Words  string `json:"words"`
		Here   bool   `json:"here"`
	}
	replaceRequest struct {
		Tellers []string `json:"tellers"`
		Force   bool     `json:"force"`
		Again   bool     `json:"again"`
	}
	signRequest struct {
		File  []byte `json:"file"`
		Again bool   `json:"again"`
	}
)

func (in listingRequest) fields() wish.Listing {
	return wish.Listing{
		Kind: in.Kind, Title: in.Title, Text: in.Text, Category: in.Category, Tags: in.Tags, Price: in.Price,
		Quantity: in.Quantity, Place: in.Place, Expires: in.Expires,
	}
}
