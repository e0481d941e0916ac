package deal_test

import (
	"math"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

func TestDealPaysActualAmount(t *testing.T) {
	for _, actual := range []int64{0, 50, 100, 150, 5000} {
		w := newWorld(t)
		id := w.accepted(request(1, 100))
		w.wantAccount(bo, 0, 100)
		w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 5001})
		w.refuses(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 5001}, ledger.Short)
		w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: actual, Day: 20000})
		w.refuses(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: actual + 1}, "deal/amount-changed")
		w.must(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: actual})
		w.wantAccount(bo, -actual, 0)
		w.wantAccount(ana, actual, 0)
		d := w.deal(id)
		if p, paid := w.ledger.Payments.Get(d.Payment); paid != (actual > 0) || paid && p.For != id {
			t.Errorf("paying %d made the payment %+v", actual, p)
		}
		if len(d.Steps) != 4 || d.Day != 20000 {
			t.Errorf("a correction must replace the delivery: %+v", d)
		}
	}
}

func TestOwnerOfANeedPays(t *testing.T) {
	w := newWorld(t)
	b := request(1, 150)
	b.Provides = true
	id := w.must(dan, deal.KindRequest, b)
	w.refuses(dan, deal.KindAccept, deal.AnswerBody{Deal: id}, "deal/other-party")
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: id})
	w.wantAccount(ana, 0, 150)
	w.refuses(ana, deal.KindDeliver, deal.DeliverBody{Deal: id}, "deal/other-party")
	w.refuses(dan, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 150}, "deal/other-party")
	w.refuses(chi, deal.KindDispute, deal.AnswerBody{Deal: id}, "deal/not-party")
	w.must(ana, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 150})
	w.wantAccount(dan, 150, 0)
}

func TestGiftToGuestLeavesLedgerAlone(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, deal.StockBody{Listing: bread, Count: 1})
	paid := w.must(dan, deal.KindRequest, request(1, 1))
	w.refuses(ana, deal.KindAccept, deal.AnswerBody{Deal: paid}, ledger.Short)
	gift := request(1, 0)
	gift.Unit = ""
	id := w.must(dan, deal.KindRequest, gift)
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: id})
	w.refuses(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 1}, "deal/free")
	w.must(dan, deal.KindReceive, deal.AmountBody{Deal: id})
	w.wantStock(0, 0)
	if w.ledger.Accounts.Len()+w.ledger.Payments.Len() > 0 {
		t.Error("a gift touched the ledger")
	}
}

func TestMalformedRequestsAreRefused(t *testing.T) {
	w := newWorld(t)
	for code, spoil := range map[string][]func(*deal.RequestBody){
		"deal/title": {
			func(b *deal.RequestBody) { b.Title = "" }, func(b *deal.RequestBody) { b.Title = strings.Repeat("é", 201) },
		},
		"deal/count": {
			func(b *deal.RequestBody) { b.Count = 0 }, func(b *deal.RequestBody) { b.Count = deal.MaxCount + 1 },
		},
		"deal/period": {
			func(b *deal.RequestBody) { b.From = 5 }, func(b *deal.RequestBody) { b.Until = 5 },
			func(b *deal.RequestBody) { b.From, b.Until = 5, 5 },
			func(b *deal.RequestBody) { b.From, b.Until = 5, math.MaxInt64 },
		},
		"amount/out-of-range": {
			func(b *deal.RequestBody) { b.Amount = -1 }, func(b *deal.RequestBody) { b.Amount = ledger.MaxAmount + 1 },
		},
		"unit/unknown":   {func(b *deal.RequestBody) { b.Unit = "" }, func(b *deal.RequestBody) { b.Unit = "gold" }},
		"deal/version":   {func(b *deal.RequestBody) { b.Version = make([]record.ID, record.MaxParents+1) }},
		"note/too-long":  {func(b *deal.RequestBody) { b.Note = strings.Repeat("x", 501) }},
		"text/invisible": {func(b *deal.RequestBody) { b.Title = "a\u202eb" }},
		"deal/not-owner": {func(b *deal.RequestBody) { b.With = chi }},
	} {
		for _, f := range spoil {
			b := request(1, 100)
			f(&b)
			w.refuses(bo, deal.KindRequest, b, code)
		}
	}
}

func TestOpenDealsAreLimited(t *testing.T) {
	w := newWorld(t)
	var last record.ID
	for range deal.MaxOpen {
		last, _ = w.apply(bo, deal.KindRequest, record.MarshalFields(request(1, 1)))
	}
	w.refuses(bo, deal.KindRequest, request(1, 1), "deal/many-open")
	w.must(chi, deal.KindRequest, request(1, 1)) // Bo has not used up the owner's allowance
	w.must(bo, deal.KindCancel, deal.AnswerBody{Deal: last})
	w.must(bo, deal.KindRequest, request(1, 1))
}

