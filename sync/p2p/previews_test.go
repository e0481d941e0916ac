package p2p_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"coop/sync/replica"
)

// echoPreviews answers each preview with itself, and refuses an empty one.
func echoPreviews(heard *atomic.Int32) func(replica.SessionID, []byte) ([]byte, error) {
	return func(_ replica.SessionID, preview []byte) ([]byte, error) {
		heard.Add(1)
		if len(preview) == 0 {
			return []byte("secret"), errors.New("empty")
		}
		return preview, nil
	}
}

func TestPreviewsArePacedAndKeepTheSession(t *testing.T) {
	ana, bo := start(t, "Ana"), start(t, "Bo")
	var heard atomic.Int32
	ana.net.Previews(echoPreviews(&heard))
	send := bo.net.Previews(echoPreviews(&heard))
	bo.dial(ana)
	until(t, "a session", func() bool { return len(bo.live()) == 1 })
	session := bo.live()[0]

	const burst, perSecond = 40, 40
	began := time.Now()
	for range burst + perSecond/2 {
		if answer, err := send(t.Context(), session, []byte("flo")); string(answer) != "flo" {
			t.Fatalf("got %q, %v", answer, err)
		}
	}
	if took := time.Since(began); took < 400*time.Millisecond {
		t.Errorf("%d previews were read in %v", heard.Load(), took)
	}
	if answer, err := send(t.Context(), session, nil); len(answer) > 0 || err != nil {
		t.Errorf("a refused preview got %q, %v", answer, err)
	}
	if _, err := send(t.Context(), session, make([]byte, 64<<10)); err == nil || bo.ended.Load() != 0 {
		t.Errorf("an oversized preview got %v, and %d sessions ended", err, bo.ended.Load())
	}
}

func TestSlowLinkCarriesNoPreviews(t *testing.T) {
	ana, bo := start(t, "Ana"), start(t, "Bo")
	var heard atomic.Int32
	ana.net.SeemDistant(t)
	ana.net.Previews(echoPreviews(&heard))
	send := bo.net.Previews(echoPreviews(&heard))
	bo.dial(ana)
	until(t, "a session", func() bool { return len(bo.live()) == 1 })
	until(t, "a refusal", func() bool {
		_, err := send(t.Context(), bo.live()[0], []byte("flo"))
		return err != nil
	})
}

func TestStrangersSendNoPreviews(t *testing.T) {
	ana := start(t, "Ana")
	var heard atomic.Int32
	ana.net.Previews(echoPreviews(&heard))
	eve := stranger(t, ana, true)
	stream, err := eve.NewStream(t.Context(), connect(t, eve, ana), "/coop/preview/1")
	if err == nil {
		_, _ = stream.Write([]byte("\x00\x03flo"))
		_, err = stream.Read(make([]byte, 1))
	}
	if err == nil || heard.Load() != 0 {
		t.Error("a stranger's preview was answered")
	}
}
