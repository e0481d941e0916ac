package kit

import (
	"context"
	"crypto/sha256"
	"html/template"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"coop/ui/api"
)

// This file keeps Back, reload and a second tab from signing a form twice. It applies to every action that calls
// [Request.Do], and needs no JavaScript.
//
// Every form has a random token, which is also its idempotency key at the node. A page that answers a POST without
// having signed, such as a review, repeats the posted token, so all steps of one form share it. Once a form is
// signed, any later POST with its token is stopped.
//
// Tokens are not enough, because Back and a second tab load the form again and so get a new one. A form is therefore
// also stopped if its content equals that of a recent one. The exception is a review that was shown after the
// earlier form was sent, because it has already warned of the duplicate.
//
// The server remembers sent forms only in memory. After a restart, the node still refuses to use a token twice.

const (
	TokenField    = "once"     // the form's token
	ReviewedField = "reviewed" // when the form's review was shown, in Unix nanoseconds

	maxSentForms    = 1024      // number of sent forms that are remembered
	duplicateWindow = time.Hour // how long a form with the same content counts as a repeat
)

// formDigest identifies the address and content of a form.
type formDigest [sha256.Size]byte

// sentForm is a form that was signed.
type sentForm struct {
	token  string
	digest formDigest
	path   string    // the page that it was posted to
	at     time.Time // when it was signed
	result string    // the page that shows its result
	kept   string    // its fields if it went to a phone's outbox, or ""
}

// sentForms remembers the most recent signed forms. It is safe for concurrent use.
type sentForms struct {
	mu      sync.Mutex
	forms   []sentForm                   // oldest first
	running map[formDigest]chan struct{} // the forms being handled; each channel is closed when its form is done
}

// lock waits until no other request is handling a form with the same content. The caller must call unlock.
func (s *sentForms) lock(ctx context.Context, digest formDigest) (unlock func(), err error) {
	s.mu.Lock()
	for s.running[digest] != nil {
		other := s.running[digest]
		s.mu.Unlock()
		select {
		case <-other:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		s.mu.Lock()
	}
	defer s.mu.Unlock()
	if s.running == nil {
		s.running = map[formDigest]chan struct{}{}
	}
	done := make(chan struct{})
	s.running[digest] = done
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.running, digest)
		close(done)
	}, nil
}

// add remembers a form. It forgets the content of earlier forms that changed the same page in place, because the new
// one may have undone them: closing a listing again after reopening it is not a repeat.
func (s *sentForms) add(form sentForm) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, earlier := range s.forms {
		if earlier.path == form.path && earlier.result == form.path {
			s.forms[i].digest = formDigest{}
		}
	}
	s.forms = append(s.forms[max(0, len(s.forms)-maxSentForms+1):], form)
}

// forget forgets the forms that were posted to a page, and those that went to the outbox from any page with the given
// fields.
func (s *sentForms) forget(path, kept string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.forms = slices.DeleteFunc(s.forms, func(f sentForm) bool {
		return f.path == path || (kept != "" && f.kept == kept)
	})
}

// find returns the latest form that matches.
func (s *sentForms) find(matches func(sentForm) bool) (sentForm, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, form := range slices.Backward(s.forms) {
		if matches(form) {
			return form, true
		}
	}
	return sentForm{}, false
}

// digest hashes the address and the fields of the posted form, except those that identify the form itself.
func (r *Request) digest(p Route) formDigest {
	content := maps.Clone(r.PostForm)
	delete(content, TokenField)
	delete(content, ReviewedField)
	delete(content, shownField)
	delete(content, seenField)
	if public, ok := r.Server.Site.merged.SecretForms[p.Path]; ok { // the other fields could be guessed from the hash
		maps.DeleteFunc(content, func(name string, _ []string) bool { return name != public })
	}
	return sha256.Sum256([]byte(r.URL.RequestURI() + " " + content.Encode()))
}

