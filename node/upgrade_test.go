package node_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/books"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
)

const upgradeFirst = "rules/upgrade-first"

var upgradeProposal = decide.OpenProposal{Title: "Upgrade", Effects: []string{fmt.Sprint("rules:", member.Rules)}}

func forEachOldRules(t *testing.T, test func(t *testing.T, rules int64)) {
	for rules := int64(1); rules < view.WorkingRules; rules++ {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			t.Parallel()
			test(t, rules)
		})
	}
}

func TestOldRulesRefuseNewWorkUntilTheUpgrade(t *testing.T) {
	forEachOldRules(t, func(t *testing.T, rules int64) {
		_, ana, others := nodetest.OnRules(t, rules, "Bo")
		bo := others[0]
		pay := payments.Pay{Who: "Bo", Amount: "2"}
		for _, cmd := range []command.Command{
			pay,
			payments.Pay{Who: "Nobody", Amount: "much"}, // the upgrade comes before any lesser mistake
			decide.DraftProposal{Title: "A shed", Text: "Shall we?"},
			people.Rename{Name: "Anna"},
			decide.OpenProposal{Title: "No effect"},
			decide.OpenProposal{Title: "Both", Effects: append([]string{"office:Bo,treasurer"}, upgradeProposal.Effects...)},
			decide.OpenProposal{Title: "By fields", Changes: []command.Change{{Kind: proposal.EffectExpel}}},
			decide.OpenProposal{Title: "A poll", Type: "consent", Effects: upgradeProposal.Effects},
			command.OnBehalfOf("", pay),
		} {
			ana.Refuses(cmd, upgradeFirst)
		}
		_, err := ana.Invite(t.Context(), 1, 0, false)
		nodetest.Refuse(t, err, upgradeFirst)

		id := bo.Does(upgradeProposal)
		bo.Votes(id, proposal.Yes)
		ana.Votes(id, proposal.Yes)
		nodetest.AwaitSame(ana, bo)
		ana.Does(pay)
	})
}

func TestOldRulesLetMembersFinishAndLeave(t *testing.T) {
	forEachOldRules(t, func(t *testing.T, rules int64) {
		street, ana, others := nodetest.OnRules(t, rules, "Bo")
		bo := others[0]
		var list []string
		for _, amount := range []string{"1", "2", "4"} {
			list = append(list, ana.Does(nodetest.AsEarlierRelease(payments.Pay{Who: "Bo", Amount: amount})).String())
		}
		listing := ana.Does(nodetest.AsEarlierRelease(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Plums")}}))
		nodetest.AwaitSame(ana, bo)

		bo.Does(payments.Accept{Payment: list[0]})
		bo.Does(payments.Decline{Payment: list[1]})
		ana.Does(payments.Cancel{Payment: list[2]})
		ana.Does(market.CloseListing{ID: listing.String()})
		ana.Does(market.Erase{ID: listing.String()})
		ana.Does(decide.WithdrawProposal{Proposal: ana.Does(upgradeProposal).String()})
		nodetest.AwaitSame(ana, bo)
		v := bo.See()
		if got := v.State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID}).Balance; got != 100 {
			t.Errorf("Bo has %d cents, want the 100 that he accepted", got)
		}

		tablet := nodetest.Join(t, street, bo.DeviceCode(0), "tablet")
		street.Meet(bo, tablet)
		tablet.Await("the second device", nodetest.Joined)
		bo.Does(computer.RevokeDevice{Device: "tablet"})
		bo.Does(people.Leave{Coop: "Willow Street"})
		ana.Await("Bo has left", func(now *view.View) bool {
			m, _ := now.State.People.Members.Get(v.Me.ID)
			return m.Gone()
		})
	})
}

// tasksOf returns the kinds of a user's tasks, and the one to upgrade.
func tasksOf(h *nodetest.House) (kinds []view.TaskKind, upgrade view.Task) {
	for _, list := range nodetest.Ask(h, service.Tasks) {
		kinds = append(kinds, list.Kind)
		if list.Kind == computer.TaskUpgrade {
			upgrade = list.Tasks[0]
		}
	}
	return kinds, upgrade
}

