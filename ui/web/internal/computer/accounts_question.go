package computer

import (
	"net/http"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// A questioner is a web.Computer that waits for the user's consent before this program replaces an older one.
type questioner interface {
	// Question returns what would stop working.
	Question() []error
	// Confirm lets the program go on. It then closes this server, and opens its own pages.
	Confirm()
}

func questionerOf(r *kit.Request) (questioner, bool) {
	host, _ := hostOf(r) // without one there is no machine
	q, ok := host.Machine.(questioner)
	return q, ok
}

// questionPage is the data of the page that takes the place of the list of accounts.
type questionPage struct {
	Notices   []*api.Localized
	Confirmed bool
}

func confirmQuestion(r *kit.Request) (string, error) {
	q, ok := questionerOf(r)
	if !ok {
		return "", reason.New("window/none")
	}
	f := r.NewFrame(r.Language.Say("One moment"), allapi.Status{})
	f.D = questionPage{Confirmed: true}
	r.Server.WritePage(r.Writer, http.StatusOK, "older-rules", f)
	q.Confirm()
	return kit.ResponseWritten, nil
}
