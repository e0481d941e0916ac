package api_test

import (
	"testing"
	"time"

	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
)

func (k bookkeeping) cautions(effects ...string) (codes []string) {
	id := k.ana.Does(wish.OpenProposal{Title: "Dues", Effects: effects})
	for _, c := range askBank(k.ana, api.ProposalR, api.IDQ{ID: id.String()}).Cautions {
		codes = append(codes, c.Code)
	}
	return codes
}

func TestVotersLearnWhoPaysWhichDues(t *testing.T) {
	t.Parallel()
	k := newBookkeeping(t)
	const rent, large = "levy:Rent,dues,550 euro", "class:Large,voting,650 euro"
	k.wantBilled("without classes", k.cautions(rent), "[]")
	k.wantBilled("together", k.cautions(rent, large), "[caution/first-class caution/class-dues]")
	nodetest.Decide([]string{large}, k.ana.House, k.bo.House)
	k.wantBilled("later dues", k.cautions(rent), "[caution/class-dues]")
}

func TestLeaverOwesThePeriodThatHadEnded(t *testing.T) {
	t.Parallel()
	for away, want := range map[time.Duration]string{0: "[]", 1: "[15.00]"} {
		k := newBookkeeping(t)
		k.startDues()
		open, _ := k.ana.See().State.Books.Open(k.ana.See().State.People)
		k.bo.Sleep(away * (open.Until.Start().Sub(k.bo.Now()) + time.Hour))
		k.boLeaves()
		k.ana.Sleep(open.Until.Start().Sub(k.ana.Now()) + 48*time.Hour)
		k.ana.Await("the period is closed", func(d *desk.Desk) bool { return d.State.Books.Closed() == 1 })
		missed := func() (all []string) {
			for _, u := range askBank(k.ana, api.LeaversR, api.Nothing{}).Leavers {
				for _, a := range u.MissedDues {
					all = append(all, a.Amount)
				}
			}
			return all
		}
		k.wantBilled("missed dues", missed(), want)
		nodetest.Decide([]string{"adjust:Bo,treasury,15 euro,Dues"}, k.ana.House)
		k.wantBilled("after the correction", missed(), "[]")
	}
}

func TestProposalNamesAnotherThatSetsTheSame(t *testing.T) {
	t.Parallel()
	k := newBookkeeping(t)
	wantStrings(t, k.cautions("levy:Dues,dues,5 euro"), "")
	wantStrings(t, k.cautions("levy:Roof,dues,5 euro"), "")
	wantStrings(t, k.cautions("levy:Dues,dues,4 euro"), "caution/rival")
}
