package web

import (
	"slices"
	"strings"

	"coop/crdt/listing"
	"coop/node/wish"
	"coop/ui/api"
)

// payD is the form of a payment, or of a request for one, and the look at it before it is signed.
type payPage struct {
	Asks             bool // for a payment
	To, Amount, Unit string
	For, Note        string // For is an id
	People           []string
	Things           []paymentSubject // for which somebody may pay
	Lately           []api.Who
	Price            string // of what it is for; "": none
	Strange          bool   // that is in something that the co-op does not count in

	Look    *api.PreviewA // nil: it is being filled in
	About   *paymentSubject
	Tellers api.TellersA
}

// thing is an offer, a need or a decision that money is about.
type paymentSubject struct{ ID, Path, Title string }

const (
	asking     = "/money/ask"
	thingsMost = 60 // offers and needs that the form names
	latelyMost = 5  // people
)

var payActs = acts{"look": reviewPayment, "change": editPayment, "sign": sendPayment}

func pay(v *api.View, r *visit) (out shown, err error) {
	d := payPage{Asks: r.URL.Path == asking, To: r.FormValue("to"), Amount: r.FormValue("amount"),
		Unit: r.FormValue("unit"), For: r.FormValue("for"), Note: r.FormValue("note")}
	if who, err := account(v, d.To); err == nil {
		d.To = who.Name // an id is for programs
	}
	if d.About, err = findPaymentSubject(v, d.For); err != nil {
		return out, err
	}
	title := "Pay somebody"
	if d.Asks {
		title = "Ask for payment"
	}
	if r.err == nil && r.PostFormValue("do") == "look" {
		err = d.look(v)
		return shown{file: "pay-look", title: title, data: d}, err
	}
	if d.About != nil {
		d.price(v)
	}
	err = d.propose(v)
	return shown{file: "pay", title: title, data: d}, err
}

// look says what comes of it.
func (d *payPage) look(v *api.View) error {
	who, err := account(v, d.To)
	if err != nil {
		return err
	}
	p, err := api.PreviewR.Answer(v, api.PreviewQ{Who: who.ID.String(), Amount: d.Amount, Unit: d.Unit, Asked: d.Asks})
	if err != nil {
		return err
	}
	d.Look = &p
	d.Tellers, err = api.TellersR.Answer(v, api.Nothing{})
	return err
}

// propose fills in what the form has to choose from.
func (d *payPage) propose(v *api.View) (err error) {
	if d.People, err = people(v); err != nil {
		return err
	}
	found, err := api.ListingsR.Answer(v, api.ListingsQ{Newest: true, Mine: d.Asks, Page: api.Page{Limit: thingsMost}})
	if err != nil {
		return err
	}
	if d.About != nil {
		d.Things = append(d.Things, *d.About)
	}
	for _, l := range found.Listings {
		if l.ID.String() != d.For && l.Mine == d.Asks {
			d.Things = append(d.Things, paymentSubject{ID: l.ID.String(), Title: l.Title})
		}
	}
	d.Lately, err = lately(v, d.Asks)
	return err
}

// lately are those whom one paid last, or who paid one.
func lately(v *api.View, asks bool) (all []api.Who, err error) {
	s, err := api.StatementR.Answer(v, api.StatementQ{Latest: true})
	for _, m := range s.Movements {
		paid := strings.HasPrefix(m.Change, "-")
		if paid != asks && len(all) < latelyMost && !slices.Contains(all, m.Other) {
			all = append(all, m.Other)
		}
	}
	return all, err
}

// thingOf returns what an id of an offer, a need or a decision means; nil for "".
func findPaymentSubject(v *api.View, id string) (*paymentSubject, error) {
	if id == "" {
		return nil, nil
	}
	l, err := api.ListingR.Answer(v, api.IDQ{ID: id})
	if err == nil {
		return &paymentSubject{l.ID.String(), "/offers/" + l.ID.String(), l.Title}, nil
	}
	p, noProposal := api.ProposalR.Answer(v, api.IDQ{ID: id})
	if noProposal != nil {
		return nil, err
	}
	return &paymentSubject{p.ID.String(), "/decisions/" + p.ID.String(), p.Title}, nil
}

