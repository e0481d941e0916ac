package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// Flags and forms of arguments that several subjects share.

// CheckOneOf returns a usage error unless a flag's value is empty or among all.
func CheckOneOf(flag, typed string, all ...string) error {
	if typed == "" || slices.Contains(all, typed) {
		return nil
	}
	return UsageError("--%s must be one of %s, not %q", flag, strings.Join(all, ", "), typed)
}

// UnitFlag adds --unit, which selects a currency.
func UnitFlag(c *cobra.Command, unit *string) {
	c.Flags().StringVar(unit, "unit", "", "currency (default: the co-op's first currency)")
}

// CutLastEquals splits NAME=AMOUNT at the last equals sign.
func CutLastEquals(typed string) (name, amount string, ok bool) {
	i := strings.LastIndex(typed, "=")
	if i < 0 {
		return typed, "", false
	}
	return typed[:i], typed[i+1:], true
}

// CutAssignment splits an argument such as "flour=2" at its last equals sign. form is shown if there is none.
func CutAssignment(typed, form string) (name, value string, err error) {
	name, value, ok := CutLastEquals(typed)
	if !ok || name == "" {
		return "", "", UsageError("%q must have the form %s", typed, form)
	}
	return name, value, nil
}

// YesFlag adds --yes and -y, which skip [Terminal.Confirm].
func YesFlag(c *cobra.Command, yes *bool) {
	c.Flags().BoolVarP(yes, "yes", "y", false, "do not ask for confirmation")
}

// IfGiven returns value if the user gave the flag with this name, and otherwise nil.
func IfGiven[T any](c *cobra.Command, flag string, value *T) *T {
	if !c.Flags().Changed(flag) {
		return nil
	}
	return value
}
