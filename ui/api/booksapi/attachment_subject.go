package booksapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/ui/api"
)

// AttachmentSubject returns the [api.Subject] for attachments.
func AttachmentSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{attachment.KindAdd},
		Schemas: []string{attachment.SchemaName},
		Tables: []api.SubjectTable{
			{Name: "attachments", Title: "Attachments", Like: Attachment{}, Read: attachmentRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: p.Attached.Len()} }},
		},
	}
}

func attachmentRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.Attached, nil, func(id record.ID, _ attachment.Set) error {
		p.Add(presentAttachment(pr, id))
		return nil
	})
}

func (a Attachment) Cells() []api.Cell {
	about := ""
	if a.About != nil {
		about = a.About.String()
	}
	return []api.Cell{
		api.TimeColumn.With(a.Time), api.ColumnSpec{Name: "description", Title: "Description"}.With(a.Description),
		api.ColumnSpec{Name: "files", Title: "Attachments"}.With(a.FileNames()), api.ByColumn.With(a.By),
		api.ForPrograms("about", about), api.IDColumn.With(a.ID),
	}
}

func (a Attachment) RowFiles() (out api.Attachments) {
	if len(a.Files) > 0 {
		out.Files = []record.ID{a.ID}
	}
	return out
}
