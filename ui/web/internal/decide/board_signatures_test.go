package decide_test

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// boardOfFive is a board that needs three signatures, of which its officers Ana and Bo give two. Di and Eve have two
// more of its seats, and its meeting has begun.
type boardOfFive struct {
	roomCoop
	street  *nodetest.Street
	di, eve *nodetest.House
}

func newBoardOfFive(t *testing.T, rules int64) (c boardOfFive) {
	var others []*nodetest.House
	c.street, c.ana, others = nodetest.OnRules(t, rules, "Bo", "Di", "Eve")
	c.bo = others[0]
	c.di = others[1]
	c.eve = others[2]
	c.houses = append([]*nodetest.House{c.ana}, others...)
	nodetest.Decide([]string{"board:Board,5,24,all,500 euro,5000"}, c.houses...)
	nodetest.Decide([]string{"office:Ana,board", "office:Bo,board", "office:Di,board", "office:Eve,board"}, c.houses...)
	c.people = []*webtest.User{webtest.OpenAsMember(t, c.ana)}
	c.meeting = c.callBoard()
	return c
}

// addItem puts a motion with one effect on the agenda.
func (c boardOfFive) addItem(effect string) record.ID {
	id := c.ana.Does(decide.OpenProposal{Title: "Fridge", Meeting: c.meeting, Effects: []string{effect}})
	c.sync()
	return id
}

// showOfHands concludes an item with the votes in the room, each as NAME=CHOICE.
func showOfHands(item record.ID, votes ...string) decide.ConcludeItem {
	room := &decide.BoardVotes{}
	for _, vote := range votes {
		director, choice, _ := strings.Cut(vote, "=")
		room.Votes = append(room.Votes, decide.DirectorVote{Director: director, Choices: []string{choice}})
	}
	return decide.ConcludeItem{Proposal: item.String(), Room: room}
}

// TestYesThatNobodySawIsNoSignature has Di choose yes and then no while she is offline. Rules 7 would take her yes
// for the third signature, so the officers can end the vote only after the upgrade.
func TestYesThatNobodySawIsNoSignature(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, rules := range []int64{7, member.Rules} {
		c := newBoardOfFive(t, rules)
		id := c.addItem("budget:anyone,490 euro,Fridge")
		c.street.Part(c.di)
		c.di.Votes(id, proposal.Yes)
		c.di.Votes(id, proposal.No)
		c.houses = []*nodetest.House{c.ana, c.bo, c.eve}
		conclude := showOfHands(id, "Ana=yes", "Bo=yes", "Di=no", "Eve=yes")
		if rules == 7 {
			c.ana.Refuses(conclude, "board/unseen-yes")
			c.bo.Refuses(conclude, "board/unseen-yes")
			nodetest.Decide([]string{"rules:" + strconv.Itoa(member.Rules)}, c.houses...)
		}
		c.both(conclude)
		c.street.Meet(c.ana, c.di)
		nodetest.AwaitSame(c.ana, c.di)
		if n := c.ana.See().State.Ledger.Budgets.Len(); n != 0 {
			t.Errorf("rules %d: got %d budgets, want none", rules, n)
		}
		d := webtest.OpenAsMember(t, c.di)
		decision, item := "/decisions/"+id.String(), "/items/"+id.String()
		webtest.CheckPageTexts(t, d, decision, "Confirmed by Ana and Bo.", "Late votes", "!Passed")
		webtest.CheckPageTexts(t, d, item, "Confirming is final")
		d.Post(item, "do", "witness")
		nodetest.AwaitSame(c.ana, c.di)
		webtest.CheckPageTexts(t, d, decision, "Passed", "Confirmed by Ana, Bo and Di.")
	}
}

func TestRules7ConcludeWhatNeedsNoFurtherYes(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardOfFive(t, 7)
	carried := []string{"Ana=yes", "Bo=yes", "Di=no", "Eve=yes"}
	wantStatus := func(what string, id record.ID, want proposal.Status) {
		t.Helper()
		if p, _ := c.ana.See().State.Proposals.Proposals.Get(id); p.Status != want {
			t.Errorf("%s is %s, want %s", what, p.Status, want)
		}
	}

	defeated := c.addItem("budget:anyone,490 euro,Fridge")
	c.both(showOfHands(defeated, "Ana=yes", "Bo=yes", "Di=no", "Eve=no"))
	wantStatus("a defeated purchase", defeated, proposal.StatusRejected)

	task := c.addItem("task:Eve,Ask for prices")
	c.both(showOfHands(task, carried...))
	wantStatus("a task", task, proposal.StatusPassed)

	signed := c.addItem("budget:anyone,300 euro,Fridge")
	page := c.people[0].PostExpecting("/items/"+signed.String()+"/end", http.StatusConflict, "do", "close",
		"vote-"+c.ana.Whom("Ana"), "yes", "vote-"+c.ana.Whom("Bo"), "yes", "vote-"+c.ana.Whom("Eve"), "yes")
	webtest.WantText(t, page, "too few board members have voted yes in the app", "upgrade of the rules")
	c.do(c.eve, decide.Vote{Proposal: signed.String(), Option: "yes"})
	c.both(showOfHands(signed, carried...))
	wantStatus("a purchase with a third yes in the app", signed, proposal.StatusPassed)
}
