package remind

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/mail"
	"coop/node/push"
	"coop/node/reminder"
)

const (
	// checkInterval is the time between two looks at a member's reminders, each of which reads many records.
	checkInterval = 5 * time.Minute

	// maxDigests is the limit of emails a day. All but the first need a deadline that ends within deadlineNotice, and
	// so could pass before the next day's email is read.
	maxDigests     = 3
	deadlineNotice = 36 * time.Hour
)

// Run sends reminders until ctx ends. Call it only once.
func (s *Service) Run(ctx context.Context) {
	for ctx.Err() == nil {
		s.sendDue(ctx)
		select {
		case <-ctx.Done():
		case <-s.wake:
		case <-time.After(time.Minute):
		}
	}
}

// sendDue serves the members whose turn it is.
func (s *Service) sendDue(ctx context.Context) {
	account, err := s.cfg.Folder.Account()
	var due []record.ID
	s.mu.Lock()
	if account != s.account { // members may be waiting for their confirmation emails
		s.account = account
		clear(s.checked)
	}
	for id := range s.members {
		if now := s.cfg.Now(); now.Sub(s.checked[id]).Abs() >= checkInterval {
			due, s.checked[id] = append(due, id), now
		}
	}
	s.mu.Unlock()
	if err != nil && due != nil {
		s.cfg.Log.Warn("no email is sent", "error", err)
	}
	s.checkLogin(ctx, account)
	for _, id := range due {
		if err := s.serve(ctx, id, account); err != nil {
			s.cfg.Log.Debug("no reminders", "member", id, "error", err)
		}
	}
}

// serve sends what is due to one member.
func (s *Service) serve(ctx context.Context, id record.ID, account mail.Account) error {
	devices, err := s.cfg.Source.Devices(ctx, id)
	if err != nil {
		return err
	}
	if len(devices) == 0 {
		s.forget(id)
		return nil
	}
	m := s.note(id, func(m *subscriber) { m.prune(devices, s.cfg.Now()) })
	now := s.cfg.Now().In(m.Zone.Location())
	mails := m.Email.Address != "" && account != mail.Account{}
	asks := mails && !m.Email.Confirmed && m.Email.Asked.IsZero() && m.Confirmations.allows(now, maxConfirmations)
	digests := mails && m.Email.Confirmed && (!m.Digests.Started || m.mayDigest(now))
	pushes := slices.ContainsFunc(m.Devices, device.takesPushes) &&
		(!m.Pushes.Started || m.Pushes.mayAlert(now, m.Choices))
	if !asks && !digests && !pushes {
		return nil
	}
	list, err := s.cfg.Source.List(ctx, devices[0], m.ignored(), m.writer().language.In(now.Location()))
	if err != nil {
		return err
	}
	if pushes {
		m.Pushes.alert(now, list, m.Choices, func(a alert) bool { return s.push(ctx, m, a) })
		s.note(id, func(current *subscriber) { current.Pushes = m.Pushes })
	}
	if asks {
		s.askToConfirm(ctx, account, m, list.Coop, now)
	}
	if digests {
		s.sendDigest(ctx, account, m, list, now)
	}
	return nil
}

func (m *subscriber) writer() writer { return writerFor(m.Choices.Language) }

func (m *subscriber) mayDigest(now time.Time) bool {
	return !m.Choices.Quiet.Contains(now) && m.Digests.allows(now, maxDigests)
}

// push sends an alert to each of a member's phones, and reports whether any service took it.
func (s *Service) push(ctx context.Context, m subscriber, a alert) (sent bool) {
	send := s.cfg.Pusher.Send
	if a.urgent {
		send = s.cfg.Pusher.SendUrgent
	}
	for _, d := range m.Devices {
		if !d.takesPushes() {
			continue
		}
		switch err := send(ctx, push.Subscription(d.Push), encode(a), a.lifetime); {
		case err == nil:
			d.State, sent = reminder.On, true
		case errors.Is(err, push.ErrGone):
			d.State = reminder.Ended
		default:
			d.State = reminder.Failing
			s.cfg.Log.Warn("a push message was not sent", "member", m.ID, "error", err)
		}
		s.note(m.ID, func(current *subscriber) {
			if entry := current.device(d.Key); entry.Push == d.Push {
				entry.State = d.State
			}
		})
	}
	return sent
}

func (s *Service) askToConfirm(ctx context.Context, account mail.Account, m subscriber, coop string, now time.Time) {
	message := m.writer().confirmation(coop, s.link(confirmPath, m), s.link(unsubscribePath, m))
	sent := s.mail(ctx, account, m, message, now)
	s.note(m.ID, func(current *subscriber) {
		current.Confirmations.count(now, sent)
		if sent && current.Email.Token == m.Email.Token {
			current.Email.Asked = now
		}
	})
}

func (s *Service) sendDigest(ctx context.Context, account mail.Account, m subscriber, list List, now time.Time) {
	fresh := m.Digests.untold(list.Items, m.Choices)
	pressing := slices.ContainsFunc(fresh, func(item reminder.Item) bool {
		return item.Until.After(now) && item.Until.Sub(now) < deadlineNotice
	})
	if fresh != nil && m.mayDigest(now) && (m.Digests.sentToday(now) == 0 || (pressing && m.Digests.rested(now))) {
		waiting := slices.DeleteFunc(slices.Clone(list.Items), func(item reminder.Item) bool {
			return item.Kind == reminder.Event || !m.Digests.told(item) || !m.Choices.Wants(item.Topic)
		})
		message := m.writer().digest(list, fresh, waiting, s.link(unsubscribePath, m))
		m.Digests.attempted(now, fresh, s.mail(ctx, account, m, message, now))
	}
	s.note(m.ID, func(current *subscriber) { current.Digests = m.Digests })
}

// mail sends a message to a member, and reports whether the server took it.
func (s *Service) mail(ctx context.Context, a mail.Account, m subscriber, message mail.Message, now time.Time) bool {
	if s.login.account == a && s.login.Failed && !s.login.rested(now) {
		return false
	}
	message.To, message.Date = m.Email.Address, now
	err := a.Send(ctx, message)
	s.noteLogin(a, err)
	if err == nil {
		return true
	}
	private := strings.NewReplacer(m.Email.Address, "ADDRESS", m.Email.Token, "TOKEN") // servers quote what they refuse
	s.cfg.Log.Warn("an email was not sent", "member", m.ID, "error", private.Replace(err.Error()))
	return false
}
