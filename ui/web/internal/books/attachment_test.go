package books_test

import (
	"bytes"
	"context"
	"html"
	"io"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

func attachmentPages(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	id := ana.Does(decide.OpenProposal{Title: "Repair the roof"})
	_, attached := ana.Uploads(strings.Repeat("Roofing_quote_", 6), nodetest.PDF(34_000))
	attached.Description = new("The quote from Miller & Sons")
	ana.Does(payments.Attach{To: id.String(), Attached: attached})
	papers, _ := ana.See().State.Attachments.Papers.Get(id)
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"attachment-new": "/attach/" + id.String(), "attachment": "/attachments/" + papers[0].Doc.String(),
		"attachment-decision": "/decisions/" + id.String(),
	})
}

func attachmentForms(t *testing.T, covered map[string]bool) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	f, _ := ana.Uploads("report.pdf", nodetest.PDF(100))
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	a.Send("/attach/"+webtest.BeginMeeting(ana), "", "attachment", f.String())
}

// postAttachments submits a form with files, which alternate between name and content.
func postAttachments(p *webtest.User, path string, status int, files ...string) string {
	p.TB.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for i := 0; i < len(files); i += 2 {
		part, _ := form.CreateFormFile("attachment", files[i]) // a buffer never fails
		_, _ = io.WriteString(part, files[i+1])
	}
	form.Close()
	resp, err := p.Client.Post(p.BaseURL+path, form.FormDataContentType(), &b)
	return p.Read(resp, err, status)
}

func TestAttachmentsAreShownSafely(t *testing.T) {
	tier.Long(t)
	const quote = `<?xml version="1.0"?><Quote>480</Quote>`
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cleo")
	bo := others[0]
	bo.PhotosMost = 1 // so that he has only the files that he asks for
	bo.Reopen()
	street.Meet(ana, bo)
	id := ana.Does(decide.OpenProposal{Title: "Repair the roof"})
	bo.Votes(id, proposal.Yes)
	a, b, form := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo), "/attach/"+id.String()

	page := postAttachments(a, form, http.StatusBadRequest, "quote.html", quote, "notes.docx", "PK")
	webtest.WantText(t, page, "is not a picture, a PDF or an XML file", "quote.html.xml")
	kept := html.UnescapeString(regexp.MustCompile(`name="detach" value="([^"]*)"`).FindStringSubmatch(page)[1])
	webtest.WantText(t, a.PostExpecting(form, http.StatusBadRequest, "attachment", kept, "detach", kept), "a file to attach")
	page = a.Post(form, "attachment", kept, "description", "<b>Miller</b>")
	if !strings.Contains(page, "&lt;b&gt;Miller") {
		t.Errorf("the description is not shown as text:\n%s", page)
	}
	link := regexp.MustCompile(`/attachments/(\w+)/1`).FindStringSubmatch(page)

	nodetest.AwaitSame(ana, bo)
	webtest.CheckPageTexts(t, b, "/news", "Ana attached files to")
	webtest.CheckPageTexts(t, b, "/decisions/"+id.String(), "not on this device yet", "!Attach files")
	webtest.CheckPageTexts(t, b, link[0], "Coop fetches it")
	for _, files := range bo.See().State.WithFiles() {
		bo.AwaitFile(files[0])
	}
	resp, err := b.Client.Get(b.BaseURL + link[0])
	if got := b.Read(resp, err, http.StatusOK); got != quote {
		t.Errorf("downloaded %q", got)
	}
	for header, want := range map[string]string{
		"Content-Type": "application/octet-stream", "Content-Disposition": "attachment; filename=quote.html.xml",
		"X-Content-Type-Options": "nosniff", "Content-Security-Policy": "sandbox",
	} {
		if got := resp.Header.Get(header); !strings.Contains(got, want) {
			t.Errorf("%s: %s", header, got)
		}
	}
	resp, err = b.Client.Get(b.BaseURL + link[0] + "1")
	webtest.WantText(t, b.Read(resp, err, http.StatusNotFound), "no file 11")

	webtest.CheckPageTexts(t, a, "/erase/"+link[1], "erasing it takes a vote", "Propose erasing it")
	erasure := ana.Does(decide.OpenProposal{Title: "Tidy up", Effects: []string{"erase:" + link[1]}})
	webtest.CheckPageTexts(t, a, "/decisions/"+erasure.String(), "or attachment", "is erased permanently")
	ana.Votes(erasure, proposal.Yes)
	bo.Votes(erasure, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	webtest.CheckPageTexts(t, b, "/decisions/"+id.String(), "were erased", "!Miller")
}