// runOnce runs an action unless the posted form was already sent, and returns the page to go to. Forms without a
// token always run.
func (r *Request) runOnce(p Route, action func(*Request) (string, error)) (next string, err error) {
	token, digest := r.PostFormValue(TokenField), r.digest(p)
	if token == "" {
		return action(r)
	}
	unlock, err := r.Server.sent.lock(r.Context(), digest)
	if err != nil {
		return "", err
	}
	defer unlock()
	reviewed := r.lastReviewed()
	earlier, repeated := r.Server.sent.find(func(f sentForm) bool {
		unnoticed := f.at.UnixNano() >= reviewed && r.Server.Now().Sub(f.at) < duplicateWindow
		return f.token == token || (f.digest == digest && unnoticed)
	})
	if repeated {
		return r.stopRepeat(earlier, earlier.token == token && earlier.digest == digest), nil
	}
	next, err = action(r)
	if r.Signed {
		result := r.URL.Path
		if err == nil && next != ShowAgain && next != ResponseWritten {
			result = r.resolve(next)
		}
		r.Server.sent.add(sentForm{token, digest, r.URL.Path, r.Server.Now(), result, r.keptForm})
	}
	r.continued = err == nil && !r.usedToken
	return next, err
}

// lastReviewed returns when the posted form was last reviewed, in Unix nanoseconds, or 0 if it was not.
func (r *Request) lastReviewed() (latest int64) {
	for _, value := range r.PostForm[ReviewedField] {
		at, _ := strconv.ParseInt(value, 10, 64) // anything else counts as no review
		latest = max(latest, at)
	}
	return latest
}

// sentPage is the data of the page that stops a repeated form.
type sentPage struct {
	At     time.Time
	Result string  // the page that shows the result of the earlier form
	Fields []Field // the content of the repeated form, to send it on purpose
}

// stopRepeat answers a form that was already sent, and returns the page to go to. An exact repeat, such as a double
// click, leads to the result. Any other may be intended, so the user is asked.
func (r *Request) stopRepeat(earlier sentForm, exact bool) (next string) {
	if exact {
		r.SetConfirmation(r.Say("This form was already sent. It was not sent again."))
		return earlier.result
	}
	fields := slices.DeleteFunc(r.PostedFields(), func(f Field) bool { return f.Name == TokenField })
	r.Reviewing, r.usedToken = true, true
	r.Show(Route{Path: r.URL.Path, Show: func(*api.Presenter, *Request) (Page, error) {
		return Page{Template: "sent", Title: "Already sent", Data: sentPage{earlier.at, earlier.result, fields}}, nil
	}})
	return ResponseWritten
}

// formToken identifies the forms of a page, so that each is signed once.
type formToken struct {
	inherited string        // the token of the posted form that this page continues, or "" for a new token per form
	reviewed  time.Time     // when this page was shown as a review, or zero if it is not one
	account   accountSwitch // the account on which the forms act
	shown     string        // see [Page.Shown]
	seen      int           // see [Request.seenByForms]
}

// formToken returns the token for the forms of the page that answers this request.
func (r *Request) formToken() (t formToken) {
	t.account = r.account
	t.seen = r.seenByForms()
	spent := r.Signed || (r.usedToken && (r.Err == nil || r.Err.Code == "once/said-before"))
	if posted := r.PostForm.Get(TokenField); !spent && len(posted) <= api.MaxOnceLen {
		t.inherited = posted
	}
	if r.Reviewing || r.continued {
		t.reviewed = r.Server.Now()
	}
	return t
}

// Once returns the hidden fields that every form needs in order to be signed only once.
func (f Frame) Once() template.HTML {
	token := f.token.inherited
	if token == "" {
		token = api.NewToken()
	}
	fields := hiddenField(TokenField, token) + f.token.account.field()
	if f.token.seen > 0 {
		fields += hiddenField(seenField, strconv.Itoa(f.token.seen))
	}
	if f.token.shown != "" {
		fields += hiddenField(shownField, f.token.shown)
	}
	if !f.token.reviewed.IsZero() {
		fields += hiddenField(ReviewedField, strconv.FormatInt(f.token.reviewed.UnixNano(), 10))
	}
	return fields
}

func hiddenField(name, value string) template.HTML {
	return template.HTML(`<input type="hidden" name="` + name + `" value="` + template.HTMLEscapeString(value) + `">`)
}

// sentResult tells sent.js, after the user went back to a form, where the result of sending it is. The response is
// empty if the form was not signed.
func (s *Server) sentResult(w http.ResponseWriter, r *http.Request) {
	token := r.FormValue(TokenField)
	form, _ := s.sent.find(func(f sentForm) bool { return f.token == token })
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = w.Write([]byte(form.result)) // a client that went away is not our error
}
