package booksapi

import "slices"

// Commands lists the commands of this area.
var Commands = slices.Concat(
	allowanceCommands,
	attachmentCommands,
	bankCommands,
	billingCommands,
	booksCommands,
	categoryCommands,
	fundCommands,
	invoiceCommands,
	paymentCommands,
	slipCommands,
	wageCommands,
	yearCommands,
)
