package host

import (
	"coop/crdt/rules/member"
	"coop/node/start"
)

// DirOfInvite returns the data folder that has asked to join with an invitation, given as a code or a link.
func (h *Host) DirOfInvite(code string) (dir string, ok bool) {
	invite, err := member.ParseInvite(start.FindCode(code))
	if err != nil {
		return "", false
	}
	key := invite.Key().Public()
	for _, folder := range h.List() {
		if folder.Window.Origin.Invite == key {
			return folder.Dir, true
		}
	}
	return "", false
}
