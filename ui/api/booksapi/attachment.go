package booksapi

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/text"
	"coop/node/search"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// Attached is the description and the files of something, such as a bank entry.
	Attached struct {
		ID          record.ID      `json:"id"` // of its document; zero in a preview
		Description string         `json:"description,omitempty"`
		Files       []AttachedFile `json:"files"`
		Erased      bool           `json:"erased,omitempty"`
		Missing     bool           `json:"missing,omitempty"` // whether the document has not reached this computer
	}

	// AttachedFile is a PDF, an XML file or a picture.
	AttachedFile struct {
		Name      string `json:"name"`      // safe to use as the name of a file
		Type      string `json:"type"`      // pdf, xml or jpg
		Size      int    `json:"size"`      // in bytes
		Reference string `json:"reference"` // the value to use in commands
		Here      bool   `json:"here"`      // whether it is on this computer yet
	}

	// Attachment is an [Attached] with its origin.
	Attachment struct {
		Attached
		By     api.Who    `json:"by"`
		Time   time.Time  `json:"time"`
		About  *record.ID `json:"about,omitempty"` // its proposal or meeting, or what it was first booked with
		Booked bool       `json:"booked"`          // whether it belongs to the books
	}

	// AttachmentsRequest requests attachments that have files.
	AttachmentsRequest struct {
		Of      string `json:"of,omitempty"`      // only those of this proposal or meeting
		Search  string `json:"search,omitempty"`  // words in the description or the names of the files
		Missing bool   `json:"missing,omitempty"` // only those with a file that is not on this computer
		api.Page
	}
	// AttachmentsResponse is a page of attachments, newest first.
	AttachmentsResponse struct {
		Attachments []Attachment `json:"attachments"`
		Next        string       `json:"next,omitempty"`
	}

	// AddAttachmentRequest accompanies an uploaded file.
	AddAttachmentRequest struct {
		Name string `json:"name"` // the name of the file
	}

	// AttachedFileRequest requests the content of one file.
	AttachedFileRequest struct {
		ID     string `json:"id"`     // of the attachment
		Number int    `json:"number"` // of the file, from 1
	}
)

// Text returns the description, or "" if a is nil.
func (a *Attached) Text() string {
	if a == nil {
		return ""
	}
	return a.Description
}

// Summary returns the description, followed by the names of the files.
func (a Attached) Summary() string {
	return strings.TrimSpace(a.Description + "\n\n" + strings.Join(a.FileNames(), ", "))
}

// Signed reports whether a is not a preview, so that its files can be downloaded.
func (a Attached) Signed() bool { return a.ID != record.ID{} }

// FileNames returns a different name for each file, for saving them in one folder.
func (a Attached) FileNames() (names []string) {
	for i, f := range a.Files {
		for slices.ContainsFunc(names, func(name string) bool { return text.Same(name, f.Name) }) {
			f.Name = strconv.Itoa(i+1) + "-" + f.Name
		}
		names = append(names, f.Name)
	}
	return names
}

// PresentAttached converts the document that an act names. It returns nil if doc is zero.
func PresentAttached(pr *api.Presenter, doc record.ID) *Attached {
	if doc == (record.ID{}) {
		return nil
	}
	set, held := pr.State.Attached.Get(doc)
	out := attachedSet(pr, set)
	out.ID, out.Erased = doc, pr.State.Erased.Has(doc)
	out.Missing = !held && !out.Erased
	return out
}

// previewAttached returns what a command would make of the document was, or nil if that is nothing.
func previewAttached(pr *api.Presenter, cmd payments.Attached, was record.ID) *Attached {
	before, _ := pr.State.Attached.Get(was)
	set, _ := cmd.Apply(before) // the command reports the error
	if set.Description == "" && len(set.Files) == 0 {
		return nil
	}
	return attachedSet(pr, set)
}

func attachedSet(pr *api.Presenter, set attachment.Set) *Attached {
	out := &Attached{Description: set.Description, Files: []AttachedFile{}}
	for _, f := range set.Files {
		out.Files = append(out.Files, attachedFile(f, pr.HasAttachment != nil && pr.HasAttachment(f)))
	}
	return out
}

func attachedFile(f attachment.File, here bool) AttachedFile {
	return AttachedFile{Name: f.Name, Type: f.Type, Size: f.Size, Reference: f.String(), Here: here}
}

// presentAttachment converts a document that this computer holds.
func presentAttachment(pr *api.Presenter, id record.ID) Attachment {
	doc, _ := pr.State.Documents.Get(id)
	author, _ := pr.State.People.Person(doc.Owner)
	out := Attachment{Attached: *PresentAttached(pr, id), By: pr.Who(doc.Owner),
		Time:   time.UnixMilli(doc.Created).UTC(),
		Booked: pr.State.Attachments.Booked(id)}
	if use, ok := pr.State.Attachments.UseBy(id, author.ID); ok {
		out.About = &use.About
	}
	return out
}

