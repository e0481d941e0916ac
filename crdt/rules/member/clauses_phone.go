package member

import (
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// AppAddress is the clause with the address at which the co-op hosts the phone app, or "" if it hosts none. Whoever
// controls that address supplies the code that holds members' keys, so the members decide it. No rule reads it.
const AppAddress = "app-address"

// maxAppAddressLen leaves room for an invitation in the same QR code.
const maxAppAddressLen = 128

// phoneClauses are the clauses that concern phones.
var phoneClauses = []Clause{{Name: AppAddress, Kind: ClauseText, Max: maxAppAddressLen, Added: &Addition{
	Since: 2, Group: reason.New("bylaw/group-phones"), Label: reason.New("bylaw/app-address"),
}}}

// appAddress matches an HTTPS origin followed by a slash, and captures the port and whatever follows. It admits no
// user name and only ASCII, so an address cannot look like another site's.
var appAddress = lazy.Regexp(
	`^https://(?:[a-z0-9][a-z0-9-]*(?:\.[a-z0-9][a-z0-9-]*)*|\[[0-9a-f:]+\])(?::([1-9][0-9]*))?/(.*)$`)

// checkAppAddress validates a value of [AppAddress].
func checkAppAddress(address string) error {
	if address == "" {
		return nil
	}
	parts := appAddress().FindStringSubmatch(address)
	if parts == nil {
		return reason.New("app/address", address)
	}
	if _, err := strconv.ParseUint(parts[1], 10, 16); err != nil && parts[1] != "" {
		return reason.New("app/address", address)
	}
	if parts[2] != "" {
		return reason.New("app/address-path", address)
	}
	return nil
}

// TidyAppAddress turns what a user typed into a value of [AppAddress], by adding the scheme and the final slash and
// converting it to lower case. If that does not make it valid, TidyAppAddress returns the error.
func TidyAppAddress(typed string) (string, error) {
	address := strings.ToLower(strings.TrimSpace(typed))
	if address == "" {
		return "", nil
	}
	if !strings.Contains(address, "://") {
		address = "https://" + address
	}
	if strings.Count(address, "/") == len("//") {
		address += "/"
	}
	return address, checkAppAddress(address)
}

// AppLink returns the URL that opens an invitation code in the co-op's phone app, or "" if the co-op hosts none. The
// code is in the fragment, which browsers do not send to the host.
func (b Bylaws) AppLink(code string) string {
	if address := b.Text(AppAddress); address != "" {
		return address + "#" + code
	}
	return ""
}
