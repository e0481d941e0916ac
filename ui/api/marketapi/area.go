package marketapi

import "slices"

// Commands lists the commands of this area.
var Commands = slices.Concat(
	dealCommands,
	listingCommands,
)
