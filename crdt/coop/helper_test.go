package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/shift"
)

// helpedMill is a mill in which Bo may spend 10 euro and 10 hours for Mrs Lind, but not sign her up for shifts.
type helpedMill struct {
	*mill
	lind record.ID
}

func newHelpedMill(t *testing.T) helpedMill {
	m := newMill(t, member.Rules)
	m.decide(proposal.NewEffect(proposal.EffectDeviceless, member.DevicelessBody{
		Names: []string{"Mrs Lind"}, Helpers: []member.HelperTerms{{
			Helper: m.bo.id(), May: member.AllScopes &^ member.ScopeShifts,
			Totals: []member.HelperTotal{{Unit: "euro", Amount: 1000}, {Unit: "hour", Amount: 1000}},
		}},
	}))
	return helpedMill{m, member.DevicelessID(m.id, "Mrs Lind")}
}

func (m helpedMill) wrap(kind string, body any) coop.OnBehalfBody {
	encoded, ok := body.([]byte)
	if !ok {
		encoded = record.MarshalFields(body)
	}
	return coop.OnBehalfBody{Owner: m.lind, Kind: kind, Body: encoded}
}

// spends has Bo act, and expects the sum of what he has spent in both units.
func (m helpedMill) spends(want int64, kind string, body any) record.ID {
	m.t.Helper()
	id := m.do(m.bo, coop.KindOnBehalf, m.wrap(kind, body))
	a, _ := m.ana.c.People().Authorized(m.lind, m.bo.id())
	equal(m.t, "spent after "+kind, a.Spent[0]+a.Spent[1], want)
	return id
}

func TestHelperPaysWithinTotal(t *testing.T) {
	m := newHelpedMill(t)
	refused := func(by *testDevice, code, kind string, body any) {
		t.Helper()
		m.refused(by, code, coop.KindOnBehalf, m.wrap(kind, body))
	}
	m.spends(0, ledger.KindCancel, answer(m.spends(900, ledger.KindTransfer, transfer(m.cy.id(), 900))))
	m.spends(600, ledger.KindTransfer, transfer(m.id, 600))
	m.force(m.cy, ledger.KindTransfer, transfer(m.lind, 50))
	equal(t, "her balance, which accepts payments", m.ana.balance(m.lind), -550)
	refused(m.bo, "helper/total", ledger.KindTransfer, transfer(m.id, 401))
	refused(m.ana, "helper/none", ledger.KindTransfer, transfer(m.id, 1))
	refused(m.bo, "helper/personal", proposal.KindCast, vote(m.id, proposal.Yes))
	refused(m.bo, "helper/personal", coop.KindOnBehalf, m.wrap(ledger.KindTransfer, transfer(m.id, 1)))
	refused(m.bo, "helper/scope", shift.KindJoin, slotBody(m.id, 1))
	refused(m.bo, coop.OwnBenefit, ledger.KindTransfer, transfer(m.bo.id(), 1))
	refused(m.bo, coop.OwnBenefit, deal.KindRequest, requestOf(m.bo, m.bo.offer("Bread"), 1))

	request, _ := m.force(m.bo, ledger.KindRequest, record.Marshal(ledger.RequestBody{From: m.lind, Unit: "hour", Amount: 400}))
	pays := record.Marshal(ledger.TransferBody{To: m.bo.id(), Unit: "hour", Amount: 400, Request: request})
	refused(m.cy, "helper/none", ledger.KindTransfer, pays)
	m.do(m.ana, coop.KindOnBehalf, m.wrap(ledger.KindTransfer, pays))
	equal(t, "Bo's balance", m.ana.balance(m.bo.id()), 400)
	refused(m.bo, "helper/total", ledger.KindTransfer, transfer(m.id, 1))
}

func TestHelperPromisesCount(t *testing.T) {
	m := newHelpedMill(t)
	bread := m.cy.offer("Bread")
	m.settle()
	asked := m.spends(300, deal.KindRequest, requestOf(m.cy, bread, 300))
	m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: asked})
	m.spends(300, deal.KindReceive, deal.AmountBody{Deal: asked, Amount: 300})

	id := m.do(m.ana, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Articles: []order.Article{potatoes}})
	lines := []order.SavedLine{potatoes.Sign(order.Order{}, 2, 0, 0)}
	m.spends(300+315, order.KindLines, order.LinesBody{Order: id, Lines: lines, Margin: 50_000})
	m.spends(300, order.KindLines, order.LinesBody{Order: id, Replace: true})
	m.spends(300, order.KindStanding, order.StandingBody{
		Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 1, MaxPrice: 150}},
		Terms: order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 150, Orders: 3},
	})
	m.stock(shelf.StockLine{Price: 200, Change: 5})
	unpaid := m.spends(500, shelf.KindTake, shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "oil", Quantity: 1, Price: 7}}})
	m.spends(500, shelf.KindPay, shelf.BookingBody{Booking: unpaid})
}

func TestFirstDeviceTakesOverDevicelessAccount(t *testing.T) {
	m := newHelpedMill(t)
	m.appoint(m.cy, member.Treasurer)
	phone := m.ana.join("Mrs Lind")
	m.all = append(m.all, phone)
	gift, _ := m.force(m.ana, ledger.KindTransfer, transfer(phone.id(), 70))
	m.force(phone, ledger.KindAccept, answer(gift))
	link := member.DevicelessChange{Member: m.lind, What: member.ChangeLink, Guest: phone.id()}
	m.refused(m.cy, "deviceless/guest-balance", member.KindDevicelessChange, link)
	m.force(phone, ledger.KindTransfer, transfer(m.lind, 70))
	m.signedBy(link, m.ana, m.cy)
	m.force(phone, ledger.KindTransfer, transfer(m.id, 100))
	equal(t, "her balance", m.ana.balance(m.lind), -30)
	equal(t, "whose quota her device uses", m.ana.c.Party(coop.OfDevice(phone.device())).Person, m.lind)
	same(m.ana, phone, m.desk("Ana", "replay", m.ana.held))
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestWrappingSavesNoWeight(t *testing.T) {
	weights := coop.Weights()
	for kind, weight := range weights {
		if coop.ScopeOf(kind) != 0 && weight > weights[coop.KindOnBehalf] {
			t.Errorf("%s weighs %d, but only %d when a helper signs it", kind, weight, weights[coop.KindOnBehalf])
		}
	}
}
