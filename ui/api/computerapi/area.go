package computerapi

import "slices"

// Commands lists the commands of this area.
var Commands = slices.Concat(
	deviceCommands,
	hostingCommands,
	reversalCommands,
)
