package words

// apiMessages has the messages about version 1 of the API.
var apiMessages = Table{
	"node/older-version": {
		Text:   "an older version of Coop is running for this data folder",
		Hint:   "stop it with `coop down`, then run `coop upgrade`",
		Status: Unavailable,
	},
}
