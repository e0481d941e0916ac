package computer_test

import (
	"net/http"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// TestOneVotersFileDoesNotCloseAVote has the sole teller import a drive to which Cy has not written yet.
func TestOneVotersFileDoesNotCloseAVote(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	poll := ana.Does(decide.OpenProposal{Title: "Mill", Days: 7})
	at := "/decisions/" + poll.String()
	ana.Votes(poll, "no")
	nodetest.AwaitSame(ana, others[0], others[1])
	street.Part(ana)
	street.Part(others[0])
	save := func(h *nodetest.House) string { return webtest.OpenAsMember(t, h).Post("/sync/stick", "do", "save") }
	var files []string
	for _, h := range others {
		h.Votes(poll, "yes")
		files = append(files, save(h))
	}
	ana.Sleep(8 * 24 * time.Hour)
	uploadSyncFiles(webtest.OpenAsMember(t, ana), http.StatusOK, "", files[0])
	ana.Reopen()
	save(ana) // writes all that is due
	a := webtest.OpenAsMember(t, ana)
	webtest.CheckPageTexts(t, a, at, "Not heard from yet: Cy")
	uploadSyncFiles(a, http.StatusOK, "", files[1])
	webtest.CheckPageTexts(t, a, at, "Passed", "Yes 2")
}
