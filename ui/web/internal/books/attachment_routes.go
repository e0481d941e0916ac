package books

import (
	"net/http"

	"coop/ui/web/internal/kit"
)

// attachmentSubject declares the pages for attachments. [serveAttachedFile] serves their files.
var attachmentSubject = kit.Subject{
	Name: "attachment",
	Handlers: func(s *kit.Server, mux *http.ServeMux) {
		mux.Handle("GET /attachments/{id}/{number}", s.Handle(serveAttachedFile))
	},
	Routes: []kit.Route{
		{Path: "/attachments/{id}", Show: showAttachment},
		{Path: "/attach/{id}", Show: showAttachForm, Actions: kit.Actions{"": attachFiles}},
	},
	Tab:       kit.NoTab,
	OtherTabs: map[string]string{"/attach": kit.DecisionsMenu},
	ErrorFields: kit.ErrorFields{
		"attachment/large": {kit.AttachmentField}, "attachment/long-description": {"description"},
		"attachment/many-files": {kit.AttachmentField}, "attachment/no-file": {kit.AttachmentField},
		"attachment/not-added": {kit.AttachmentField}, "attachment/picture": {kit.AttachmentField},
		"attachment/reference": {kit.AttachmentField}, "attachment/type": {kit.AttachmentField},
	},
}
