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

func localizeUpdate(v *kit.Request, u live.Update) *editorUpdate {
	out := &editorUpdate{Update: u}
	if u.Status.Problem != nil {
		out.Problem = &v.LocalizeError(u.Status.Problem).Localized
	}
	if u.Status.Warning != nil {
		out.Warning = &v.LocalizeError(u.Status.Warning).Localized
	}
	return out
}

// serveEditor answers a request of the editor. A node that is stopping may or may not have done what was asked, so
// that is an HTTP error and no refusal.
func serveEditor(v *kit.Request) {
	if v.Backend == nil {
		http.NotFound(v.Writer, v.Request)
		return
	}
	answer, err := runEditorAction(v)
	if errors.Is(err, node.ErrClosed) || v.Context().Err() != nil {
		http.Error(v.Writer, node.ErrClosed.Error(), http.StatusServiceUnavailable)
		return
	}
	if err != nil {
		answer = editorAnswer{Refusal: &v.LocalizeError(err).Localized}
	}
	v.Writer.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(v.Writer).Encode(answer) // a client that went away is not our error
}

func runEditorAction(v *kit.Request) (answer editorAnswer, err error) {
	var q editorRequest
	if err := json.NewDecoder(http.MaxBytesReader(v.Writer, v.Body, kit.MaxFormBytes)).Decode(&q); err != nil {
		return answer, api.UnreadableRequest(err)
	}
	hub := v.Backend.Node.Writing
	switch v.PathValue("action") {
	case "open":
		return openEditor(v, q)
	case "push":
		err = hub.Push(v.Context(), q.Writer, q.Push)
	case "choose":
		err = hub.Choose(v.Context(), q.Writer, q.Choice)
	case "flush":
		err = flushDraft(v, q.Doc)
	case "applied":
		answer.Applied, err = findAppliedPush(v, q)
	case "close":
		hub.Close(q.Writer)
	case "unlock":
		_, err = kit.Call(v, computerapi.UnlockRoute, computerapi.UnlockRequest{Passphrase: q.Passphrase})
	case "unsynced":
		v.Backend.Node.AcceptUnsynced()
	default:
		err = reason.New("request/route", v.Method, v.URL.Path)
	}
	return answer, err
}

// findDraft returns the ID of a draft that the user's pages may show.
func findDraft(v *kit.Request, name string) (record.ID, error) {
	draft, err := kit.Call(v, decideapi.DraftRoute, api.IDRequest{ID: name})
	return draft.ID, err
}

func openEditor(v *kit.Request, q editorRequest) (editorAnswer, error) {
	id, err := findDraft(v, q.Doc)
	if err != nil {
		return editorAnswer{}, err
	}
	if !v.Server.Sample { // which has nobody to sync with
		if err := v.Backend.Node.CheckSynced(v.Context()); err != nil {
			return editorAnswer{}, err
		}
	}
	writer, first, err := v.Backend.Node.Writing.Open(v.Context(), id, q.Client, q.Kept)
	return editorAnswer{Writer: writer, Update: localizeUpdate(v, first)}, err
}

func findAppliedPush(v *kit.Request, q editorRequest) (int, error) {
	id, err := findDraft(v, q.Doc)
	if err != nil {
		return 0, err
	}
	return v.Backend.Node.Writing.Applied(v.Context(), id, q.Client)
}

// flushDraft signs the typing in a draft for someone who leaves its editor. Unless a clash is left, readers then see
// what the editor showed.
func flushDraft(v *kit.Request, name string) error {
	id, err := findDraft(v, name)
	if err != nil {
		return err
	}
	version, err := v.Backend.Node.Writing.Flush(v.Context(), id)
	if err != nil {
		return err
	}
	_, _ = v.Backend.Node.Writing.Settle(v.Context(), id, version) // the typing is saved either way
	return nil
}

// streamUpdates sends a writer's updates, and null as a heartbeat. An update that was not delivered cannot be had
// again, so the writer ends with its stream.
func streamUpdates(v *kit.Request) {
	if v.Backend == nil {
		http.NotFound(v.Writer, v.Request)
		return
	}
	hub := v.Backend.Node.Writing
	writer := v.Query("writer")
	defer hub.Close(writer)
	v.Writer.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(v.Writer)
	for out.Flush() == nil {
		soon, cancel := context.WithTimeout(v.Context(), heartbeat)
		update, err := hub.Next(soon, writer)
		idle := errors.Is(soon.Err(), context.DeadlineExceeded)
		cancel()
		var event *editorUpdate
		if err == nil {
			event = localizeUpdate(v, update)
		} else if !idle {
			return
		}
		data, _ := json.Marshal(event) // it has only plain values
		fmt.Fprintf(v.Writer, "data: %s\n\n", data)
	}
}