// price fills in the price of one of an offer or need, where that is an amount of what the co-op counts in.
func (d *payPage) price(v *api.View) {
	l, err := api.ListingR.Answer(v, api.IDQ{ID: d.For})
	if err != nil {
		return // it is about a decision
	}
	d.Price = l.Price
	price, err := listing.ParsePrice(l.Price, "")
	if err != nil || price.Kind != listing.PriceAmount {
		return
	}
	if _, known := v.State.People.Unit(price.Unit); !known {
		d.Strange = true
	} else if d.Amount == "" {
		d.Amount, d.Unit = price.From, price.Unit
	}
}

// wanted is the payment or the request that a form asks for.
func paymentCommand(v *visit) (wish.Wish, error) {
	w := wish.Pay{Who: v.typed("to"), Amount: v.typed("amount"), Unit: v.typed("unit"), For: v.typed("for"),
		Note: v.typed("note")}
	err := v.see(func(view *api.View) error {
		who, err := account(view, w.Who)
		w.Who = who.ID.String()
		return err
	})
	if v.URL.Path == asking {
		return wish.Request(w), err
	}
	return w, err
}

// lookFirst shows a payment once more before it is signed, unless it would be refused.
func reviewPayment(v *visit) (string, error) {
	w, err := paymentCommand(v)
	if err != nil {
		return "", err
	}
	return again, v.inside.client.Try(v.Context(), w)
}

// changeIt goes back from that look to the form.
func editPayment(*visit) (string, error) { return again, nil }

func sendPayment(v *visit) (string, error) {
	w, err := paymentCommand(v)
	if err != nil {
		return "", err
	}
	made, err := v.do(w)
	return "/payments/" + made.ID.String(), err
}

// paymentD is one payment or request.
type paymentPage struct {
	api.Payment
	About   *paymentSubject
	Answers bool          // it waits for this person
	Begun   bool          // this person began it, and can take it back
	Look    *api.PreviewA // where paying it leaves one: of a request that waits
	Tellers api.TellersA
}

func payment(v *api.View, r *visit) (out shown, err error) {
	var d paymentPage
	q := api.IDQ{ID: r.PathValue("id")}
	if d.Payment, err = api.PaymentR.Answer(v, q); err != nil {
		if signed, none := api.RecordR.Answer(v, q); none == nil && signed.Problem != nil {
			return shown{file: "payment-void", title: "No effect", data: signed}, nil
		}
		return out, err
	}
	if d.For != nil {
		d.About, _ = findPaymentSubject(v, d.For.String()) // which this computer may not hold yet
	}
	me := v.Me.ID
	waits := d.Status == "pending" && (d.From.ID == me || d.To.ID == me)
	d.Answers = waits && waitsFor(d.Payment, me)
	d.Begun = waits && !d.Answers
	if d.Answers && d.Asked {
		p, err := api.PreviewR.Answer(v, api.PreviewQ{Who: d.To.ID.String(), Amount: d.Amount, Unit: d.Unit})
		if err != nil {
			return out, err
		}
		d.Look = &p
	}
	d.Tellers, err = api.TellersR.Answer(v, api.Nothing{})
	return shown{file: "payment", title: "Payment", data: d, live: "head payment"}, err
}

// Short reports whether it is a request for more than this person can pay now.
func (d paymentPage) Short() bool {
	return d.Look != nil && number(d.Amount) > number(d.Look.Now.Available)
}

// Mine reports whether it was this person who got a payment of which something can be given back.
func (d paymentPage) Mine(me *api.Who) bool { return d.Left != "" && me != nil && d.To.ID == me.ID }

func acceptThis(v *visit) (string, error) {
	_, err := v.do(wish.Accept{Payment: v.PathValue("id")})
	return "", err
}

func declineThis(v *visit) (string, error) {
	_, err := v.do(wish.Decline{Payment: v.PathValue("id"), Note: v.typed("why")})
	return "", err
}

func cancelThis(v *visit) (string, error) {
	_, err := v.do(wish.Cancel{Payment: v.PathValue("id")})
	return "", err
}

// giveBack returns a payment that one got, or a part of it, by a payment of its own.
func refundPayment(v *visit) (string, error) {
	made, err := v.do(wish.Reverse{Payment: v.PathValue("id"), Amount: v.typed("amount"), Note: v.typed("why")})
	return "/payments/" + made.ID.String(), err
}
