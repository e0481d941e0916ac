package decideapi

// ForgetSignedMinutes empties the cache, so that a test sees the minutes worked out again.
func ForgetSignedMinutes() {
	signedCopies.Lock()
	defer signedCopies.Unlock()
	clear(signedCopies.all)
}
