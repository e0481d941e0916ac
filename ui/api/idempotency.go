package api

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/node/idempotency"
)

// OnceHeader is the header that carries the idempotency key of a POST, 1 to [MaxOnceLen] bytes long. A repeated
// request with the same key and path is not executed again, and gets the result of the first. The choices of a
// secret ballot are not compared, because nothing may remember them.
const OnceHeader = "Coop-Once"

// MaxOnceLen is the longest idempotency key, in bytes.
const MaxOnceLen = 64

type onceKey struct{}

// WithOnce returns a context whose POST requests carry an idempotency key. Without one, each request gets a random
// key.
func WithOnce(ctx context.Context, token string) context.Context {
	return context.WithValue(ctx, onceKey{}, token)
}

// idempotencyKey returns the idempotency key of a context, or a new one.
func idempotencyKey(ctx context.Context) string {
	if token, ok := ctx.Value(onceKey{}).(string); ok {
		return token
	}
	return NewToken()
}

// NewToken returns a random idempotency key.
func NewToken() string {
	var b [16]byte
	rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}

// withIdempotencyKey attaches the idempotency key of a POST to its context, where the node finds it.
func (s *Server) withIdempotencyKey(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		token := r.Header.Get(OnceHeader)
		if r.Method != http.MethodPost || token == "" {
			h.ServeHTTP(w, r)
			return
		}
		if len(token) > MaxOnceLen {
			s.respond(w, nil, reason.New("once/long", len(token), MaxOnceLen))
			return
		}
		body, err := readBody(w, r)
		if err != nil {
			s.respond(w, nil, err)
			return
		}
		r.Body = io.NopCloser(releaseAtEOF(bytes.NewReader(body)))
		call := sha256.Sum256([]byte(token + "\x00" + r.URL.Path))
		content := sha256.Sum256(append([]byte(r.URL.RawQuery+r.Header.Get(BehalfHeader)+"\x00"), body...))
		ctx := idempotency.With(r.Context(), call, content)
		idempotency.Salt(ctx, token)
		idempotency.Redact(ctx, proposal.KindSecretBallot, hashWithoutMarks(body))
		h.ServeHTTP(w, r.WithContext(ctx))
	})
}

// hashWithoutMarks identifies a command that casts a ballot by its poll and its voter.
func hashWithoutMarks(body []byte) [32]byte {
	var ballot struct{ Proposal, Grantor string }
	// The prefix spares other commands, which may carry whole files, a second decoding.
	_ = json.Unmarshal(body[:min(len(body), 64<<10)], &ballot)
	return sha256.Sum256([]byte(ballot.Proposal + "\x00" + ballot.Grantor))
}

// releaseAtEOF returns a reader that drops r once it is read, so that a slow request does not keep its body in memory.
func releaseAtEOF(r io.Reader) io.Reader { return io.MultiReader(r) }
