package decide

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/live"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// This file connects the editor in kit/static/editor with the node's live sessions. It uses POST and server-sent
// events, because the phone's service worker cannot carry a WebSocket.

// heartbeat is the longest silence on a writer's stream. link.js reconnects after a longer one.
const heartbeat = 15 * time.Second

// writingSubject has the requests of the live editor.
var writingSubject = kit.Subject{
	Name: "writing",
	Handlers: func(s *kit.Server, mux *http.ServeMux) {
		mux.Handle("GET /writing/events", s.Handle(streamUpdates))
		mux.Handle("POST /writing/{action}", s.Handle(serveEditor))
	},
}

// editorRequest is what the editor posts. Each action reads only some of the fields.
type editorRequest struct {
	Doc        string      `json:"doc"`
	Client     string      `json:"client"`
	Kept       *live.Kept  `json:"kept"`
	Writer     string      `json:"writer"`
	Push       live.Push   `json:"push"`
	Choice     live.Choice `json:"choice"`
	Passphrase string      `json:"passphrase"`
}

// editorAnswer is the response to an [editorRequest] whose outcome is certain.
type editorAnswer struct {
	Refusal *api.Localized `json:"refusal,omitempty"` // why the request had no effect
	Writer  string         `json:"writer,omitempty"`
	Update  *editorUpdate  `json:"update,omitempty"`
	Applied int            `json:"applied,omitempty"` // the client's last push that the node has
}

// editorUpdate is an update with its messages in the page's language.
type editorUpdate struct {
	live.Update
	Problem *api.Localized `json:"problem,omitempty"`
	Warning *api.Localized `json:"warning,omitempty"`
}

func localizeUpdate(r *kit.Request, u live.Update) *editorUpdate {
	out := &editorUpdate{Update: u}
	if u.Status.Problem != nil {
		out.Problem = &r.LocalizeError(u.Status.Problem).Localized
	}
	if u.Status.Warning != nil {
		out.Warning = &r.LocalizeError(u.Status.Warning).Localized
	}
	return out
}

// serveEditor answers a request of the editor. A node that is stopping may or may not have done what was asked, so
// that is an HTTP error and no refusal.
func serveEditor(r *kit.Request) {
	if r.Backend == nil {
		http.NotFound(r.Writer, r.Request)
		return
	}
	answer, err := runEditorAction(r)
	if errors.Is(err, node.ErrClosed) || r.Context().Err() != nil {
		http.Error(r.Writer, node.ErrClosed.Error(), http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		answer = editorAnswer{Refusal: &r.LocalizeError(err).Localized}
	}
	r.Writer.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(r.Writer).Encode(answer) // a client that went away is not our error
}

func runEditorAction(r *kit.Request) (answer editorAnswer, err error) {
	var q editorRequest
	if err := json.NewDecoder(http.MaxBytesReader(r.Writer, r.Body, kit.MaxFormBytes)).Decode(&q); err != nil {
		return answer, api.UnreadableRequest(err)
	}
	hub := r.Backend.Node.Writing
	switch r.PathValue("action") {
	case "open":
		return openEditor(r, q)
	case "push":
		err = hub.Push(r.Context(), q.Writer, q.Push)
	case "choose":
		err = hub.Choose(r.Context(), q.Writer, q.Choice)
	case "flush":
		err = flushDraft(r, q.Doc)
	case "applied":
		answer.Applied, err = findAppliedPush(r, q)
	case "close":
		hub.Close(q.Writer)
	case "unlock":
		_, err = kit.Call(r, computerapi.UnlockRoute, computerapi.UnlockRequest{Passphrase: q.Passphrase})
	case "unsynced":
		r.Backend.Node.AcceptUnsynced()
	default:
		err = reason.New("request/route", r.Method, r.URL.Path)
	}
	return answer, err
}

// findDraft returns the ID of a draft that the user's pages may show.
func findDraft(r *kit.Request, name string) (record.ID, error) {
	draft, err := kit.Call(r, decideapi.DraftRoute, api.IDRequest{ID: name})
	return draft.ID, err
}

func openEditor(r *kit.Request, q editorRequest) (editorAnswer, error) {
	id, err := findDraft(r, q.Doc)
	if err != nil {
		return editorAnswer{}, err
	}
	if !r.Server.Sample { // which has nobody to sync with
		if err := r.Backend.Node.CheckSynced(r.Context()); err != nil {
			return editorAnswer{}, err
		}
	}
	writer, first, err := r.Backend.Node.Writing.Open(r.Context(), id, q.Client, q.Kept)
	return editorAnswer{Writer: writer, Update: localizeUpdate(r, first)}, err
}

func findAppliedPush(r *kit.Request, q editorRequest) (int, error) {
	id, err := findDraft(r, q.Doc)
	if err != nil {
		return 0, err
	}
	return r.Backend.Node.Writing.Applied(r.Context(), id, q.Client)
}

// flushDraft signs the typing in a draft for someone who leaves its editor. Unless a clash is left, readers then see
// what the editor showed.
func flushDraft(r *kit.Request, name string) error {
	id, err := findDraft(r, name)
	if err != nil {
		return err
	}
	version, err := r.Backend.Node.Writing.Flush(r.Context(), id)
	if err != nil {
		return err
	}
	_, _ = r.Backend.Node.Writing.Settle(r.Context(), id, version) // the typing is saved either way
	return nil
}

// streamUpdates sends a writer's updates, and null as a heartbeat. An update that was not delivered cannot be had
// again, so the writer ends with its stream.
func streamUpdates(r *kit.Request) {
	if r.Backend == nil {
		http.NotFound(r.Writer, r.Request)
		return
	}
	hub := r.Backend.Node.Writing
	writer := r.Query("writer")
	defer hub.Close(writer)
	r.Writer.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(r.Writer)
	for out.Flush() == nil {
		soon, cancel := context.WithTimeout(r.Context(), heartbeat)
		update, err := hub.Next(soon, writer)
		idle := errors.Is(soon.Err(), context.DeadlineExceeded)
		cancel()
		var event *editorUpdate
		if err == nil {
			event = localizeUpdate(r, update)
		} else if !idle {
			return
		}
		data, _ := json.Marshal(event) // it has only plain values
		fmt.Fprintf(r.Writer, "data: %s\n\n", data)
	}
}
