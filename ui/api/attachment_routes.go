package api

import "coop/node/service/payments"

// attachmentCommands lists the commands for attachments.
var attachmentCommands = []CommandSpec{
	declareCommand[payments.Attach]("attach", "attach files to an open proposal or meeting"),
}

// The endpoints for attachments.
var (
	AttachmentsRoute = query(listAttachments, Route[AttachmentsRequest, AttachmentsResponse]{
		Path: "attachments", Guests: true, Screen: screenAttachments,
		Does: "list the attachments that have files, newest first",
	})
	AttachmentRoute = query(getAttachment, Route[IDRequest, Attachment]{
		Path: "attachment", Guests: true, Screen: screenAttachment,
		Does: "get a description with its list of files",
	})
	AddAttachmentRoute = upload((*Server).addAttachment, Upload[AddAttachmentRequest, AttachedFile]{
		Path: "add-attachment",
		Does: "store a PDF or XML file of up to 10 MB, or a picture, so that a command can attach it",
	})
	AttachedFileRoute = download((*Server).writeAttachedFile, Download[AttachedFileRequest]{
		Path:    "attached-file",
		Guarded: func(AttachedFileRequest) bool { return false },
		Does:    "download one file of an attachment",
	})
)
