package mesh

import (
	"strings"
	"testing"
	"time"

	"coop/internal/lab/netlab"
	"coop/internal/lab/tier"
)

// villages is a co-op in two places, each with a local network. Ana and Eli live on the ridge, and Bo, Chi and Dee in
// the valley. Ana and Bo have the radios and pass the drive. They are tellers, and so is Chi, who is away: nothing is
// confirmed without both villages.
type villages struct {
	t                      *testing.T
	ana, eli, bo, dee, chi *computer
	present                []*computer
	radio                  *netlab.Link
	drive                  drive
	today                  int
	lastDays               map[string]int // the day on which each vote is due to end, by its ID
}

var packetRadio = netlab.Quality{Rate: 9600, Delay: 300 * time.Millisecond}

func TestTwoVillagesDecideAlikeForAMonth(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	v := foundVillages(t)
	ana, eli, bo, dee, chi := v.ana, v.eli, v.bo, v.dee, v.chi
	var seed, van, well string

	v.on(1, "each village trades alone", func() {
		eli.do("listing", "add", "--offer", "--title", "Goat cheese", "--price", "4 euro")
		dee.do("listing", "add", "--offer", "--title", "Barley", "--price", "3 euro")
		eli.do("pay", "Dee", "3")
		seed = v.propose(dee, "Buy seed together", 8)
	})
	v.on(3, "the radio works", func() {
		v.wantBalance(dee, "0.00")
		v.useRadio()
		v.wantBalance(dee, "3.00")
		if !strings.Contains(dee.do("listing", "list"), "Goat cheese") {
			t.Error("Dee does not see Eli's listing")
		}
	})
	v.on(5, "the ridge opens a long vote", func() {
		ana.do("vote", seed, "yes")
		van = v.propose(eli, "Sell the van", 14)
		dee.do("pay", "Eli", "4")
	})
	v.on(7, "Bo's computer boots in 1970, and reads the drive", func() {
		bo.down()
		bo.setClockTo1970()
		bo.up()
		v.carryDrive()
		if got := bo.status().Clock.Code; got != "clock/before-coops" {
			t.Errorf("Bo's clock warning is %q", got)
		}
		bo.setClock(7 * day)
		bo.await("Bo's node notices", func() bool { return bo.status().Clock.Code == "" })
		bo.do("vote", van, "no")
	})
	v.on(8, "the radio fails during a backlog", func() {
		const backlog = 300
		before := bo.status().Records
		ana.importListings(backlog)
		v.radio.Up(packetRadio)
		bo.await("listings arrive", func() bool { return bo.status().Records >= before+20 })
		v.radio.Down()
		bo.down()
		if kept := bo.status().Records - before; kept < 20 || kept >= backlog {
			t.Errorf("Bo kept %d records, want a part of %d", kept, backlog)
		}
		bo.up()
	})
	v.on(14, "the drive brings the rest", func() {
		well = v.propose(ana, "Dig a well", 10)
		v.carryDrive()
		bo.do("vote", well, "no")
	})
	v.on(18, "the radio carries the deciding vote on the last day", func() {
		dee.do("vote", van, "yes")
		ana.do("pay", "Bo", "7")
		v.useRadio()
		v.wantOutcome(seed, "passed")
	})
	for week, due := range []int{2, 3} {
		v.on(21+7*week, "the drive comes after a deadline", func() {
			v.carryDrive()
			if a, b := ana.votesClosed(), bo.votesClosed(); a != due || b != due {
				t.Errorf("Ana has closed %d votes and Bo %d, want %d", a, b, due)
			}
		})
	}

	v.present = append(v.present, chi)
	v.on(30, "Chi returns", func() {
		chi.await("Chi has caught up", func() bool { return agree(chi, bo) })
		chi.do("pay", "Ana", "2")
		v.useRadio()
		v.wantOutcome(seed, "passed")
		v.wantOutcome(van, "passed")
		v.wantOutcome(well, "rejected")
		for c, balance := range map[*computer]string{ana: "-5.00", eli: "1.00", bo: "7.00", dee: "-1.00", chi: "-2.00"} {
			v.wantBalance(c, balance)
			if problems := c.do("trouble") + c.status().Clock.Code; problems != "" {
				t.Errorf("%s has problems: %s", c.name, problems)
			}
		}
	})
}

