package allapi_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/node/view"
)

func TestClientOwesTheirHoursAfterAnyCorrections(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for seed := range uint64(8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			k, r := newBilling(t), rand.New(rand.NewPCG(seed, 0))
			nodetest.Decide([]string{"bylaw:spending-allowance/euro=1000000"}, k.ana.House, k.bo.House)
			k.do(work.SaveClient{Client: "Elm", Rate: "100"})
			days := []string{"2024-02-05", "2024-02-06", "2024-03-05"}
			entries, worked := []string{k.workForElm("3", days[0]), k.workForElm("3", days[1])}, []int{3, 3}
			var invoices []string
			issue := func() {
				cmd := billing.IssueInvoice{Client: "Elm"}
				if p := k.prepare(cmd.Prepare); p.Problem == nil {
					t.Log("issue", p.Body.Bill.Total(), p.Draft.Doubts)
					if id := k.do(cmd); p.Body.Bill.Total() > 0 {
						invoices = append(invoices, id)
					}
				}
			}
			for range 16 {
				switch i, step := r.IntN(2), r.IntN(5); {
				case step < 2:
					worked[i] = (worked[i]+r.IntN(5))%6 + 1
					cmd := work.CorrectHours{Entry: entries[i], Hours: fmt.Sprint(worked[i])}
					if r.IntN(4) == 0 {
						cmd.Day = days[r.IntN(3)]
					}
					t.Log("correct", i, cmd.Hours, cmd.Day)
					k.do(cmd)
				case step < 4 || len(invoices) == 0:
					issue()
				default:
					i = r.IntN(len(invoices))
					cmd := billing.CreditInvoice{Invoice: invoices[i], Rebill: true}
					if p := k.prepare(cmd.Prepare); p.Problem == nil {
						t.Log("cancel", i, p.Body.Bill.Total())
						k.do(cmd)
					}
				}
			}
			issue()
			s := k.ana.See().State
			elm, _ := work.FindClientIn(s, "Elm")
			owed := -s.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: elm.ID}).Balance
			k.wantBilled("cents owed", owed, fmt.Sprint(11900*(worked[0]+worked[1])))
		})
	}
}

func TestWaivedTimeIsTakenBackFirst(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Elm", Rate: "100"})
	job := k.workForElm("3", "2024-02-05")
	k.do(billing.IssueInvoice{Client: "Elm"})
	k.do(work.CorrectHours{Entry: job, Hours: "3:15"})
	k.do(billing.IssueInvoice{Client: "Elm", Waive: true})
	k.do(work.CorrectHours{Entry: job, Hours: "2"})
	k.wantBilled("the credit", k.draftTotal(""), "-119.00")
}

func TestNewQuantityBesideACancelledOneHasTheNewPrice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Miles", Amount: "1"})
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2024-01", Lines: []billing.InvoiceLine{{Text: "Miles", Quantity: "30"}}}
	k.do(billing.CreditInvoice{Invoice: k.do(cmd), Rebill: true})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Miles", Amount: "2", From: "2024-02"})
	cmd.Through, cmd.Lines = "2024-02", []billing.InvoiceLine{{Text: "Miles", Quantity: "35"}, cmd.Lines[0]}
	p := k.prepare(cmd.Prepare)
	k.wantBilled("cents", p.Body.Bill.Total(), "11900")
}

// prepare returns a draft, with any error as its problem.
func (k bookkeeping) prepare(f func(*view.View) (billing.PreparedInvoice, error)) billing.PreparedInvoice {
	return nodetest.Ask(k.ana.House, func(v *view.View) billing.PreparedInvoice {
		p, err := f(v)
		errors.As(err, &p.Problem)
		return p
	})
}
