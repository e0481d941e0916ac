package api

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode"

	"coop/crdt/reason"
	"coop/node/wish"
)

// Client talks to a node: over its socket, or in this process.
type Client struct {
	http  http.Client
	watch bool   // the node is another process, which may be stopped
	lock  string // the file that names that process
}

const (
	// askEvery is how often a node that a call waits for is asked whether it is there.
	askEvery = 5 * time.Second

	// aliveMax is how long it has to answer that. It needs nothing but to run.
	aliveMax = 5 * time.Second
)

// stoppedError says that the process of the node does not run on.
func (c *Client) stoppedError() error { return AsError(reason.New("node/stopped", c.lock)) }

// Dial returns a client of the node that listens on a unix socket.
func Dial(socket string) *Client {
	var d net.Dialer
	return &Client{watch: true, lock: filepath.Join(filepath.Dir(socket), "lock"),
		http: http.Client{Transport: &http.Transport{
			DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
				return d.DialContext(ctx, "unix", socket)
			},
		}}}
}

// watched returns a context that ends when the node does not run on, with that as
// its cause, and what ends the watch. A call may take as long as it takes; a process
// that is stopped answers nothing at all.
func (c *Client) watched(ctx context.Context) (context.Context, func()) {
	if !c.watch {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for c.alive(ctx) {
			select {
			case <-ctx.Done():
			case <-time.After(askEvery):
			}
		}
		cancel(c.stoppedError())
	}()
	return ctx, func() {
		cancel(context.Canceled)
		<-done
		c.http.CloseIdleConnections()
	}
}

// alive reports whether the process of the node runs, as far as it can be known: one
// that ended closes the connection, and the call says so itself.
func (c *Client) alive(ctx context.Context) bool {
	asked, cancel := context.WithTimeout(ctx, aliveMax)
	defer cancel()
	req, err := http.NewRequestWithContext(asked, http.MethodGet, "http://node"+Base+AliveR.Path, nil)
	if err != nil {
		return false
	}
	resp, err := c.http.Do(req)
	if err == nil {
		resp.Body.Close()
	}
	return ctx.Err() == nil && asked.Err() == nil
}

// Direct returns a client of a handler in this process.
func Direct(h http.Handler) *Client { return &Client{http: http.Client{Transport: direct{h}}} }

type direct struct{ h http.Handler }

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	reader, writer := io.Pipe()
	w := &response{header: http.Header{}, body: writer, ready: make(chan int, 1)}
	if r.Body == nil {
		r.Body = http.NoBody
	}
	go func() {
		defer func() { // of a file that breaks off
			if p := recover(); p == http.ErrAbortHandler {
				w.WriteHeader(http.StatusInternalServerError)
				writer.CloseWithError(io.ErrUnexpectedEOF)
			} else if p != nil {
				panic(p)
			}
		}()
		d.h.ServeHTTP(w, r)
		w.WriteHeader(http.StatusOK)
		writer.Close()
	}()
	select {
	case status := <-w.ready:
		return &http.Response{StatusCode: status, Header: w.header, Body: reader, Request: r}, nil
	case <-r.Context().Done():
		reader.CloseWithError(r.Context().Err()) // or an answer that nobody wants would wait for ever
		return nil, r.Context().Err()
	}
}

// response is what a handler writes to in this process.
type response struct {
	header http.Header
	body   *io.PipeWriter
	ready  chan int
	sent   bool
}

func (w *response) Header() http.Header { return w.header }
func (w *response) Flush()              {}

func (w *response) WriteHeader(status int) {
	if !w.sent {
		w.sent = true
		w.ready <- status
	}
}

func (w *response) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.body.Write(b)
}

// Ask asks a question, and returns the answer.
func Ask[Q, A any](ctx context.Context, c *Client, r Route[Q, A], q Q) (out A, err error) {
	if !r.Acts {
		err = c.call(ctx, http.MethodGet, Base+r.Path+"?"+queryOf(q), nil, &out)
		return out, err
	}
	b, err := json.Marshal(q)
	if err != nil {
		return out, err
	}
	err = c.call(ctx, http.MethodPost, Base+r.Path, bytes.NewReader(b), &out)
	return out, err
}

// Fetch asks for a file, and returns how many records are in it once it is written whole.
func Fetch[Q any](ctx context.Context, c *Client, r Given[Q], q Q, to io.Writer) (records int, err error) {
	ctx, end := c.watched(ctx)
	defer end()
	resp, err := c.open(ctx, http.MethodGet, Base+r.Path+"?"+queryOf(q), nil)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	if _, err = io.Copy(to, resp.Body); err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	records, _ = strconv.Atoi(resp.Header.Get(RecordsHeader))
	return records, err
}

