package web

import (
	"encoding/hex"

	"coop/ui/api"
)

func signedRecord(v *api.View, r *visit) (shown, error) {
	d, err := api.RecordR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return shown{file: "record", title: "Signed record", data: d, live: "reach"}, err
}

// recordProof downloads the audit file with which anyone can verify a record.
func recordProof(v *api.View, r *visit) (shown, error) {
	id, err := v.FindRecord(r.PathValue("id"))
	if err != nil {
		return shown{}, err
	}
	e, err := api.EvidenceR.Answer(v, api.EvidenceQ{Record: id.String()})
	return shown{save: &saved{"record-" + id.Short() + ".evidence", e.Evidence}}, err
}

// Hex formats bytes in hexadecimal.
func (f frame) Hex(b []byte) string { return hex.EncodeToString(b) }
