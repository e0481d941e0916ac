package p2p

import (
	"net"
	"sync"
	"time"
)

// A small yamux frame in a packet of its own costs 70 bytes of headers and 52 for its acknowledgement. On a lossy link
// each packet is also another chance of a timeout.
const (
	gatherTime  = 20 * time.Millisecond // how long a small write waits for others
	gatherBytes = minPartBytes          // the size from which nothing waits
)

// gatheringConn joins small writes into one Noise message. It never splits a write, which [receipt] relies on. It is
// safe for concurrent use.
type gatheringConn struct {
	net.Conn

	mu      sync.Mutex
	pending []byte
	due     *time.Timer // flushes pending; nil while that is empty
	err     error       // of the first write that failed
}

// Write may return before b is sent. A failure then closes the connection, and later writes return its error.
func (c *gatheringConn) Write(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending = append(c.pending, b...)
	if len(c.pending) >= gatherBytes || c.err != nil {
		c.flushLocked()
	} else if c.due == nil {
		c.due = time.AfterFunc(gatherTime, c.flush)
	}
	if c.err != nil {
		return 0, c.err
	}
	return len(b), nil
}

// Close first sends what is pending, unless the socket is full.
func (c *gatheringConn) Close() error {
	blocked := time.AfterFunc(time.Second, func() { _ = c.Conn.Close() })
	defer blocked.Stop()
	c.flush()
	return c.Conn.Close()
}

func (c *gatheringConn) flush() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.flushLocked()
}

func (c *gatheringConn) flushLocked() {
	if c.due != nil {
		c.due.Stop()
		c.due = nil
	}
	if len(c.pending) > 0 && c.err == nil {
		if _, c.err = c.Conn.Write(c.pending); c.err != nil {
			_ = c.Conn.Close()
		}
	}
	c.pending = nil
}
