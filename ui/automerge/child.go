package automerge

import (
	"encoding/json"
	"io"
	"time"

	"coop/crdt/reason"
	"coop/node/crosscheck"
	"coop/ui/automerge/engine"
)

// Limits on one request to the child process. Changes are compressed, so a small message can cause a huge reply.
const (
	maxEngineTime = time.Minute
	maxReplyBytes = 3 * maxCopyBytes
)

// codeUnreadable is the code of the error for input that Automerge rejected, or on which it aborted.
const codeUnreadable = "automerge/unreadable"

// errAborted is the error for a request during which the process ended.
var errAborted = reason.New(codeUnreadable, reason.New("automerge/aborted"))

// child is the process that runs the engine. If it ends, the next call starts another.
type child struct {
	start   crosscheck.Program // nil if this build has no Automerge
	process io.ReadWriteCloser
	loaded  map[string]bool // the documents that the process has open
}

func (c *child) checkAvailable() error {
	if c.start == nil {
		return reason.New("automerge/none")
	}
	return nil
}

func (c *child) call(q engine.Request) (r engine.Reply, err error) {
	if err := c.checkAvailable(); err != nil {
		return r, err
	}
	if c.process == nil {
		if c.process, err = c.start(); err != nil {
			return r, reason.New("automerge/failed", err)
		}
		c.loaded = map[string]bool{}
	}
	process := c.process
	defer time.AfterFunc(maxEngineTime, func() { process.Close() }).Stop()
	reply := json.NewDecoder(io.LimitReader(process, maxReplyBytes))
	if json.NewEncoder(process).Encode(q) != nil || reply.Decode(&r) != nil {
		c.stop()
		return r, errAborted
	}
	switch {
	case r.Error != "":
		delete(c.loaded, q.Doc)
		return r, reason.New(codeUnreadable, r.Error)
	case q.Op == engine.Close:
		delete(c.loaded, q.Doc)
	case q.Op == engine.Open:
		c.loaded[q.Doc] = true
	}
	return r, nil
}

// release sends a request that frees something, if the document is open. A failure frees it too.
func (c *child) release(q engine.Request) {
	if c.loaded[q.Doc] {
		_, _ = c.call(q)
	}
}

func (c *child) stop() {
	if c.process != nil {
		c.process.Close()
		c.process, c.loaded = nil, nil
	}
}
