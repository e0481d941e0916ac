package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/spf13/cobra"
)

// UsualVerbs maps verbs that people know from other programs to those that commands have.
var UsualVerbs = map[string]string{
	"new": "add", "post": "add", "ls": "list", "view": "show", "get": "show", "update": "edit", "change": "edit",
	"delete": "remove", "rm": "remove", "revoke": "remove", "take-back": "remove",
	"refuse": "decline", "reject": "decline", "admit": "approve", "object": "dispute", "found": "create",
}

// WithSuggestion adds a hint to the error for a name that is no subcommand of c.
func WithSuggestion(err error, c *cobra.Command, name string) error {
	name = strings.ToLower(name)
	if meant := cmp.Or(suggestByMeaning(c, name), suggestBySpelling(c, name)); meant != "" {
		return WithHint(err, "did you mean: %s", meant)
	}
	return seeHelp(err, c)
}

// suggestByMeaning knows areas, synonyms, and the commands one level down: "leave" means "member leave".
func suggestByMeaning(c *cobra.Command, name string) string {
	if c.ContainsGroup(name) {
		return "coop help " + name
	}
	var deeper []string
	for _, sub := range c.Commands() {
		if sub.Name() == cmp.Or(UsualVerbs[name], name) || slices.Contains(sub.SuggestFor, name) {
			return sub.CommandPath()
		}
		for _, below := range sub.Commands() {
			if below.Name() == name || below.HasAlias(name) || slices.Contains(below.SuggestFor, name) {
				deeper = append(deeper, below.CommandPath())
			}
		}
	}
	if len(deeper) > 3 {
		return ""
	}
	return strings.Join(deeper, ", ")
}

// suggestBySpelling returns the closest subcommands. A short name may have only one typo: two make another word.
func suggestBySpelling(c *cobra.Command, name string) string {
	fewest := 1
	if len(name) > 6 {
		fewest = 2
	}
	var closest []string
	for _, sub := range c.Commands() {
		n := countTypos(name, sub.Name())
		for _, alias := range sub.Aliases {
			n = min(n, countTypos(name, alias))
		}
		switch {
		case sub.Hidden:
		case n < fewest:
			fewest, closest = n, []string{sub.CommandPath()}
		case n == fewest:
			closest = append(closest, sub.CommandPath())
		}
	}
	return strings.Join(closest, ", ")
}

// countTypos returns the edit distance, except that an abbreviation or a swap of two neighbours counts as one typo.
func countTypos(typed, name string) int {
	if len(typed) >= 3 && strings.HasPrefix(name, typed) {
		return 1
	}
	for i := 1; i < len(name); i++ {
		if typed == name[:i-1]+name[i:i+1]+name[i-1:i]+name[i+1:] {
			return 1
		}
	}
	return levenshtein.ComputeDistance(typed, name)
}
