package booksapi

import (
	"coop/node/service/payments"
	"coop/ui/api"
)

// attachmentCommands lists the commands for attachments.
var attachmentCommands = []api.CommandSpec{
	api.DeclareCommand[payments.Attach]("attach", "attach files to an open proposal or meeting"),
}

// The endpoints for attachments.
var (
	AttachmentsRoute = api.DeclareQuery(listAttachments, api.Route[AttachmentsRequest, AttachmentsResponse]{
		Path: "attachments", Guests: true, Screen: screenAttachments,
		Does: "list the attachments that have files, newest first",
	})
	AttachmentRoute = api.DeclareQuery(getAttachment, api.Route[api.IDRequest, Attachment]{
		Path: "attachment", Guests: true, Screen: screenAttachment,
		Does: "get a description with its list of files",
	})
	AddAttachmentRoute = api.DeclareUpload(addAttachment, api.Upload[AddAttachmentRequest, AttachedFile]{
		Path: "add-attachment",
		Does: "store a PDF or XML file of up to 10 MB, or a picture, so that a command can attach it",
	})
	AttachedFileRoute = api.DeclareDownload(writeAttachedFile, api.Download[AttachedFileRequest]{
		Path:    "attached-file",
		Guarded: func(AttachedFileRequest) bool { return false },
		Does:    "download one file of an attachment",
	})
)
