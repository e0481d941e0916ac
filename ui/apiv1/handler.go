package apiv1

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/words"
)

// maxRequestBytes limits the size of a request body.
const maxRequestBytes = 16 << 20

// Handler returns a handler that serves the paths under /v1/ by calling
// current, a handler from [api.New]. It passes all other requests to current
// unchanged.
func Handler(current http.Handler) http.Handler {
	client := api.Direct(current)
	v1 := http.NewServeMux()
	for pattern, serve := range routes {
		v1.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			r.Body = http.MaxBytesReader(w, r.Body, maxRequestBytes)
			ctx := api.WithOnce(r.Context(), r.Header.Get(api.OnceHeader))
			if r.Method == http.MethodPost {
				// Shutdown cancels requests, but a command that has taken effect must still report it.
				ctx = context.WithoutCancel(ctx)
			}
			out, err := serve(ctx, client, r)
			if rows, ok := out.(stream); ok && err == nil {
				writeStream(w, rows)
			} else {
				writeResponse(w, out, err)
			}
		})
	}
	all := http.NewServeMux()
	all.Handle("/v1/", v1)
	all.Handle("/", current)
	return all
}

// Patterns returns the method and path pattern of every route, in no
// particular order.
func Patterns() (all []string) {
	for pattern := range routes {
		all = append(all, pattern)
	}
	return all
}

// A route answers one request with a version 1 response or a [stream].
type route func(ctx context.Context, c *api.Client, r *http.Request) (any, error)

// A stream is a response that calls send for each row until the client or the
// node goes away.
type stream func(send func(row any) error) error

// withBody returns a route that decodes the request body for serve. The body
// may be empty, but it must not have unknown fields. The id is the path's {id}
// segment, if it has one.
func withBody[In any](serve func(ctx context.Context, c *api.Client, id string, in In) (any, error)) route {
	return func(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
		var in In
		d := json.NewDecoder(r.Body)
		d.DisallowUnknownFields()
		if err := d.Decode(&in); err != nil && !errors.Is(err, io.EOF) {
			return nil, reason.New("request/json", err)
		}
		return serve(ctx, c, r.PathValue("id"), in)
	}
}

// httpStatus maps each class of error to its HTTP status.
var httpStatus = map[words.Status]int{
	words.Failed:      http.StatusInternalServerError,
	words.Usage:       http.StatusBadRequest,
	words.NotFound:    http.StatusNotFound,
	words.Unavailable: http.StatusServiceUnavailable,
	words.Refused:     http.StatusConflict,
	words.Pending:     http.StatusGatewayTimeout,
}

// httpError is an error in an HTTP response.
type httpError struct {
	Code    words.Status `json:"code"`
	Message string       `json:"message"`
	Hint    string       `json:"hint,omitempty"`
}

// writeResponse writes out, or err if it is not nil.
func writeResponse(w http.ResponseWriter, out any, err error) {
	var body []byte
	if err == nil {
		body, err = Marshal(out)
	}
	w.Header().Set("Content-Type", "application/json")
	if err != nil {
		e := api.AsError(err)
		w.WriteHeader(httpStatus[e.Status])
		body, _ = Marshal(map[string]httpError{"error": {e.Status, e.Text, e.Hint}}) // strings always encode
	}
	_, _ = w.Write(body) // fails only if the client has gone
}

// writeStream writes one row per line and flushes each. Version 1 has no way to
// report an error in a stream, so the response just ends.
func writeStream(w http.ResponseWriter, rows stream) {
	flush := http.NewResponseController(w).Flush
	w.WriteHeader(http.StatusOK)
	if flush() != nil {
		return
	}
	e := json.NewEncoder(w)
	_ = rows(func(row any) error { return errors.Join(e.Encode(row), flush()) })
}

// Marshal encodes a version 1 response, which must be a JSON object, as one
// line that starts with the field "v".
func Marshal(response any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(response); err != nil {
		return nil, reason.New("answer/unencodable", err)
	}
	fields := b.Bytes()[1:]
	if fields[0] == '}' {
		return append([]byte(`{"v":1`), fields...), nil
	}
	return append([]byte(`{"v":1,`), fields...), nil
}
