package decide

import (
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

func showRecord(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := computerapi.RecordRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	return kit.Page{Template: "record", Title: "Signed record", Data: d, Live: "reach"}, err
}

// downloadRecordProof downloads the audit file with which anyone can verify a record.
func downloadRecordProof(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	found, err := computerapi.RecordRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err != nil {
		return kit.Page{}, err
	}
	id := found.ID
	e, err := allapi.EvidenceRoute.Answer(pr, allapi.EvidenceRequest{Record: id.String()})
	return kit.Page{Download: &kit.Download{Name: "record-" + id.Short() + ".evidence", Body: e.Evidence}}, err
}
