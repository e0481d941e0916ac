package main

import (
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

// otherMeanings lists the commands in which the name of one of [flagSynonyms] means something else.
var otherMeanings = map[string]string{
	"to":    "bank enter,bill send,entry add", // a recipient
	"since": "history",                        // an edit
	"paper": "meeting conclude,meeting count", // paper ballots
	"all": "bank confirm,client job list,client list,hours confirm,hours from-shifts," +
		"invite list,listing list,news,order owed list,service,up", // things, not people
}

func TestOneSpellingIsShownForEachMeaning(t *testing.T) {
	for _, c := range commandsBelow(translatedRoot("en")) {
		path := strings.Join(argsOf(c), " ")
		if usual := cli.UsualVerbs[c.Name()]; usual != "" {
			t.Errorf("%s should be called %s", path, usual)
		}
		for synonym, usual := range flagSynonyms {
			if c.LocalFlags().Lookup(synonym) != nil && !slices.Contains(strings.Split(otherMeanings[synonym], ","), path) {
				t.Errorf("%s has --%s for --%s", path, synonym, usual[0])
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

func TestSynonymsAreRefusedWithTheNameToUse(t *testing.T) {
	hints := map[string]string{
		"found --name Mill --as Ana":    "coop create",
		"member admit Bo":               "coop member approve",
		"ledger reverse abc --amount 1": "coop ledger refund",
		"comment delete abc":            "coop comment withdraw",
		"invite take-back abc":          "coop invite remove",
		"bank enter 5 --date today":     "--day",
		"shift join abc --date 2":       "--number",
		"order open --closes tomorrow":  "--until",
		"vote abc yes --reason Cheap":   "--note",
		"listing list --newest":         "--sort",
	}
	for _, c := range commandsBelow(translatedRoot("en")) {
		for _, synonym := range c.SuggestFor {
			hints[strings.Join(argsOf(c.Parent(), synonym), " ")] = c.CommandPath()
		}
	}
	for typed, meant := range hints {
		_, errs, status := Execute("", append([]string{"--home", t.TempDir()}, strings.Fields(typed)...)...)
		if status != cli.ExitUsage || !strings.HasSuffix(errs, "did you mean: "+meant+"\n") {
			t.Errorf("coop %s: got status %d and %q, want a usage error that names %s", typed, status, errs, meant)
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