func wantUpgradeTask(t *testing.T, h *nodetest.House, code string, missing ...*nodetest.House) {
	t.Helper()
	kinds, task := tasksOf(h)
	if task.What == nil || task.What.Code != code || slices.Contains(kinds, decide.TaskVote) {
		t.Fatalf("%s has the tasks %v with %v, want %s and no second task to vote", h.Name, kinds, task.What, code)
	}
	if len(task.People) != len(missing) {
		t.Errorf("%d votes are said to be missing, want %d", len(task.People), len(missing))
	}
	for _, who := range missing {
		if !slices.Contains(task.People, who.See().Me.ID) {
			t.Errorf("the vote of %s is not said to be missing", who.Name)
		}
	}
}

func TestUpgradeTaskSaysWhoseVoteIsMissing(t *testing.T) {
	_, ana, others := nodetest.OnRules(t, 6, "Bo", "Chi")
	bo, chi := others[0], others[1]
	wantUpgradeTask(t, bo, "task/upgrade-first")

	id := bo.Does(upgradeProposal)
	chi.Sleep(time.Minute)
	chi.Does(upgradeProposal) // two at once
	bo.Votes(id, proposal.Yes)
	nodetest.AwaitSame(ana, bo, chi)
	wantSameProposal := func(h *nodetest.House) {
		if _, task := tasksOf(h); task.Proposal == nil || task.Proposal.ID != id || len(task.People) != 2 {
			t.Errorf("%s is not led to the first proposal, which lacks two votes: %+v", h.Name, task)
		}
	}
	wantSameProposal(ana)
	wantSameProposal(chi)

	ana.Votes(id, proposal.Yes)
	chi.Votes(id, proposal.Yes)
	nodetest.AwaitSame(ana, bo, chi)
	if kinds, _ := tasksOf(ana); slices.Contains(kinds, computer.TaskUpgrade) {
		t.Error("the task remains after the upgrade")
	}
}

// TestUpgradeIsProposedAgainWithoutAnInactiveMember has two voters, so the silent one blocks the first vote.
func TestUpgradeIsProposedAgainWithoutAnInactiveMember(t *testing.T) {
	_, ana, others := nodetest.OnRules(t, 2, "Bo")
	bo := others[0]
	first := upgradeProposal
	first.Days = proposal.MaxDays
	ana.Votes(ana.Does(first), proposal.Yes)
	wantUpgradeTask(t, ana, "task/upgrade-votes", bo)
	bo.Close()

	rest := ana.Does(decide.OpenProposal{Title: "Bo is away", Effects: []string{"rest:Bo"}})
	ana.Votes(rest, proposal.Yes)
	ana.Sleep((proposal.RestDays + 1) * 24 * time.Hour)
	if err := ana.ClockOK(t.Context()); err != nil {
		t.Fatal(err)
	}
	ana.Does(decide.CloseProposal{Proposal: rest.String()})
	if p, _ := ana.See().State.Proposals.Proposals.Get(rest); p.Status != proposal.StatusPassed {
		t.Fatalf("the proposal to mark Bo inactive is %s", p.Status)
	}
	wantUpgradeTask(t, ana, "task/upgrade-first")
	ana.Votes(ana.Does(upgradeProposal), proposal.Yes)
	ana.Await("the upgrade", func(v *view.View) bool { return !v.MustUpgrade() })
}

func TestUpgradeTaskFollowsWhatTheTellersKnow(t *testing.T) {
	_, ana, others := nodetest.OnRules(t, 5, "Bo")
	bo, teller := others[0], ana.DataDir.Device()
	ana.Close()
	bo.HearsRules(teller, 6)
	wantUpgradeTask(t, bo, "task/upgrade-tellers")
	bo.HearsRules(teller, view.WorkingRules)
	wantUpgradeTask(t, bo, "task/upgrade-first")
	if got := nodetest.Ask(bo, (*view.View).NextRules); got != view.WorkingRules {
		t.Errorf("Bo would propose rules %d, which the teller lacks", got)
	}
}

func TestTasksForNewWorkWaitForTheUpgrade(t *testing.T) {
	_, ana, _ := nodetest.OnRules(t, 6)
	budget := decide.OpenProposal{Title: "Paint", Effects: []string{"budget:Ana,3 euro,Paint,0,0"}}
	ana.Votes(ana.Does(nodetest.AsEarlierRelease(budget)), proposal.Yes)
	if kinds, _ := tasksOf(ana); slices.Contains(kinds, books.TaskPayExpense) {
		t.Error("Ana is asked to pay, which would be refused")
	}
	ana.Votes(ana.Does(upgradeProposal), proposal.Yes)
	if kinds, _ := tasksOf(ana); !slices.Contains(kinds, books.TaskPayExpense) {
		t.Errorf("after the upgrade Ana has only the tasks %v", kinds)
	}
}
