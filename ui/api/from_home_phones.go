package api

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/view"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
)

// needsOpenPort reports whether a co-op has the phone app, and no always-on node through which phones would sync.
func needsOpenPort(v *view.View) bool {
	if v.State == nil {
		return false
	}
	laws := v.State.People.Bylaws
	return laws.Text(member.AppAddress) != "" && laws.Text(member.HostName) == ""
}

// checkPhones says whether phones can sync from home, if that matters in this co-op.
func checkPhones(v *view.View) (string, *reason.Reason) {
	s := v.FromHome()
	if s.State == reach.Phone || !needsOpenPort(v) {
		return CheckUnknown, nil
	}
	health, says := computer.Phones(s)
	return checkStates[health], says
}

// InvitationForPhones says why a phone on another network cannot use an invitation that was made here. It returns nil
// if one can, or if [Presenter.InvitationFromAfar] already says that nobody elsewhere can and there is no way round
// that.
func (pr *Presenter) InvitationForPhones(i member.Invite) *Check {
	s := pr.FromHome()
	if s.State == reach.Phone || !needsOpenPort(pr.View) || phoneaddr.In(i) != "" || pr.namesReachedComputer(s, i) {
		return nil
	}
	if general := pr.InvitationFromAfar(i); s.Phones.Addr == "" && (general == nil || general.State == CheckIll) {
		return nil
	}
	health, says := computer.InvitingPhone(s)
	return pr.check("phones", health, says)
}

// PhoneLink returns the connection link to this computer, or "" unless the co-op has the phone app and this computer
// an open port. The link reveals the computer's address.
func (pr *Presenter) PhoneLink() string {
	addr, people := pr.FromHome().Phones.Addr, pr.State.People
	if addr == "" {
		return ""
	}
	return people.Bylaws.AppLink(phoneaddr.Link(people.Coop, people.Name, addr).String())
}

// PhoneAddr returns the address at which a phone on another network reaches this computer.
func (pr *Presenter) PhoneAddr() (string, error) {
	addr := pr.FromHome().Phones.Addr
	if addr == "" {
		return "", reason.New("phone/no-open-port")
	}
	return addr, nil
}

// phoneAddrFor returns the address that an invitation is to carry, or "" if it asks for none.
func (s *Server) phoneAddrFor(ctx context.Context, q InviteRequest) (addr string, err error) {
	if !q.WithAddress {
		return "", nil
	}
	if failed := s.node.Read(ctx, func(v *view.View) { addr, err = s.presenterOf(v).PhoneAddr() }); failed != nil {
		return "", failed
	}
	return addr, err
}

// WithPhoneAddr returns the same invitation with a phone address from [Presenter.PhoneAddr].
func WithPhoneAddr(code, addr string) (string, error) {
	i, err := member.ParseInvite(code)
	if err != nil {
		return "", err
	}
	return phoneaddr.Add(i, addr).String(), nil
}