// Send sends a file, and returns the answer. It does no harm to send one twice.
func Send[Q, A any](ctx context.Context, c *Client, r Taken[Q, A], q Q, file io.Reader) (out A, err error) {
	err = c.call(WithOnce(ctx, ""), http.MethodPost, Base+r.Path+"?"+queryOf(q), file, &out)
	return out, err
}

// Do does what somebody wants, and returns what came of it.
func (c *Client) Do(ctx context.Context, w wish.Wish) (out Made, err error) {
	err = c.wish(ctx, w, "", &out)
	return out, err
}

// Try returns why a wish would be refused, or nil. Nothing is signed.
func (c *Client) Try(ctx context.Context, w wish.Wish) error {
	return c.wish(ctx, w, "?try=1", new(Made))
}

func (c *Client) wish(ctx context.Context, w wish.Wish, query string, out *Made) error {
	b, err := json.Marshal(w)
	if err != nil {
		return err
	}
	return c.call(ctx, http.MethodPost, pathOf(w)+query, bytes.NewReader(b), out)
}

func (c *Client) call(ctx context.Context, method, path string, body io.Reader, out any) error {
	ctx, end := c.watched(ctx)
	defer end()
	resp, err := c.open(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if err := json.NewDecoder(resp.Body).Decode(out); err != nil {
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		} else {
			err = reason.New("answer/unreadable", err)
		}
		return unanswered(resp.Request, err)
	}
	return nil
}

// unanswered is err, of a question whose answer was lost: of a wish nobody knows
// then whether it was done.
func unanswered(r *http.Request, err error) error {
	var stopped *Error
	if r.Method != http.MethodPost || r.Context().Err() != nil && !errors.As(err, &stopped) {
		return err
	}
	token := r.Header.Get(OnceHeader)
	if stopped != nil && r.Context().Err() != nil {
		return AsError(reason.New("node/stopped-unanswered", stopped.Args[0], token))
	}
	return AsError(reason.New("node/ended-unanswered", token))
}

func (c *Client) open(ctx context.Context, method, path string, body io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://node"+path, body)
	if err != nil {
		return nil, err
	}
	if method == http.MethodPost {
		token := tokenOf(ctx)
		if strings.ContainsFunc(token, unicode.IsControl) {
			return nil, AsError(reason.New("once/character"))
		}
		req.Header.Set(OnceHeader, token)
	}
	resp, err := c.http.Do(req)
	if err != nil {
		if ctx.Err() != nil {
			return nil, unanswered(req, context.Cause(ctx))
		}
		if dial := (*net.OpError)(nil); !errors.As(err, &dial) || dial.Op != "dial" {
			return nil, unanswered(req, nobodyAnswers)
		}
		return nil, nobodyAnswers
	}
	if resp.StatusCode == http.StatusOK {
		return resp, nil
	}
	defer resp.Body.Close()
	// A current node reports even an unknown route as JSON. One that has only /v1 does not.
	if resp.StatusCode == http.StatusNotFound && resp.Header.Get("Content-Type") != "application/json" {
		return nil, errOlderVersion
	}
	var e struct{ Error Error }
	if json.NewDecoder(resp.Body).Decode(&e) != nil || e.Error.Status == "" {
		return nil, reason.New("answer/status", resp.Status)
	}
	return nil, &e.Error
}

// errOlderVersion means that the node serves only version 1 of the API.
var errOlderVersion = AsError(reason.New("node/older-version"))

// Stop asks the node to stop, and returns without waiting for it. Unlike other
// calls it also works with a node that serves only version 1 of the API, which
// must be stopped before its data can be upgraded.
func (c *Client) Stop(ctx context.Context) error {
	_, err := Ask(ctx, c, DownR, Nothing{})
	if errors.Is(err, errOlderVersion) {
		return c.call(ctx, http.MethodPost, "/v1/down", nil, new(Nothing))
	}
	return err
}

// nobodyAnswers is what a question becomes that reached no node.
var nobodyAnswers = AsError(reason.New("node/no-answer"))

// Follow asks a question whose answer goes on, and calls fn for each row until ctx ends, fn returns an error or the
// node stops.
func Follow[Q, A any](ctx context.Context, c *Client, r Stream[Q, A], q Q, fn func(A) error) error {
	ctx, end := c.watched(ctx)
	defer end()
	resp, err := c.open(ctx, http.MethodGet, Base+r.Path+"?"+queryOf(q), nil)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	d := json.NewDecoder(resp.Body)
	for {
		var row A
		if err := d.Decode(&row); err != nil {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			return AsError(reason.New("node/gone"))
		}
		if err := fn(row); err != nil {
			return err
		}
	}
}