// Papers returns the attachments of a proposal or a meeting in log order, including erased ones.
func Papers(pr *api.Presenter, of record.ID) (all []Attachment) {
	papers, _ := pr.State.Attachments.Papers.Get(of)
	for _, p := range papers {
		all = append(all, Attachment{Attached: *PresentAttached(pr, p.Doc), By: pr.Who(p.By), About: &of,
			Time: time.UnixMilli(pr.RecordTime(p.Record)).UTC(), Booked: pr.State.Attachments.Booked(p.Doc)})
	}
	return all
}

func getAttachment(pr *api.Presenter, q api.IDRequest) (Attachment, error) {
	id, err := view.FindAttached(pr.State, q.ID)
	if err != nil {
		return Attachment{}, err
	}
	return presentAttachment(pr, id), nil
}

func listAttachments(pr *api.Presenter, q AttachmentsRequest) (out AttachmentsResponse, err error) {
	matches, err := attachmentFilter(pr, q)
	if err != nil {
		return out, err
	}
	page, err := api.NewPager(q.Page, api.RankedID.Compare, api.ParseRankedID)
	if err != nil {
		return out, err
	}
	hasWords := search.Containing(strings.Fields(text.Fold(q.Search))...)
	found := search.Find(pr.View, attachmentSource(pr.State), hasWords)
	api.OfferFound(page, found, func(doc record.ID) (record.ID, bool) { return doc, matches(doc) })
	out.Attachments, out.Next = api.ConvertRanked(page, func(id record.ID) Attachment {
		return presentAttachment(pr, id)
	})
	return out, nil
}

func attachmentFilter(pr *api.Presenter, q AttachmentsRequest) (matches func(doc record.ID) bool, err error) {
	var of view.Item
	if q.Of != "" {
		of, err = payments.FindAttachable(pr.State, q.Of)
	}
	papers, _ := pr.State.Attachments.Papers.Get(of.ID)
	return func(doc record.ID) bool {
		if q.Of != "" && !slices.ContainsFunc(papers, func(p attachment.Paper) bool { return p.Doc == doc }) {
			return false
		}
		set, _ := pr.State.Attached.Get(doc)
		isMissing := func(f attachment.File) bool { return !pr.HasAttachment(f) }
		return !q.Missing || slices.ContainsFunc(set.Files, isMissing)
	}, err
}

// attachmentSource indexes the documents that have files.
func attachmentSource(s *coop.State) search.Source[attachment.Set] {
	return search.Source[attachment.Set]{
		Name: "attachments", Table: s.Attached,
		Describe: func(id record.ID, set attachment.Set) search.Entry {
			if len(set.Files) == 0 {
				return search.Entry{}
			}
			doc, _ := s.Documents.Get(id)
			return search.Entry{Rank: doc.Created, Text: attachedText(set)}
		},
		Rows: func(yield func(record.ID, attachment.Set) bool) {
			for doc := range s.WithFiles() {
				if set, _ := s.Attached.Get(doc.ID); !yield(doc.ID, set) {
					return
				}
			}
		},
	}
}

// FindAttachedFile returns the file that q names.
func FindAttachedFile(pr *api.Presenter, q AttachedFileRequest) (f attachment.File, err error) {
	if pr.State == nil || !pr.Known {
		return f, pr.NotIn
	}
	id, err := view.FindAttached(pr.State, q.ID)
	if err != nil {
		return f, err
	}
	if !SeesAttachment(pr, id) {
		return f, reason.New(api.MembersOnly)
	}
	set, _ := pr.State.Attached.Get(id)
	if q.Number < 1 || q.Number > len(set.Files) {
		return f, reason.New("attachment/number", q.Number, len(set.Files))
	}
	return set.Files[q.Number-1], nil
}

func addAttachment(_ context.Context, s *api.Server, q AddAttachmentRequest, from io.Reader) (AttachedFile, error) {
	f, err := s.Node.AddAttachment(q.Name, from)
	return attachedFile(f, true), err
}

func writeAttachedFile(
	ctx context.Context, s *api.Server, q AttachedFileRequest, to io.Writer, begin func(int),
) (err error) {
	var f attachment.File
	stopped := s.Node.Read(ctx, func(v *view.View) { f, err = FindAttachedFile(s.PresenterOf(v), q) })
	if err := cmp.Or(stopped, err); err != nil {
		return err
	}
	data, err := s.Node.ReadAttachment(f)
	if err == nil {
		begin(0)
		_, err = to.Write(data)
	}
	return err
}
