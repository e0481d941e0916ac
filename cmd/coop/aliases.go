package main

import (
	"strings"

	"github.com/spf13/cobra"
)

// aliases gives commands the other names that people are likely to try.
var aliases = map[string][]string{
	"found":             {"create"},
	"up":                {"start"},
	"down":              {"stop"},
	"member":            {"members", "people"},
	"member admit":      {"approve"},
	"member refuse":     {"reject"},
	"member waiting":    {"requests"},
	"invite take-back":  {"revoke"},
	"device":            {"devices"},
	"device revoke":     {"remove"},
	"words":             {"phrase"},
	"listing":           {"listings", "offers"},
	"listing add":       {"create", "post"},
	"comment withdraw":  {"delete"},
	"ledger reverse":    {"refund"},
	"ledger instalment": {"installment"},
	"proposal":          {"proposals", "decisions"},
	"proposal open":     {"create"},
	"status":            {"todo"},
	"news":              {"notifications"},
	"trouble":           {"problems"},
	"bundle write":      {"export"},
	"bundle read":       {"import"},
}

func addAliases(root *cobra.Command) {
	for path, names := range aliases {
		c := mustFind(root, path)
		c.Aliases = append(c.Aliases, names...)
	}
}

// mustFind returns the command with a path such as "member list", which must exist.
func mustFind(root *cobra.Command, path string) *cobra.Command {
	c, rest, err := root.Find(strings.Fields(path))
	if err != nil || len(rest) > 0 {
		panic("there is no command " + path)
	}
	return c
}
