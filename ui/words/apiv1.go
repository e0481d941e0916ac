package words

// apiv1 has the messages about version 1 of the API.
var apiv1 = Table{
	"node/older-version": {
		Text:   "an older version of Coop is running for this data folder",
		Hint:   "quit it, then open this version to upgrade your data",
		Status: Unavailable,
	},
}
