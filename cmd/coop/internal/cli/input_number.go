package cli

import (
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/internal/parse"
)

// ReadNumbersAlike makes the flags of c and its subcommands read whole numbers and durations with package parse. On its
// own, pflag takes 010 for 8, and refuses 08 and 2d.
func ReadNumbersAlike(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		switch f.Value.Type() {
		case "int", "int64", "intSlice", "uint", "uint16", "uint32", "uint64":
			f.Value = numberValue{f.Value}
		case "duration":
			f.Value = durationValue{f.Value}
		default:
			return
		}
		if f.DefValue == "0s" || f.DefValue == "[]" {
			f.DefValue = "" // or the help would show it, now that pflag does not know the type
		}
	})
	for _, sub := range c.Commands() {
		ReadNumbersAlike(sub)
	}
}

type numberValue struct{ pflag.Value }

func (v numberValue) Set(typed string) error {
	if n, ok := parse.Int[int64](typed); ok {
		typed = strconv.FormatInt(n, 10)
	}
	return v.Value.Set(typed)
}

type durationValue struct{ pflag.Value }

func (v durationValue) Set(typed string) error {
	if d, ok := parse.Duration(typed); ok {
		typed = d.String()
	}
	return v.Value.Set(typed)
}
