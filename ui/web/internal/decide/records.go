package decide

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showRecord(v *api.View, r *kit.Visit) (kit.Page, error) {
	d, err := api.RecordR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "record", Title: "Signed record", Data: d, Live: "reach"}, err
}

// downloadRecordProof downloads the audit file with which anyone can verify a record.
func downloadRecordProof(v *api.View, r *kit.Visit) (kit.Page, error) {
	found, err := api.RecordR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return kit.Page{}, err
	}
	id := found.ID
	e, err := api.EvidenceR.Answer(v, api.EvidenceQ{Record: id.String()})
	return kit.Page{Download: &kit.Download{Name: "record-" + id.Short() + ".evidence", Body: e.Evidence}}, err
}