// moves are the acts of TestAnyPairOfOperationsKeepsDealConsistent, in which Ana lends to Bo for an estimate of 100.
var moves = map[string]func(id record.ID) (by record.ID, kind string, body any){
	"accept":     answer(ana, deal.KindAccept),
	"decline":    answer(ana, deal.KindDecline),
	"Ana cancel": answer(ana, deal.KindCancel),
	"Bo cancel":  answer(bo, deal.KindCancel),
	"return":     answer(ana, deal.KindReturn),
	"dispute":    answer(bo, deal.KindDispute),
	"receive":    name(bo, deal.KindReceive, 100),
	"Ana settle": name(ana, deal.KindSettle, 40),
	"Bo settle":  name(bo, deal.KindSettle, 40),
	"deliver": func(id record.ID) (record.ID, string, any) {
		return ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 100}
	},
	"review": func(id record.ID) (record.ID, string, any) { return bo, deal.KindReview, deal.ReviewBody{Deal: id} },
}

func answer(by record.ID, kind string) func(record.ID) (record.ID, string, any) {
	return func(id record.ID) (record.ID, string, any) { return by, kind, deal.AnswerBody{Deal: id} }
}

func name(by record.ID, kind string, amount int64) func(record.ID) (record.ID, string, any) {
	return func(id record.ID) (record.ID, string, any) {
		return by, kind, deal.AmountBody{Deal: id, Amount: amount}
	}
}

// transitions is the specification's diagram: the moves that change each status.
var transitions = map[deal.Status]map[string]deal.Status{
	deal.Requested: {"accept": deal.Accepted, "decline": deal.Declined, "Bo cancel": deal.Cancelled},
	deal.Accepted: {
		"deliver": deal.Delivered, "receive": deal.Received, "Ana cancel": deal.Cancelled, "dispute": deal.Disputed,
	},
	deal.Delivered: {"receive": deal.Received, "Ana cancel": deal.Cancelled, "dispute": deal.Disputed},
	deal.Received:  {"return": deal.Returned},
	deal.Settled:   {"return": deal.Returned},
}

// TestAnyPairOfOperationsKeepsDealConsistent applies every pair of acts, in both orders, at every stage of a deal.
func TestAnyPairOfOperationsKeepsDealConsistent(t *testing.T) {
	for _, stage := range [][]string{
		{}, {"accept"}, {"accept", "deliver"}, {"accept", "receive"}, {"accept", "dispute"},
		{"accept", "dispute", "Ana settle"},
	} {
		for first := range moves {
			for second := range moves {
				playMoves(t, append(stage[:len(stage):len(stage)], first, second))
			}
		}
	}
}

func playMoves(t *testing.T, sequence []string) {
	w, b := newWorld(t), request(1, 100)
	w.must(ana, deal.KindStock, deal.StockBody{Listing: bread, Count: 1})
	b.Loan = true
	id := w.must(bo, deal.KindRequest, b)
	status, offers, paid := deal.Requested, map[string]bool{}, int64(0)
	for _, move := range sequence {
		_, _ = w.try(moves[move](id))
		if status == deal.Disputed && strings.HasSuffix(move, "settle") {
			if offers[move] = true; len(offers) == 2 {
				status, paid = deal.Settled, 40
			}
		} else if next, ok := transitions[status][move]; ok {
			if status = next; next == deal.Received {
				paid = 100
			}
		}
	}
	reserved := map[deal.Status]int64{deal.Accepted: 100, deal.Delivered: 100, deal.Disputed: 100}[status]
	inStock := map[deal.Status]int64{deal.Requested: 1, deal.Declined: 1, deal.Cancelled: 1, deal.Returned: 1}[status]
	w.wantStatus(status, id)
	w.wantAccount(bo, -paid, reserved)
	w.wantAccount(ana, paid, 0)
	w.wantStock(inStock, 0)
	if t.Failed() {
		t.Fatalf("after %q", sequence)
	}
}

func TestSettlementNeedsEqualAmounts(t *testing.T) {
	w := newWorld(t)
	id := w.accepted(request(1, 100))
	w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 300})
	w.must(bo, deal.KindDispute, deal.AnswerBody{Deal: id})
	w.refuses(ana, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 101}, "deal/settle-too-much")
	w.must(ana, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 0})
	w.must(ana, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 80})
	w.must(bo, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 0}) // an offer that Ana has replaced
	w.wantStatus(deal.Disputed, id)
	w.must(bo, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 80})
	w.refuses(bo, deal.KindSettle, deal.AmountBody{Deal: id, Amount: 80}, "deal/not-disputed")
	w.wantAccount(bo, -80, 0)
}

