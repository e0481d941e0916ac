package crosscheck

import (
	"sync"
	"time"
)

// maxSpareTime is how long an unused child process is kept.
const maxSpareTime = 5 * time.Second

// A spare keeps one idle builder for a short time, so that a series of exports
// starts one process. It is safe for concurrent use.
type spare struct {
	mu     sync.Mutex
	idle   *builder    // nil if there is none
	expiry *time.Timer // stops idle
	closed bool
}

// take removes and returns the idle builder, or nil.
func (s *spare) take() *builder {
	s.mu.Lock()
	defer s.mu.Unlock()
	b := s.idle
	s.idle = nil
	if b != nil {
		s.expiry.Stop()
	}
	return b
}

// keep makes b the idle builder, or stops it if it is not needed.
func (s *spare) keep(b *builder) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.idle != nil {
		b.stop()
		return
	}
	s.idle, s.expiry = b, time.AfterFunc(maxSpareTime, s.stop)
}

// stop ends the idle builder's process, if any.
func (s *spare) stop() {
	if b := s.take(); b != nil {
		b.stop()
	}
}

// close stops the idle builder and all that are offered later.
func (s *spare) close() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.stop()
}
