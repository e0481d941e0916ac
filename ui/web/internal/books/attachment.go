package books

import (
	"net/http"
	"strconv"

	"coop/crdt/reason"
	attached "coop/crdt/rules/attachment"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// attachmentPage is the data of the page for one attachment.
type attachmentPage struct {
	booksapi.Attachment
	Back string // the page of what it is attached to, or ""
}

func showAttachment(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	a, err := booksapi.AttachmentRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d := attachmentPage{Attachment: a}
	if a.About != nil {
		d.Back = "/records/" + a.About.String()
		if to, none := payments.FindAttachable(pr.State, a.About.String()); none == nil {
			d.Back = attachablePath(to)
		}
	}
	return kit.Page{Template: "attachment", Title: "Attachments", Data: d, Live: "files"}, err
}

func attachablePath(to view.Item) string {
	if to.Kind == "meeting" {
		return "/meetings/" + to.ID.String()
	}
	return "/decisions/" + to.ID.String()
}

// attachPage is the data of the form that attaches files to a proposal or a meeting.
type attachPage struct{ Title, Back string }

func showAttachForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	to, err := payments.FindAttachable(pr.State, r.PathValue("id"))
	if err == nil {
		err = pr.State.CheckAttach(pr.Me, to.ID)
	}
	d := attachPage{to.Title, attachablePath(to)}
	return kit.Page{Template: "attachment-new", Title: "Attach files", Data: d}, err
}

func attachFiles(r *kit.Request) (string, error) {
	var to view.Item
	_, err := r.Do(payments.Attach{To: r.PathValue("id"), Attached: postedAttached(r)})
	if err == nil {
		err = r.ReadView(func(pr *api.Presenter) (err error) {
			to, err = payments.FindAttachable(pr.State, r.PathValue("id"))
			return err
		})
	}
	return attachablePath(to) + "#papers", err
}

// serveAttachedFile serves a file as a download. Another member chose its content, so a browser must never render it in
// this origin. If the file has yet to be fetched, the user is sent to the page that shows when it has arrived.
func serveAttachedFile(r *kit.Request) {
	w, req := r.Writer, r.Request
	number, err := strconv.Atoi(req.PathValue("number"))
	if err != nil || r.Backend == nil {
		http.NotFound(w, req)
		return
	}
	var file attached.File
	var data []byte
	err = r.ReadView(func(pr *api.Presenter) (err error) {
		file, err = booksapi.FindAttachedFile(pr, booksapi.AttachedFileRequest{ID: req.PathValue("id"), Number: number})
		return err
	})
	if err == nil {
		data, err = r.Backend.Node.ReadAttachment(file)
	}
	switch {
	case reason.Is(err, "attachment/not-here"):
		r.Redirect("/attachments/" + req.PathValue("id"))
	case err != nil:
		r.Show(kit.Route{Show: func(*api.Presenter, *kit.Request) (kit.Page, error) { return kit.Page{}, err }})
	default:
		w.Header().Set("Content-Security-Policy", "default-src 'none'; sandbox allow-downloads")
		r.SendAttachment(kit.Download{Name: file.Name, Body: data})
	}
}
