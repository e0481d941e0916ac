package main

import (
	"fmt"
	"strings"

	"coop/ui/api"
)

// printAgendaItem prints what a meeting has done with a proposal. The item may be nil.
func printAgendaItem(t *terminal, i *api.AgendaItem) {
	if i == nil {
		return
	}
	t.printFields("procedure", formatMessage(i.Procedure), "result", formatMessage(i.Outcome),
		"next step", formatMessage(i.Next), "closed by", joinNames(i.Closing), "demands", joinNames(i.Demands))
	if i.Quorum != nil {
		t.printFields("quorum", formatMessage(i.Quorum.Sentence))
	}
	for _, b := range i.ProxyBallots {
		t.printFields("by proxy", t.tr("%s for %s", b.Holder.Name, b.Voter.Name)+": "+line(b.Text))
	}
	if i.Count != nil {
		printRoomCount(t, *i.Count)
	}
	for _, count := range i.CountsWaiting {
		t.printFields("to confirm", t.id(count.Record.String())+" "+joinNames(count.Signers))
		printRoomCount(t, count)
	}
}

func printRoomCount(t *terminal, count api.RoomCount) {
	for _, total := range count.Totals {
		t.printFields("counted", fmt.Sprint(total.Votes, " × ", line(total.Label)))
	}
	for _, total := range count.RunOff {
		t.printFields("run-off", fmt.Sprint(total.Votes, " × ", line(total.Label)))
	}
	if count.Lot > 0 {
		t.printFields("lot", fmt.Sprint(count.Lot))
	}
}

// printItemProgress prints an item's result, and warns of a count that final minutes would discard. It ignores nil.
func printItemProgress(t *terminal, i *api.AgendaItem) {
	if i == nil {
		return
	}
	t.printFields("result", formatMessage(i.Outcome))
	for _, count := range i.CountsWaiting {
		t.printFields("to confirm", t.id(count.Record.String())+" "+joinNames(count.Signers))
		t.note("! this count needs a second signature before the minutes are signed")
	}
}

// warnOfWaitingCounts names the proposals with a count that final minutes would discard.
func warnOfWaitingCounts(t *terminal, m api.Meeting) {
	for _, p := range m.Polls {
		if p.Item != nil && len(p.Item.CountsWaiting) > 0 {
			t.note("! a count of %q needs a second signature before the minutes are final", p.Title)
		}
	}
}

// printRoom prints a meeting's quorum, and the attendance lists that need a second signature.
func printRoom(t *terminal, m api.Meeting) {
	if m.Quorum != nil && m.Status != "upcoming" {
		t.printFields("quorum", formatMessage(m.Quorum.Sentence))
	}
	for _, list := range m.ListsWaiting {
		t.printFields("to confirm", t.id(list.Record.String())+" "+joinNames(list.Signers),
			"present", joinNames(list.Present))
		for _, p := range list.Proxies {
			t.printFields("by proxy", t.tr("%s for %s", p.Holder.Name, p.Voter.Name))
		}
	}
}

func printMinutes(t *terminal, m api.MeetingMinutes) {
	fmt.Fprintf(t.out, "%s\n%s.\n", line(m.Heading), line(m.Notice))
	printMinutesParts(t, m.Parts)
}

func printNotice(t *terminal, n api.MeetingNotice) {
	fmt.Fprintln(t.out, line(n.Heading))
	printMinutesParts(t, n.Parts)
}

// printMinutesParts quotes what members wrote, so that it cannot pass for a result.
func printMinutesParts(t *terminal, parts []api.MinutesPart) {
	for _, p := range parts {
		if fmt.Fprintln(t.out); p.Heading != "" {
			fmt.Fprintln(t.out, line(p.Heading))
		}
		for text := range strings.Lines(p.Text) {
			fmt.Fprintln(t.out, "  >", line(strings.TrimSuffix(text, "\n")))
		}
		for _, f := range p.Facts {
			fmt.Fprintf(t.out, "  %s: %s\n", line(f.Label), line(f.Value))
		}
		for _, table := range p.Tables {
			fmt.Fprintf(t.out, "  %s\n", line(strings.Join(table.Head, " / ")))
			for _, row := range table.Rows {
				fmt.Fprintf(t.out, "    %s\n", line(strings.Join(row, ": ")))
			}
		}
	}
}
