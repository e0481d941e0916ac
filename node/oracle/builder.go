package oracle

import (
	"context"
	"encoding/json"
	"io"
	"os/exec"
	"sync"

	"coop/crdt/document"
	"coop/crdt/reason"
)

// builder has the other process build one thing after the other. Where it ends, the next begins with a new one.
type builder struct {
	start   Program
	process io.ReadWriteCloser // nil: none runs
	in      *json.Encoder
	out     *json.Decoder
}

func (b *builder) build(ctx context.Context, t task) (built document.Built, err error) {
	if b.process == nil {
		if b.process, err = b.start(); err != nil {
			return built, reason.New("oracle/no-start", err)
		}
		b.in, b.out = json.NewEncoder(b.process), json.NewDecoder(b.process)
	}
	limited, cancel := context.WithTimeout(ctx, timeMost)
	defer cancel()
	process := b.process
	defer context.AfterFunc(limited, func() { process.Close() })()
	if err = b.in.Encode(t); err == nil {
		err = b.out.Decode(&built)
	}
	if err == nil {
		return built, nil
	}
	b.drop()
	if ctx.Err() != nil {
		return document.Built{}, ctx.Err()
	}
	return document.Built{}, reason.New("document/not-built", t.about())
}

// drop ends the process that runs.
func (b *builder) drop() {
	if b.process != nil {
		b.process.Close()
		b.process = nil
	}
}

// Program starts a process that runs Main, and returns the connection with it, whose Close ends it.
type Program func() (io.ReadWriteCloser, error)

// Run returns the program of a file that runs Main when it is called so.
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
			_ = c.Process.Kill() // which it may have done itself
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
