// Package remind sends reminders outside the app. A [Service] runs on the always-on node, and sends email and Web Push
// to all members who ask. A [Desktop] runs on a member's computer, and shows its owner's reminders.
//
// The package decides when to send and remembers what was sent. It does not import the state: what there is to tell
// comes as a [List].
package remind

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"coop/crdt/record"
	"coop/node/mail"
	"coop/node/push"
	"coop/node/reminder"
	"coop/ui/words"
)

// List holds the possible reminders for one member at one moment.
type List struct {
	Coop, Member string          // their names
	Items        []reminder.Item // deadlines, then tasks, then events
	App          string          // the address of the phone app, or ""
}

// A Source reads the co-op for a [Service]. Its methods fail while this node is not the co-op's always-on node.
type Source interface {
	// Devices returns a member's authorized devices, or none if they have left.
	Devices(ctx context.Context, member record.ID) ([]record.Key, error)
	// List returns the reminders of a device's owner.
	List(ctx context.Context, device record.Key, ignored []record.ID, l *words.Language) (List, error)
}

// A Pusher sends Web Push messages, as [push.Sender] does.
type Pusher interface {
	PublicKey() string
	Send(ctx context.Context, to push.Subscription, payload []byte, lifetime time.Duration) error
	SendUrgent(ctx context.Context, to push.Subscription, payload []byte, lifetime time.Duration) error
}

// Config holds the arguments of [Open]. All are required.
type Config struct {
	Folder Folder
	Origin string // such as "https://coop.example.org", where the service is mounted at [Path]
	Source Source
	Pusher Pusher
	Now    func() time.Time
	Log    *slog.Logger
}

// A member's devices together may make requestBurst requests at once, and then one in each requestInterval.
const (
	requestBurst    = 30
	requestInterval = 5 * time.Second
)

var errTooManyRequests = errors.New("too many requests about reminders")

// A Service keeps the members' choices and sends their reminders. It is safe for concurrent use.
type Service struct {
	cfg  Config
	wake chan struct{}

	mu       sync.Mutex // guards the fields below and the members' files; never held while sending
	members  map[record.ID]subscriber
	checked  map[record.ID]time.Time // when each member's reminders were last looked at
	requests map[record.ID]*rate.Limiter

	// Only [Service.Run] writes these, so it reads them without the lock.
	account mail.Account // the one that was last read
	login   mailStatus
}

// Open reads the stored choices. It skips a damaged file, since the member's devices hand theirs over again.
func Open(cfg Config) *Service {
	s := &Service{cfg: cfg, wake: make(chan struct{}, 1), members: map[record.ID]subscriber{},
		checked: map[record.ID]time.Time{}, requests: map[record.ID]*rate.Limiter{}}
	names, _ := fs.Glob(os.DirFS(string(cfg.Folder)), memberFiles) // fails only for a malformed pattern
	for _, name := range names {
		var m subscriber
		if err := cfg.Folder.read(name, &m); err != nil {
			cfg.Log.Warn("a member's reminder settings were skipped", "error", err)
			continue
		}
		s.members[m.ID] = m
	}
	return s
}

// Answer handles an encoded [reminder.Request] from an authorized device of a member. It returns the encoded
// [reminder.Response] once the request is stored.
func (s *Service) Answer(member record.ID, from record.Key, request []byte) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.requests[member] == nil {
		s.requests[member] = rate.NewLimiter(rate.Every(requestInterval), requestBurst)
	}
	if !s.requests[member].AllowN(s.cfg.Now(), 1) {
		return nil, errTooManyRequests
	}
	r, err := reminder.ParseRequest(request)
	if err != nil {
		return nil, err
	}
	m, known := s.copyOf(member)
	if !known {
		m = subscriber{ID: member, Choices: r.Choices}
	}
	if known || r.ChoicesChanged || r.Email != "" || r.Push != (reminder.Subscription{}) {
		m.take(from, r)
		if err := s.accept(m); err != nil {
			return nil, err
		}
	}
	account, _ := s.cfg.Folder.Account() // an unreadable one is logged when it is needed
	return encode(reminder.Response{Choices: m.Choices, Email: m.Email.Address, Delivery: reminder.Delivery{
		EmailState: m.emailState(s.cfg.Now(), account != mail.Account{}),
		PushState:  m.device(from).State, PushKey: s.cfg.Pusher.PublicKey(),
	}}), nil
}

// copyOf returns a member's entry for editing. The caller holds mu.
func (s *Service) copyOf(member record.ID) (subscriber, bool) {
	m, ok := s.members[member]
	m.Devices = slices.Clone(m.Devices)
	return m, ok
}

func (s *Service) differs(m subscriber) bool { return !bytes.Equal(encode(m), encode(s.members[m.ID])) }

// accept stores a change that the member made, and has it acted on at once. The caller holds mu.
func (s *Service) accept(m subscriber) error {
	if !s.differs(m) {
		return nil
	}
	if err := s.cfg.Folder.write(fileOf(m.ID), m); err != nil {
		return err
	}
	s.members[m.ID] = m
	delete(s.checked, m.ID)
	select {
	case s.wake <- struct{}{}:
	default:
	}
	return nil
}

// note records what the service has done, and returns a copy of the entry. The edit holds even if it cannot be stored,
// so that a full disk does not make messages repeat.
func (s *Service) note(member record.ID, edit func(*subscriber)) subscriber {
	s.mu.Lock()
	defer s.mu.Unlock()
	m, _ := s.copyOf(member)
	edit(&m)
	if s.differs(m) {
		s.members[member] = m
		if err := s.cfg.Folder.write(fileOf(member), m); err != nil {
			s.cfg.Log.Warn("sent reminders were not saved, and may repeat after a restart", "error", err)
		}
	}
	m, _ = s.copyOf(member)
	return m
}

// forget deletes all that is kept about a member.
func (s *Service) forget(member record.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.cfg.Folder.remove(fileOf(member)); err != nil {
		s.cfg.Log.Warn("a former member's reminder settings were not deleted", "error", err)
		return
	}
	delete(s.members, member)
	delete(s.checked, member)
	delete(s.requests, member)
}
