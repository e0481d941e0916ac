package remind

import (
	"context"
	"time"

	"coop/crdt/reason"
	"coop/node/health"
	"coop/node/mail"
)

const (
	// patience is how long sending must have failed before admins are told.
	patience = time.Hour

	// The mail account is tried daily, so that a changed password is noticed before an email is due. After a failure it
	// is tried hourly, which is too rare for a provider to lock it.
	loginInterval      = 24 * time.Hour
	loginRetryInterval = time.Hour
)

// A mailStatus is the outcome of the latest attempt to use an account. A failure would repeat for every member. Trying
// each of them would hold up the pushes, and could make the provider lock the account.
type mailStatus struct {
	account mail.Account
	pace
	loginRefused bool
}

// noteLogin records whether the account worked, given the error of an attempt to use it.
func (s *Service) noteLogin(a mail.Account, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.login.account != a {
		s.login = mailStatus{account: a}
	}
	s.login.loginRefused = reason.Is(err, mail.LoginRefused)
	s.login.count(s.cfg.Now(), !s.login.loginRefused && !reason.Is(err, mail.Unreachable))
}

// checkLogin tries the account if it has not been used for a while.
func (s *Service) checkLogin(ctx context.Context, a mail.Account) {
	interval := loginInterval
	if s.login.Failed {
		interval = loginRetryInterval
	}
	if a == (mail.Account{}) || (a == s.login.account && s.cfg.Now().Sub(s.login.Tried).Abs() < interval) {
		return
	}
	err := a.Try(ctx)
	s.noteLogin(a, err)
	if err != nil {
		s.cfg.Log.Warn("the mail account cannot be used", "error", err)
	}
}

// hasFailedLong reports whether attempts have failed for some time.
func (p pace) hasFailedLong() bool { return p.Failed && p.Tried.Sub(p.FailingSince) >= patience }

// keepsFailing is like [pace.hasFailedLong], but only while there is something to send.
func (p pace) keepsFailing(now time.Time) bool {
	return p.hasFailedLong() && now.Sub(p.Tried) < loginInterval
}

// Health returns the part of a report that concerns email and push.
func (s *Service) Health() (r health.Report) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.cfg.Now()
	if s.login.account == s.account && s.login.hasFailedLong() {
		r.MailFails, r.LoginRefused = s.login.FailingSince, s.login.loginRefused
	}
	for _, m := range s.members {
		if m.Email.Confirmed && m.Digests.keepsFailing(now) {
			r.MailRefused++
		}
		if m.Pushes.Started && m.Pushes.keepsFailing(now) {
			r.PushRefused++
		}
	}
	return r
}
