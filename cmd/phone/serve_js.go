package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"runtime/debug"
	"syscall/js"
)

// maxBufferedBytes is how much of a response is collected before it is passed on.
const maxBufferedBytes = 256 << 10

// serve starts answering a request, and returns a function that cancels it. It calls onPart with each piece of the
// response. The types of request and part are defined in exchange.js.
func serve(a *app, request, onPart js.Value) (cancel js.Value) {
	ctx, stop := context.WithCancel(context.Background())
	// The handler outlives this call, and JavaScript may cancel after it has ended. So JavaScript gets an
	// AbortController, which stays valid when the Go function is released.
	controller := js.Global().Get("AbortController").New()
	onAbort := js.FuncOf(func(js.Value, []js.Value) any {
		stop()
		return nil
	})
	controller.Get("signal").Set("onabort", onAbort)
	go func() {
		defer stop()
		defer onAbort.Release()
		defer controller.Get("signal").Set("onabort", nil)
		w := &response{header: http.Header{}, cookies: &a.cookies, onPart: onPart}
		err := a.handle(ctx, w, request)
		a.removeIfAsked() // before the page that says so is sent
		w.finish(err)
	}()
	return controller.Get("abort").Call("bind", controller)
}

// handle runs the handler for a request. Like an HTTP server, it survives a handler's panic.
func (a *app) handle(ctx context.Context, w http.ResponseWriter, request js.Value) (err error) {
	defer func() {
		if why := recover(); why != nil {
			err = fmt.Errorf("the response was aborted: %v", why)
			if why != http.ErrAbortHandler {
				a.log.Error("a handler panicked", "error", why, "stack", string(debug.Stack()))
			}
		}
	}()
	body := request.Get("body")
	r, err := http.NewRequestWithContext(ctx, request.Get("method").String(),
		"http://phone"+request.Get("path").String(), &arrayReader{body})
	if err != nil {
		return err
	}
	r.ContentLength = int64(body.Length())
	headers := request.Get("headers")
	for i := range headers.Length() {
		r.Header.Add(headers.Index(i).Index(0).String(), headers.Index(i).Index(1).String())
	}
	a.cookies.addTo(r)
	r.Header.Del("Accept-Encoding") // a browser does not decode what a service worker returns
	h := a.current.Load()
	if request.Get("api").Truthy() {
		h.api.ServeHTTP(w, r)
	} else {
		h.pages.ServeHTTP(w, r)
	}
	return nil
}

// An arrayReader reads a Uint8Array in pieces. Copying an upload whole would grow the program's memory, which
// WebAssembly never gives back.
type arrayReader struct{ rest js.Value }

func (r *arrayReader) Read(p []byte) (int, error) {
	if r.rest.Length() == 0 {
		return 0, io.EOF
	}
	n := js.CopyBytesToGo(p, r.rest)
	r.rest = r.rest.Call("subarray", n)
	return n, nil
}

// A response is an [http.ResponseWriter] that passes the response to JavaScript in parts.
type response struct {
	header  http.Header
	cookies *cookieJar
	onPart  js.Value
	begun   bool           // whether the header has been written
	head    map[string]any // the status and headers, from when they are written until they are sent
	body    bytes.Buffer   // what has been written and not sent
}

func (w *response) Header() http.Header { return w.header }

func (w *response) WriteHeader(status int) {
	if w.begun {
		return
	}
	w.cookies.keep(w.header)
	headers := []any{}
	for name, values := range w.header {
		for _, value := range values {
			headers = append(headers, []any{name, value})
		}
	}
	_, disposition, _ := mime.ParseMediaType(w.header.Get("Content-Disposition")) // only downloads have one
	w.begun = true
	w.head = map[string]any{"status": status, "headers": headers, "filename": disposition["filename"]}
}

func (w *response) Write(p []byte) (int, error) {
	if !w.begun && w.header.Get("Content-Type") == "" {
		w.header.Set("Content-Type", http.DetectContentType(p))
	}
	w.WriteHeader(http.StatusOK)
	w.body.Write(p)
	if w.body.Len() >= maxBufferedBytes {
		w.Flush()
	}
	return len(p), nil
}

func (w *response) Flush() { w.send(map[string]any{}) }

// finish sends the last part. After an error, the browser does not take what it has received for the whole response.
func (w *response) finish(err error) {
	if err != nil {
		w.onPart.Invoke(map[string]any{"error": err.Error()})
		return
	}
	w.send(map[string]any{"done": true})
}

// send adds whatever has not been sent to a part, and sends it.
func (w *response) send(part map[string]any) {
	w.WriteHeader(http.StatusOK)
	if w.head != nil {
		part["head"], w.head = w.head, nil
	}
	if w.body.Len() > 0 {
		chunk := js.Global().Get("Uint8Array").New(w.body.Len())
		js.CopyBytesToJS(chunk, w.body.Bytes())
		part["chunk"] = chunk
		w.body.Reset()
	}
	w.onPart.Invoke(part)
}
