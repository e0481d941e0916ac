package main

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
)

// commandsBelow returns the commands below c that the help shows.
func commandsBelow(c *cobra.Command) (all []*cobra.Command) {
	for _, sub := range c.Commands() {
		if !sub.Hidden {
			all = append(append(all, sub), commandsBelow(sub)...)
		}
	}
	return all
}

// argsOf returns the arguments that select c, followed by more.
func argsOf(c *cobra.Command, more ...string) []string {
	return append(strings.Fields(c.CommandPath())[1:], more...)
}

func TestFirstHelpPageFitsAScreen(t *testing.T) {
	page, _, _ := Execute("", "--help")
	if n := strings.Count(page, "\n"); n > 25 || regexp.MustCompile(`.{81}`).MatchString(page) {
		t.Errorf("the page does not fit 25 lines of 80 characters:\n%s", page)
	}
}

func TestEveryCommandIsInTheHelpOfOneArea(t *testing.T) {
	first, _, _ := Execute("", "help")
	var pages string
	for _, area := range regexp.MustCompile(`coop help (\w+)`).FindAllStringSubmatch(first, -1) {
		page, _, _ := Execute("", "help", area[1])
		pages += page
	}
	root := translatedRoot("en")
	for _, c := range root.Commands() {
		if n := strings.Count(pages, "\n  "+c.CommandPath()+" "); n != 1 && !c.Hidden {
			t.Errorf("%s is in %d areas", c.CommandPath(), n)
		}
		if root.ContainsGroup(c.Name()) {
			t.Errorf("an area hides the help of %s", c.CommandPath())
		}
	}
}

// otherMeanings lists the commands in which the name of one of [olderFlags] means something else.
var otherMeanings = map[string]string{
	"to":    "bank enter,bill send,entry add", // a recipient
	"since": "history",                        // an edit
	"paper": "meeting conclude,meeting count", // paper ballots
	"all": "bank confirm,client job list,client list,help,hours confirm,hours from-shifts," +
		"invite list,listing list,news,order owed list,service,up", // things, not people
}

func TestOneSpellingIsShownForEachMeaning(t *testing.T) {
	for _, c := range commandsBelow(translatedRoot("en")) {
		path := strings.Join(argsOf(c), " ")
		if usual := cli.UsualVerbs[c.Name()]; usual != "" {
			t.Errorf("%s should be called %s", path, usual)
		}
		help := strings.Join([]string{c.Use, c.Long, c.Example, c.LocalFlags().FlagUsages()}, "\n")
		for _, row := range olderFlags {
			if c.LocalFlags().Lookup(row.older) != nil && regexp.MustCompile(`--`+row.older+`[^\w-]`).MatchString(help) &&
				!slices.Contains(strings.Split(otherMeanings[row.older], ","), path) {
				t.Errorf("the help of %s has --%s for --%s", path, row.older, row.shown)
			}
		}
	}
}

func TestNoTwoCommandsShareAName(t *testing.T) {
	for _, c := range commandsBelow(translatedRoot("en")) {
		for _, name := range append(c.Aliases, c.Name()) {
			if found := cli.MustFind(c.Parent(), name); found != c {
				t.Errorf("%s selects %s, not %s", name, found.CommandPath(), c.CommandPath())
			}
		}
	}
}

func TestOlderFlagsSetTheShownOnes(t *testing.T) {
	root := translatedRoot("en")
	for _, row := range olderFlags {
		for path := range strings.SplitSeq(row.commands, ",") {
			c := cli.MustFind(root, path)
			shown := c.Flags().Lookup(row.shown)
			want := cmp.Or(shown.NoOptDefVal, "7") // a switch leaves the 7 as an argument
			if err := c.ParseFlags([]string{"--" + row.older, "7"}); err != nil || !shown.Changed || shown.Value.String() != want {
				t.Errorf("%s --%s: --%s is %q, want %q (%v)", path, row.older, row.shown, shown.Value, want, err)
			}
		}
	}
}

func TestEveryCommandIsSuggestedAfterATypo(t *testing.T) {
	for _, c := range commandsBelow(translatedRoot("en")) {
		name := c.Name()
		for _, typed := range []string{name + "x", name[1:2] + name[:1] + name[2:], strings.ToUpper(name)} {
			hint := api.AsError(cli.WithSuggestion(cli.UsageError("unknown"), c.Parent(), typed)).Hint
			if !strings.Contains(hint+",", c.CommandPath()+",") {
				t.Errorf("%q for %s: %s", typed, c.CommandPath(), hint)
			}
		}
	}
}

func TestEveryListTakesALimit(t *testing.T) {
	for _, c := range commandsBelow(translatedRoot("en")) {
		isList := c.Name() == "list" || strings.HasPrefix(c.Short, "List ") && c.Name() != "exit-codes"
		if isList && c.Flags().Lookup("limit") == nil {
			t.Errorf("%s has no --limit: declare it with cli.ListCmd or cli.ListOf", c.CommandPath())
		}
	}
}
