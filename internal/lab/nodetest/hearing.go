package nodetest

// Expel has the voters expel a member, and lets the hearing pass on their clocks. The tellers must be among them.
func Expel(name string, voters ...*House) {
	voters[0].t.Helper()
	Decide([]string{"expel:" + name}, voters...)
	AwaitDeadlines(voters...)
}