func foundVillages(t *testing.T) *villages {
	program := buildProgram(t)
	person := func(name string) *computer { return newComputer(t, program, name) }
	v := &villages{t: t, lastDays: map[string]int{},
		ana: person("Ana"), eli: person("Eli"), bo: person("Bo"), dee: person("Dee"), chi: person("Chi")}
	all := []*computer{v.ana, v.eli, v.bo, v.dee, v.chi}
	v.drive = found(v.ana, all[1:]...)
	for _, c := range all {
		c.do("accept", "--always", "20")
	}
	v.drive.electTellers(v.ana, v.eli, v.bo, v.chi)
	cable(1, v.ana, v.eli)
	cable(2, v.bo, v.dee)
	cable(3, v.bo, v.chi)
	v.radio, v.present = netlab.NewLink(v.ana.Host, nearIP, v.bo.Host, farIP, 1), all
	v.on(0, "the radios are set up", func() {
		v.bo.dial(v.ana, nearIP)
		settle(all...)
	})
	v.radio.Down()
	v.present = all[:4]
	return v
}

// on switches the computers on for one day of the month, and checks in the evening that no vote has ended early.
func (v *villages) on(today int, what string, events func()) {
	v.t.Helper()
	start := time.Now()
	defer func() { v.t.Logf("day %d: %s (%.0f s)", today, what, time.Since(start).Seconds()) }()
	v.today = today
	for _, c := range v.present {
		c.setClock(time.Duration(today) * day)
		c.up()
	}
	events()
	v.syncNeighbours()
	for _, c := range v.present {
		v.checkVotes(c)
		c.down()
	}
}

func (v *villages) syncNeighbours() {
	v.t.Helper()
	v.ana.await("the ridge agrees", func() bool { return agree(v.ana, v.eli) })
	v.bo.await("the valley agrees", func() bool { return agree(v.bo, v.dee) })
}

// carryDrive takes the drive to the valley and back.
func (v *villages) carryDrive() {
	v.syncNeighbours()
	v.drive.visit(v.ana, v.bo, v.ana)
}

// useRadio keeps the link up until everyone present agrees and nothing is pending.
func (v *villages) useRadio() {
	v.t.Helper()
	v.radio.Up(packetRadio)
	settle(v.present...)
	v.radio.Down()
}

func (v *villages) propose(c *computer, title string, days int) (id string) {
	id = c.propose(title, days)
	v.lastDays[id] = v.today + days
	return id
}

// checkVotes checks that the votes that c knows are open until their last day. One teller cannot end a vote, so it also
// checks that none has tried to.
func (v *villages) checkVotes(c *computer) {
	v.t.Helper()
	log, due := c.do("log"), 0
	for id, lastDay := range v.lastDays {
		if v.today >= lastDay {
			due++
		} else if strings.Contains(log, id) && c.outcome(id) != "open" {
			v.t.Fatalf("day %d: for %s, a vote until day %d is %s", v.today, c.name, lastDay, c.outcome(id))
		}
	}
	if closed := c.votesClosed(); closed > due {
		v.t.Fatalf("day %d: %s has closed %d votes, but %d are due", v.today, c.name, closed, due)
	}
}

// votesClosed counts the records in which c, as a teller, has said that a vote's time is over. One record can close
// several votes, so the story has them end in different weeks.
func (c *computer) votesClosed() (n int) {
	for line := range strings.Lines(c.do("log")) {
		if columns := strings.Split(line, "\t"); columns[2] == c.name && strings.HasSuffix(columns[4], "/close") {
			n++
		}
	}
	return n
}

func (v *villages) wantOutcome(proposal, want string) {
	v.t.Helper()
	for _, c := range v.present {
		c.await("the vote ends for "+c.name, func() bool { return c.outcome(proposal) != "open" })
		if got := c.outcome(proposal); got != want {
			v.t.Errorf("for %s, the vote until day %d is %s, want %s", c.name, v.lastDays[proposal], got, want)
		}
	}
}

func (v *villages) wantBalance(c *computer, want string) {
	v.t.Helper()
	if got := c.status().Balances[0].Committed; got != want {
		v.t.Errorf("%s's confirmed balance is %s, want %s", c.name, got, want)
	}
}
