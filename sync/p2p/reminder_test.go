package p2p_test

import (
	"errors"
	"sync/atomic"
	"testing"

	"coop/sync/replica"
)

func TestRemindersReachOnlyTheAlwaysOnNode(t *testing.T) {
	ana, bo := start(t, "Ana"), start(t, "Bo")
	bo.dial(ana)
	until(t, "a session", func() bool { return len(bo.live()) == 1 })
	session := bo.live()[0]
	var heard atomic.Int32
	ana.net.ServeReminders(func(_ replica.SessionID, request []byte) ([]byte, error) {
		if heard.Add(1); len(request) == 0 {
			return nil, errors.New("empty")
		}
		return append(request, '!'), nil
	})
	ask := func(request []byte) ([]byte, error) {
		return bo.net.AskReminders(t.Context(), session, request)
	}

	if _, err := ask([]byte("hello")); err == nil || heard.Load() != 0 || bo.net.IsAlwaysOn(session) {
		t.Error("an ordinary peer was asked")
	}
	bo.net.TakeForAlwaysOn(ana.net)
	if _, err := ask(make([]byte, 65<<10)); err == nil || heard.Load() != 0 {
		t.Error("an oversized request was handled")
	}
	if _, err := ask(nil); err == nil {
		t.Error("a refusal looks like an answer")
	}
	if answer, err := ask([]byte("hello")); string(answer) != "hello!" || bo.ended.Load() != 0 {
		t.Errorf("got %q, %v after %d ended sessions", answer, err, bo.ended.Load())
	}
}
