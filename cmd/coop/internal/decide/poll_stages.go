package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/layout"
	"coop/crdt/rules/tally"
	"coop/ui/api/decideapi"
)

// printCount prints the stages of an election or the comparisons of a ranked poll, and any lots. The names are those
// of the options, in order. Unless the count decided the poll, nobody is called elected.
func printCount(t *cli.Terminal, names []string, d decideapi.CountDetails, decided bool) {
	switch {
	case d.Pairwise != nil:
		printRanking(t, names, d)
	case len(d.Stages) > 0:
		t.PrintFields("quota", t.Number(d.Quota))
		printStages(t, names, d.Stages, decided)
	}
	if len(d.Lots) == 0 {
		return
	}
	fmt.Fprintf(t.Out, "\n%s\n", t.Tr("Seed for lots: %s", d.Seed))
	for _, lot := range d.Lots {
		if lot.Stage > 0 {
			fmt.Fprintln(t.Out, t.Tr("Lot for stage %d (the lowest value wins):", lot.Stage))
		} else {
			fmt.Fprintln(t.Out, t.Tr("Lot (the lowest value wins):"))
		}
		for i, option := range lot.Options {
			fmt.Fprintf(t.Out, "  %s  %s\n", lot.Hashes[i], cli.Line(names[option-1]))
		}
	}
}

// printStages says what happened at each stage of an election, then prints every candidate's votes.
func printStages(t *cli.Terminal, names []string, stages []decideapi.CountStage, decided bool) {
	fmt.Fprintln(t.Out)
	columns := [][]string{slices.Concat([]string{""}, names, []string{t.Tr("Not transferable")})}
	excluded := map[int]bool{}
	for _, s := range stages {
		heading := t.Tr("Stage %d", s.Stage)
		fmt.Fprintf(t.Out, "%s: %s\n", heading, cli.Line(describeStage(t, names, s, decided)))
		if s.Action == string(tally.Exclusion) {
			excluded[s.From] = true
		}
		column := []string{heading}
		for i, votes := range s.Votes {
			votes = t.Number(votes)
			if excluded[i+1] {
				votes = "-"
			}
			column = append(column, votes)
		}
		columns = append(columns, append(column, t.Number(s.NonTransferable)))
	}
	printColumns(t, columns)
}

func describeStage(t *cli.Terminal, names []string, s decideapi.CountStage, decided bool) string {
	var sentences []string
	switch tally.Action(s.Action) {
	case tally.Surplus:
		sentences = append(sentences, t.Tr("The surplus of %s is transferred.", names[s.From-1]))
	case tally.Exclusion:
		sentences = append(sentences, t.Tr("%s has the fewest votes and is eliminated.", names[s.From-1]))
	default:
		sentences = append(sentences, t.Tr("First preferences are counted."))
	}
	if s.ByLot {
		sentences = append(sentences, t.Tr("A lot broke the tie."))
	} else if s.ByEarlierStage {
		sentences = append(sentences, t.Tr("The votes at an earlier stage broke the tie."))
	}
	if len(s.Elected) > 0 && !decided {
		sentences = append(sentences, t.Tr("Leading: %s.", nameOptions(t, names, s.Elected)))
	} else if len(s.Elected) > 0 {
		sentences = append(sentences, t.Tr("Elected: %s.", nameOptions(t, names, s.Elected)))
	}
	return strings.Join(sentences, " ")
}

// printRanking prints the places of a ranked poll and the two tables that explain them.
func printRanking(t *cli.Terminal, names []string, d decideapi.CountDetails) {
	fmt.Fprintln(t.Out)
	place := 1
	for _, s := range d.Stages {
		fmt.Fprintf(t.Out, "%s\n", cli.Line(t.Tr("Place %d: %s", place, nameOptions(t, names, s.Unbeaten))))
		place += len(s.Unbeaten)
	}
	printPairs(t, t.Tr("Voters who prefer the option in the row to the option in the column:"), names, d.Pairwise)
	printPairs(t, t.Tr("Strongest path from the option in the row to the option in the column:"), names, d.Strengths)
}

func printPairs(t *cli.Terminal, title string, names []string, pairs [][]int) {
	fmt.Fprintf(t.Out, "\n%s\n", title)
	columns := [][]string{{""}}
	for b, name := range names {
		heading := fmt.Sprintf("(%d)", b+1)
		columns[0] = append(columns[0], heading+" "+name)
		column := []string{heading}
		for a := range names {
			column = append(column, t.Number(strconv.Itoa(pairs[a][b])))
		}
		column[b+1] = "-"
		columns = append(columns, column)
	}
	printColumns(t, columns)
}

// printColumns prints a column of labels and right-aligned columns of numbers. Unlike [cli.Terminal.PrintTable] it
// never cuts a cell: columns that do not fit continue in another block, which repeats the labels.
func printColumns(t *cli.Terminal, columns [][]string) {
	labels := make([]string, len(columns[0]))
	for i, label := range columns[0] {
		labels[i] = cli.Line(label)
	}
	for rest := columns[1:]; len(rest) > 0; {
		rows, used := make([]string, len(labels)), layout.Widest(labels)
		for i, label := range labels {
			rows[i] = layout.Pad(label, used)
		}
		for first := true; len(rest) > 0; first, rest = false, rest[1:] {
			width := layout.Widest(rest[0]) + 2
			if used += width; used > cmp.Or(t.Width, cli.DefaultWidth) && !first {
				break
			}
			for i, cell := range rest[0] {
				rows[i] += fmt.Sprintf("%*s", width, cell)
			}
		}
		fmt.Fprintf(t.Out, "\n%s\n", strings.Join(rows, "\n"))
	}
}

// nameOptions lists the names of the options with the given numbers, which start at 1.
func nameOptions(t *cli.Terminal, names []string, numbers []int) string {
	var chosen []string
	for _, n := range numbers {
		chosen = append(chosen, names[n-1])
	}
	return t.List(chosen)
}
