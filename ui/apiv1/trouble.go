package apiv1

import (
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

// unknownMember stands for the owner of a device that the co-op does not know.
const unknownMember = "nobody"

type (
	// trouble is a report of a conflict or of misbehavior.
	trouble struct {
		ID       record.ID      `json:"id"`
		Kind     string         `json:"kind"`
		Member   string         `json:"member"`
		Device   string         `json:"device"`
		Time     time.Time      `json:"time"`
		Minuted  bool           `json:"minuted"`
		What     string         `json:"what"`
		Means    string         `json:"means"`
		Do       string         `json:"do"`
		Reason   string         `json:"reason,omitempty"`
		More     int            `json:"more"`
		Evidence []signedRecord `json:"evidence,omitempty"`
	}
	troubleList struct {
		Troubles []trouble   `json:"troubles"`
		Total    int         `json:"total"`
		Peers    []peerEvent `json:"peers"`
	}
	signedRecord struct {
		ID        record.ID  `json:"id"`
		Kind      string     `json:"kind"`
		Member    string     `json:"member"`
		Device    string     `json:"device"`
		Key       record.Key `json:"key"`
		Seq       uint64     `json:"seq"`
		Time      time.Time  `json:"time"`
		Held      bool       `json:"held"`
		Batch     int        `json:"batch"`
		Says      string     `json:"says"`
		Problem   string     `json:"problem,omitempty"`
		Header    []byte     `json:"header"`
		Signature []byte     `json:"signature"`
		Body      []byte     `json:"body"`
	}
	peerEvent struct {
		Time time.Time `json:"time"`
		Text string    `json:"text"`
	}
)

func convertTrouble(t api.Trouble) trouble {
	return trouble{
		t.ID, t.Kind, nameOr(t.Member, unknownMember), t.Device, t.Time, t.Minuted, text(t.What), text(t.Means),
		textAndHint(t.Do), text(t.Reason), t.More, each(t.Evidence, convertSignedRecord),
	}
}

func convertTroubleList(a api.TroublesA) troubleList {
	events := each(a.Peers, func(e api.Event) peerEvent { return peerEvent{e.Time, text(e.What)} })
	return troubleList{each(a.Troubles, convertTrouble), a.Total, events}
}

func convertSignedRecord(s api.Signed) signedRecord {
	return signedRecord{
		s.ID, s.Kind, nameOr(s.Member, unknownMember), s.Device, s.Key, s.Seq, s.Time, s.Held, s.Batch, text(s.Says),
		text(s.Problem), s.Header, s.Signature, s.Body,
	}
}
