package crosscheck

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"runtime"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/confine"
)

// A task asks the child process to build either a document or a page.
type task struct {
	Steps *document.Steps `json:",omitempty"`
	Page  document.Page   `json:",omitempty"`
}

// Main is the body of the child process. It limits its own resources and serves
// tasks from standard input until that is closed.
func Main() error {
	if err := confine.Self(); err != nil {
		return err
	}
	return Serve(struct {
		io.Reader
		io.Writer
	}{os.Stdin, os.Stdout})
}

// tasksPerCollection bounds the memory that small documents leave behind in
// Automerge, where the garbage collector cannot see it.
const tasksPerCollection = 128

// Serve answers tasks on c until it is closed.
func Serve(c io.ReadWriter) error {
	in := json.NewDecoder(c)
	for served := 1; ; served++ {
		if served%tasksPerCollection == 0 {
			runtime.GC()
		}
		var t task
		if err := in.Decode(&t); err != nil {
			return ignoreClosed(err)
		}
		built, err := t.build()
		if err == nil {
			err = send(c, built)
		}
		if err != nil {
			return err
		}
	}
}

// send writes v as JSON with no final newline. A decoder may leave that newline unread, and on a connection without a
// buffer both sides would then block in a write.
func send(w io.Writer, v any) error {
	message, err := json.Marshal(v)
	if err == nil {
		_, err = w.Write(message)
	}
	return err
}

// ignoreClosed returns nil if err only means that the connection was closed.
func ignoreClosed(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrClosedPipe) {
		return nil
	}
	return err
}

func (t task) build() (b document.Built, err error) {
	if t.Steps != nil {
		return t.Steps.Build()
	}
	if len(t.Page) == 0 {
		return b, errors.New("empty task")
	}
	b.File, err = t.Page.Build()
	return b, err
}

// about returns the task's document, or the first ID that its page refers to.
func (t task) about() record.ID {
	if t.Steps != nil {
		return t.Steps.Doc
	}
	return t.Page[0].Names
}
