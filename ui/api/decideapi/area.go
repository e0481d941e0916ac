package decideapi

import "slices"

// Commands lists the commands of this area.
var Commands = slices.Concat(
	meetingCommands,
	pollCommands,
	proposalCommands,
	roomCommands,
)
