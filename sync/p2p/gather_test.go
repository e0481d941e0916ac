package p2p

import (
	"bytes"
	"errors"
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// readWrites returns what each write to the other end of a [net.Pipe] contained, once that is closed.
func readWrites(c net.Conn) (writes []string) {
	buffer := make([]byte, 1<<16)
	for {
		k, err := c.Read(buffer)
		if err != nil {
			return writes
		}
		writes = append(writes, string(buffer[:k]))
	}
}

func TestSmallWritesAreGatheredAndNoneIsSplitOrLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		large := string(bytes.Repeat([]byte("x"), 2*gatherBytes))
		go func() {
			c := &gatheringConn{Conn: near}
			defer c.Close()
			for _, text := range []string{"a", "b", "pause", "c", large, "last"} {
				if text == "pause" {
					time.Sleep(2 * gatherTime)
				} else if _, err := io.WriteString(c, text); err != nil {
					t.Error(err)
				}
			}
		}()
		if got, want := readWrites(far), []string{"ab", "c" + large, "last"}; !slices.Equal(got, want) {
			t.Errorf("got the writes %.10q, want %.10q", got, want)
		}
	})
}

func TestFailureOfGatheredWriteEndsTheConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, _ := net.Pipe()
		c := &gatheringConn{Conn: near}
		_ = c.SetWriteDeadline(time.Now())
		if _, err := io.WriteString(c, "a"); err != nil {
			t.Fatal(err)
		}
		if _, err := c.Read(make([]byte, 1)); !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("the reader got %v, want a closed connection", err)
		}
		if _, err := io.WriteString(c, "b"); err == nil {
			t.Error("a later write succeeded")
		}
	})
}

func TestGatheringConnClosesAlthoughThePeerReadsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		c := &gatheringConn{Conn: near}
		_, _ = io.WriteString(c, "a")
		_ = c.Close()
		if got := readWrites(far); got != nil {
			t.Errorf("got %q after the close", got)
		}
	})
}