func TestDepartureLetsNobodySettleAlone(t *testing.T) {
	w := newWorld(t)
	waiting, underway := w.must(bo, deal.KindRequest, request(1, 10)), w.accepted(request(1, 100))
	w.people.Members.Put(ana, member.Member{ID: ana, Status: member.StatusLeft})
	w.Depart(w.env(), ana)
	w.wantStatus(deal.Declined, waiting)
	w.wantStatus(deal.Disputed, underway)
	w.wantAccount(bo, 0, 100)
	w.refuses(chi, deal.KindRequest, request(1, 10), "member/gone")
	w.refuses(ana, deal.KindSettle, deal.AmountBody{Deal: underway}, "member/gone")
	w.must(bo, deal.KindSettle, deal.AmountBody{Deal: underway})
	w.wantStatus(deal.Disputed, underway) // Bo cannot keep the money alone
}

func TestReviewHashCoversEveryField(t *testing.T) {
	w := newWorld(t)
	id := w.accepted(request(1, 100))
	w.refuses(bo, deal.KindReview, deal.ReviewBody{Deal: id}, "review/too-early")
	w.must(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 100})
	w.must(bo, deal.KindReview, deal.ReviewBody{Deal: id})
	w.refuses(bo, deal.KindReview, deal.ReviewBody{Deal: id}, "review/twice")
	w.refuses(chi, deal.KindReview, deal.ReviewBody{Deal: id}, "deal/not-party")

	hashes, r := map[record.ID]bool{}, deal.Review{Salt: record.ID{1}, Recommends: true, Text: "Kind"}
	for _, hash := range []record.ID{
		r.Hash(id, bo), r.Hash(id, ana), r.Hash(bread, bo),
		deal.Review{Salt: r.Salt, Text: r.Text}.Hash(id, bo),
		deal.Review{Salt: r.Salt, Recommends: true}.Hash(id, bo),
		deal.Review{Recommends: true, Text: r.Text}.Hash(id, bo),
	} {
		hashes[hash] = true
	}
	if len(hashes) != 6 {
		t.Error("the hash must cover the deal, the author, the salt, the recommendation and the text")
	}
}

var kinds = []string{
	deal.KindRequest, deal.KindAccept, deal.KindDecline, deal.KindCancel, deal.KindDeliver, deal.KindReceive,
	deal.KindReturn, deal.KindDispute, deal.KindSettle, deal.KindReview, deal.KindStock,
}

// FuzzApply checks that no body makes the rules panic or lose money.
func FuzzApply(f *testing.F) {
	id := newWorld(f).accepted(request(1, 100))
	for i := range kinds {
		for _, body := range []any{
			request(2, 200), deal.AnswerBody{Deal: id}, deal.AmountBody{Deal: id, Amount: 100},
			deal.StockBody{Listing: bread, Count: 1, Mode: deal.FirstCome},
		} {
			f.Add(uint8(i), i%2 == 0, record.MarshalFields(body))
		}
	}
	f.Fuzz(func(t *testing.T, kind uint8, byBo bool, body []byte) {
		w := newWorld(t)
		w.accepted(request(1, 100))
		_, _ = w.apply(map[bool]record.ID{true: bo, false: ana}[byBo], kinds[int(kind)%len(kinds)], body)
		w.checkMoney()
	})
}

func TestTradeLevyIsFixedAtAcceptance(t *testing.T) {
	for actual, levy := range map[int64]int64{0: 0, 500: 50, 1000: 100, 2000: 1000} {
		w := newWorld(t)
		setLevy := func(rate int64) {
			err := w.ledger.SetLevy(ledger.Levy{Name: "fee", Unit: "hour", Kind: ledger.LevyTrade, Rate: rate, To: w.people.Coop})
			if err != nil {
				t.Fatal(err)
			}
		}
		setLevy(100_000)
		id, cancelled := w.accepted(request(1, 1000)), w.accepted(request(1, 10))
		w.must(ana, deal.KindCancel, deal.AnswerBody{Deal: cancelled})
		w.wantAccount(bo, 0, 1100)
		setLevy(500_000) // applies only if Bo agrees to pay more than was reserved
		w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 4000})
		w.refuses(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 4000}, ledger.Short)
		w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: actual})
		w.must(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: actual})
		w.wantAccount(bo, -actual-levy, 0)
		w.wantAccount(w.people.Coop, levy, 0)
	}
}

func TestDealsRespectMaximumBalance(t *testing.T) {
	w := newWorld(t)
	w.people.Bylaws = w.people.Bylaws.With(member.Setting{Name: member.MaxBalance + "/hour", Number: 2})
	w.refuses(ana, deal.KindAccept, deal.AnswerBody{Deal: w.must(bo, deal.KindRequest, request(1, 201))}, "ledger/max-balance")
	id := w.accepted(request(1, 200))
	w.must(ana, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 201})
	w.refuses(bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 201}, "ledger/max-balance")
}
