package web_test

import (
	"bytes"
	"fmt"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"

	"coop/node/nodetest"
	"coop/node/wish"
)

// otherBooks returns the audit file of a separate co-op.
func otherBooks(t *testing.T) string {
	chi := nodetest.Found(t, nodetest.NewStreet(), "Chi")
	chi.Offers("Bread")
	chi.Does(wish.Vote{Proposal: chi.Does(wish.OpenProposal{Title: "Roof"}).String(), Option: "yes"})
	chi.Does(wish.Pay{Who: "treasury", Amount: "2", Unit: "hour", Note: "Jam"})
	return sit(t, chi).get("/treasury?save=1")
}

func (p *person) imports(status int, books string) string {
	p.t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	file, _ := form.CreateFormFile("evidence", "coop.books") // in memory
	fmt.Fprint(file, books)
	form.Close()
	resp, err := p.browser.Post(p.at+"/computer/past", form.FormDataContentType(), &b)
	return p.read(resp, err, status)
}

// TestPast checks importing, reading and deleting another co-op's history, and that a forged file is refused.
func TestPast(t *testing.T) {
	a, books := sit(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")), otherBooks(t)
	hush(t, a.imports(http.StatusConflict, strings.ReplaceAll(books, "Jam", "Ham")), "View history")
	id := hidden(a.imports(http.StatusOK, books), "id")
	says(t, a.post("/computer/past", "do", "read", "id", id), "Chi", "Bread", "Roof", "Passed", "Jam 2 h")
	a.post("/computer/past", "do", "remove", "id", id)
	a.posted("/computer/past", http.StatusNotFound, "do", "read", "id", id)
}
