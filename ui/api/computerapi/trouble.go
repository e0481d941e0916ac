package computerapi

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/computer"
	"coop/ui/api"
)

// The endpoints for reports of conflicts and misbehaviour.
var (
	TroublesRoute = api.DeclareQuery(listTroubles, api.Route[api.Nothing, TroublesResponse]{
		Path: "troubles", Guests: true, Screen: screenTroubles,
		Does: "list reports of conflicts and misbehaviour",
	})
	TroubleRoute = api.DeclareQuery(getTrouble, api.Route[api.IDRequest, Trouble]{
		Path: "trouble", Guests: true, Screen: screenTrouble,
		Does: "get one problem report with its signed evidence",
	})
)

type (
	// TroublesResponse lists the reports of conflicts and misbehaviour, latest first.
	TroublesResponse struct {
		Troubles []Trouble   `json:"troubles"`
		Total    int         `json:"total"`  // their number, including any that are not listed
		Costly   int         `json:"costly"` // number of listed ones in which someone lost something
		Peers    []api.Event `json:"peers"`  // misbehaviour of peers since this node started

		Attention int `json:"attention"` // Total without the harmless ones
	}

	// Trouble is a report of a conflict or misbehaviour.
	Trouble struct {
		ID        record.ID      `json:"id"`
		Kind      string         `json:"kind"`
		Member    *api.Who       `json:"member,omitempty"` // who caused it; absent if no participant did
		Device    string         `json:"device"`           // the name of their computer; empty for a software fault
		Time      time.Time      `json:"time"`             // by the author's clock
		Committed bool           `json:"minuted"`          // whether its record is committed
		What      *api.Localized `json:"what"`             // what happened
		Means     *api.Localized `json:"means"`            // what it means
		Do        *api.Localized `json:"do"`               // what to do about it
		Reason    *api.Localized `json:"reason,omitempty"` // why its record was rejected
		// number of further records of this kind and person, or voided by the same fork
		More     int      `json:"more"`
		Evidence []Signed `json:"evidence,omitempty"` // the records that prove it; only in a single-report response
		// the latest of the further records; only in a single-report response
		Others []Signed   `json:"others,omitempty"`
		Fields []Mismatch `json:"fields,omitempty"` // where Automerge disagrees; only in a single-report response

		Harmless bool `json:"harmless,omitempty"` // whether it only lost a race, so that no action is needed
	}

	// Mismatch is a document field for which this node and Automerge compute different values.
	Mismatch struct {
		Field     string `json:"field"`
		Here      string `json:"here"` // this node's value; of a long text, the part near the first difference
		Automerge string `json:"automerge"`
	}

	// Signed is a record as it was signed. Anyone can verify it: the signature is made with Key over "coop/1 record\0"
	// followed by the header, which contains the SHA-256 of the body.
	Signed struct {
		ID        record.ID      `json:"id"`
		Kind      string         `json:"kind"`
		Member    *api.Who       `json:"member,omitempty"`
		Device    string         `json:"device"`
		Key       record.Key     `json:"key"`
		Seq       uint64         `json:"seq"`
		Time      time.Time      `json:"time"`
		Held      bool           `json:"held"`  // false if a peer only showed its header as proof
		Batch     int            `json:"batch"` // its batch in the log, or 0 if it is not committed
		Says      *api.Localized `json:"says"`
		Problem   *api.Localized `json:"problem,omitempty"`
		Header    []byte         `json:"header"`
		Signature []byte         `json:"signature"`
		Body      []byte         `json:"body"`
	}
)

func listTroubles(pr *api.Presenter, _ api.Nothing) (TroublesResponse, error) {
	found, of := computer.Troubles(pr.View)
	out := TroublesResponse{Troubles: []Trouble{}, Total: of, Costly: CountCostly(found), Peers: []api.Event{}}
	out.Attention = of - CountHarmless(found)
	out.Troubles = api.AppendEach(out.Troubles, found, func(t computer.Trouble) Trouble {
		return presentTrouble(pr, t)
	})
	for _, e := range pr.Events {
		if e.Trouble {
			out.Peers = append(out.Peers, api.Event{Time: e.Time.UTC(), What: pr.Localize(e.What), Trouble: true})
		}
	}
	return out, nil
}

// CountCostly counts the reports in which someone lost something.
func CountCostly(all []computer.Trouble) (n int) {
	for _, t := range all {
		if t.Costs {
			n++
		}
	}
	return n
}

// CountHarmless counts the reports that need no action.
func CountHarmless(all []computer.Trouble) (n int) {
	for _, t := range all {
		if t.Harmless {
			n++
		}
	}
	return n
}

func getTrouble(pr *api.Presenter, q api.IDRequest) (Trouble, error) {
	t, err := computer.FindTrouble(pr.View, q.ID)
	if err != nil {
		return Trouble{}, err
	}
	out := presentTrouble(pr, t)
	for _, s := range computer.SignedRecords(pr.View, t.Evidence) {
		e := PresentSigned(pr, s)
		if t.Kind == coop.TroubleLate {
			e.Problem = pr.Localize(reason.New("trouble/after-decision")) // it is valid, but not counted
		}
		out.Evidence = append(out.Evidence, e)
	}
	out.Others = api.AppendEach(out.Others, computer.SignedRecords(pr.View, t.Others), func(s computer.Signed) Signed {
		return PresentSigned(pr, s)
	})
	for _, f := range t.Fields {
		out.Fields = append(out.Fields, Mismatch{f.Field, f.Here, f.There})
	}
	return out, nil
}

func presentTrouble(pr *api.Presenter, t computer.Trouble) Trouble {
	out := Trouble{ID: t.ID, Kind: string(t.Kind), Time: t.Time.UTC(), Committed: t.Committed,
		Reason: pr.DescribeRejection(t.Reason), More: t.More, Harmless: t.Harmless}
	if t.Device != (record.Key{}) { // a software fault has no device
		out.Member, out.Device = pr.OwnerOf(t.Device)
	}
	if t.Person != (record.ID{}) {
		who := pr.Who(t.Person) // also if the device was never added for them
		out.Member = &who
	}
	what, means, do := computer.ExplainTrouble(pr.View, t)
	out.What, out.Means, out.Do = pr.Localize(what), pr.Localize(means), pr.Localize(do)
	return out
}

// PresentSigned converts a record for a response, with the header, body and signature that prove it.
func PresentSigned(pr *api.Presenter, s computer.Signed) Signed {
	out := Signed{
		ID: s.ID, Kind: s.Kind, Key: s.Record.Device, Seq: s.Seq, Time: time.UnixMilli(s.Record.Time).UTC(),
		Held: s.Held, Batch: s.Batch, Says: pr.Localize(pr.Says(s.Record)), Problem: pr.DescribeRejection(s.Problem),
		Header: s.Raw, Signature: s.Sig[:], Body: s.Body,
	}
	out.Member, out.Device = pr.OwnerOf(s.Record.Device)
	return out
}
