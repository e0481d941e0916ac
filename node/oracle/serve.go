package oracle

import (
	"encoding/json"
	"errors"
	"io"
	"os"

	"coop/crdt/document"
	"coop/crdt/record"
)

// task is what the other process is asked to build: a document, or a page.
type task struct {
	Steps *document.Steps `json:",omitempty"`
	Page  document.Page   `json:",omitempty"`
}

// Main is all that the other process does: it builds what comes on standard input, until that ends.
func Main() error {
	if err := bound(); err != nil {
		return err
	}
	return Serve(struct {
		io.Reader
		io.Writer
	}{os.Stdin, os.Stdout})
}

// Serve builds what is asked for on a connection, until that ends.
func Serve(c io.ReadWriter) error {
	in, out := json.NewDecoder(c), json.NewEncoder(c)
	for {
		var t task
		if err := in.Decode(&t); err != nil {
			return ended(err)
		}
		built, err := t.build()
		if err == nil {
			err = out.Encode(built)
		}
		if err != nil {
			return err
		}
	}
}

// ended is no error where nothing more is asked.
func ended(err error) error {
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
		return b, errors.New("nothing is asked for")
	}
	b.File, err = t.Page.Build()
	return b, err
}

// about is the document, or what the page names first.
func (t task) about() record.ID {
	if t.Steps != nil {
		return t.Steps.Doc
	}
	return t.Page[0].Names
}
