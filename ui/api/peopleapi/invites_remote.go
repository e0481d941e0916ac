package peopleapi

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/view"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
)

// InvitationFromAfar says whether an invitation that was made here can be used from another network. It returns nil
// if there is nothing to add, because the code names a computer that is reached without syncing from home.
func InvitationFromAfar(pr *api.Presenter, i member.Invite) *api.Check {
	s := pr.FromHome()
	switch {
	case phoneaddr.In(i) != "":
		return pr.Check("invitation", computer.HealthUnknown, reason.New("afar/invite-has-address"))
	case s.State == reach.Phone:
		return nil
	case !s.On && len(pr.Addrs()) == 0:
		return nil // the node is not running, which is said elsewhere
	}
	health, says := computer.InvitationStatus(s, pr.FromAfar(i))
	if health == computer.HealthBad && namesReachedComputer(pr, s, i) {
		return nil
	}
	return pr.Check("invitation", health, says)
}

// namesReachedComputer reports whether a code has the address of the always-on node, or a public address of a relay
// that serves this computer, or of this computer after it was reached.
func namesReachedComputer(pr *api.Presenter, s reach.Status, i member.Invite) bool {
	if pr.State.People.Bylaws.Text(member.HostName) != "" {
		return true
	}
	reached := pr.Relays()
	if !s.ReachedFromAfar.IsZero() {
		reached = slices.Concat(reached, pr.Addrs())
	}
	return slices.ContainsFunc(i.Addrs, func(a string) bool { return reach.IsPublic(a) && slices.Contains(reached, a) })
}

// NeedsOpenPort reports whether a co-op has the phone app, and no always-on node through which phones would sync.
func NeedsOpenPort(v *view.View) bool {
	if v.State == nil {
		return false
	}
	laws := v.State.People.Bylaws
	return laws.Text(member.AppAddress) != "" && laws.Text(member.HostName) == ""
}

// InvitationForPhones says why a phone on another network cannot use an invitation that was made here. It returns nil
// if one can, or if [InvitationFromAfar] already says that nobody elsewhere can and there is no way round
// that.
func InvitationForPhones(pr *api.Presenter, i member.Invite) *api.Check {
	s := pr.FromHome()
	if s.State == reach.Phone || !NeedsOpenPort(pr.View) || phoneaddr.In(i) != "" || namesReachedComputer(pr, s, i) {
		return nil
	}
	if general := InvitationFromAfar(pr, i); s.Phones.Addr == "" && (general == nil || general.State == api.CheckIll) {
		return nil
	}
	health, says := computer.PhoneInvitationStatus(s)
	return pr.Check("phones", health, says)
}

// PhoneAddr returns the address at which a phone on another network reaches this computer.
func PhoneAddr(pr *api.Presenter) (string, error) {
	addr := pr.FromHome().Phones.Addr
	if addr == "" {
		return "", reason.New("phone/no-open-port")
	}
	return addr, nil
}

// phoneAddrFor returns the address that an invitation is to carry, or "" if it asks for none.
func phoneAddrFor(ctx context.Context, s *api.Server, q InviteRequest) (addr string, err error) {
	if !q.WithAddress {
		return "", nil
	}
	if failed := s.Node.Read(ctx, func(v *view.View) { addr, err = PhoneAddr(s.PresenterOf(v)) }); failed != nil {
		return "", failed
	}
	return addr, err
}

// WithPhoneAddr returns the same invitation with a phone address from [PhoneAddr].
func WithPhoneAddr(code, addr string) (string, error) {
	i, err := member.ParseInvite(code)
	if err != nil {
		return "", err
	}
	return phoneaddr.Add(i, addr).String(), nil
}
