package cli

import (
	"slices"

	"coop/crdt/reason"
	"coop/ui/api"
)

// An update replaces the program, but not a node that is running. Commands still use that node, because most of them
// work with it, and ask the user to restart it.

// unknownToNode lists the codes with which a node rejects a request of another version.
var unknownToNode = []string{"request/route", "request/field", "request/json"}

// compareVersions notes whether the node that answered c runs another version. It returns err, with the advice to
// restart if that is the likely cause.
func (t *Terminal) compareVersions(c *api.Client, err error) error {
	program, answered := c.NodeProgram()
	if !answered || program == t.Program.agent() || t.Program.Version == "" {
		return err
	}
	if err != nil && slices.Contains(unknownToNode, api.AsError(err).Code) {
		return WithHint(err, "another version of Coop is still running. Restart it with `coop down`, then `coop up`")
	}
	t.restartDue.Store(true)
	return err
}

// TakeRestartAdvice returns the advice to restart the node, or nil if this command has not met one of another version.
// It returns the advice only once, so a command that includes it in its result does not end with a warning too.
func (t *Terminal) TakeRestartAdvice() *api.Said {
	if !t.restartDue.Swap(false) {
		return nil
	}
	return &t.Localize(reason.New("node/other-version")).Said
}
