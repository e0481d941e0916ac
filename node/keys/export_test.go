package keys

// These are exported for the official vectors, which use other lengths and a
// passphrase.
var (
	Encode = encode
	Decode = decode
	Seed   = seed
)
