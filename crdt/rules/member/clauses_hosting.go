package member

import (
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// HostName is the clause with the domain name of the co-op's always-on node, or "" if it has none. The name is followed
// by a port if the node's HTTPS port is not 443. Every device dials it, so the members decide it. No rule reads it.
const HostName = "host-name"

// maxHostNameLen lets the node's addresses fit into [MaxAddrLen] with their peer id.
const maxHostNameLen = 48

var hostingClauses = []Clause{{Name: HostName, Kind: ClauseText, Max: maxHostNameLen, Added: &Addition{
	Since: Hosting.Since(), Group: reason.New("bylaw/group-phones"), Label: reason.New("bylaw/host-name"),
}}}

// hostName matches a domain name and captures its port. The last label starts with a letter, unlike an IP address.
var hostName = lazy.Regexp(`^(?:localhost|(?:[a-z0-9][a-z0-9-]*\.)+[a-z][a-z0-9-]*)(?::([1-9][0-9]*))?$`)

// checkHostName validates a value of [HostName].
func checkHostName(name string) error {
	if name == "" {
		return nil
	}
	if len(name) > maxHostNameLen {
		return reason.New("host/name-long", maxHostNameLen)
	}
	parts := hostName().FindStringSubmatch(name)
	if parts == nil {
		return reason.New("host/name", name)
	}
	if _, err := strconv.ParseUint(parts[1], 10, 16); err != nil && parts[1] != "" {
		return reason.New("host/name", name)
	}
	return nil
}

// TidyHostName turns what a user typed or copied from a browser into a value of [HostName] that is not empty.
func TidyHostName(typed string) (string, error) {
	name := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(typed)), "https://")
	for _, suffix := range []string{"/", ":443", "."} {
		name = strings.TrimSuffix(name, suffix)
	}
	if name == "" {
		return "", reason.New("host/name", typed)
	}
	return name, checkHostName(name)
}

// MayBeTeller reports whether m's status allows a teller's seat.
func (s *State) MayBeTeller(m Member) bool {
	return m.Full() || (m.Status == StatusArchive && s.Has(Hosting))
}
