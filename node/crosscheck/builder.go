package crosscheck

import (
	"context"
	"encoding/json"
	"io"
	"os/exec"
	"sync"

	"coop/crdt/document"
	"coop/crdt/reason"
)

// A builder runs tasks in a child process, one at a time. If the process ends,
// the next task starts a new one.
type builder struct {
	start   Program
	process io.ReadWriteCloser // nil if none is running
	out     *json.Decoder
}

func (b *builder) build(ctx context.Context, t task) (built document.Built, err error) {
	if b.process == nil {
		if b.process, err = b.start(); err != nil {
			return built, reason.New("oracle/no-start", err)
		}
		b.out = json.NewDecoder(b.process)
	}
	limited, cancel := context.WithTimeout(ctx, maxBuildTime)
	defer cancel()
	process := b.process
	defer context.AfterFunc(limited, func() { process.Close() })()
	if err = send(process, t); err == nil {
		err = b.out.Decode(&built)
	}
	if err == nil {
		return built, nil
	}
	b.stop()
	if ctx.Err() != nil {
		return document.Built{}, ctx.Err()
	}
	return document.Built{}, reason.New("document/not-built", t.about())
}

// stop ends the child process, if any.
func (b *builder) stop() {
	if b.process != nil {
		b.process.Close()
		b.process = nil
	}
}

// A Program starts a process that runs [Main] and returns a connection to it.
// Closing the connection ends the process.
type Program func() (io.ReadWriteCloser, error)

// Run returns a [Program] that executes path with args, which must lead to
// [Main].
func Run(path string, args ...string) Program {
	return func() (io.ReadWriteCloser, error) {
		c := exec.Command(path, args...)
		in, err := c.StdinPipe()
		if err != nil {
			return nil, err
		}
		out, err := c.StdoutPipe()
		if err == nil {
			err = c.Start()
		}
		if err != nil {
			in.Close()
			return nil, err
		}
		return &process{Writer: in, Reader: out, end: sync.OnceValue(func() error {
			_ = c.Process.Kill() // it may have exited already
			return c.Wait()
		})}, nil
	}
}

type process struct {
	io.Writer
	io.Reader
	end func() error
}

func (p *process) Close() error { return p.end() }
