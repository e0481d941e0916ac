package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
)

func attachmentSubject() subject {
	return subject{
		kinds:   []string{attachment.KindAdd},
		schemas: []string{attachment.SchemaName},
		tables: []subjectTable{
			{name: "attachments", title: "Attachments", like: Attachment{}, read: attachmentRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Attached.Len()} }},
		},
	}
}

func attachmentRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.Attached, nil, func(id record.ID, _ attachment.Set) error {
		p.add(pr.attachment(id))
		return nil
	})
}

func (a Attachment) cells() []cell {
	about := ""
	if a.About != nil {
		about = a.About.String()
	}
	return []cell{
		timeColumn.with(a.Time), column{name: "description", title: "Description"}.with(a.Description),
		column{name: "files", title: "Attachments"}.with(a.FileNames()), byColumn.with(a.By),
		forPrograms("about", about), idColumn.with(a.ID),
	}
}

func (a Attachment) attachments() (out Attachments) {
	if len(a.Files) > 0 {
		out.Files = []record.ID{a.ID}
	}
	return out
}
