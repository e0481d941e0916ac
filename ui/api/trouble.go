package api

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/computer"
)

type (
	// TroublesResponse lists the reports of conflicts and misbehaviour, latest first.
	TroublesResponse struct {
		Troubles []Trouble `json:"troubles"`
		Total    int       `json:"total"`  // their number, including any that are not listed
		Costly   int       `json:"costly"` // number of listed ones in which someone lost something
		Peers    []Event   `json:"peers"`  // misbehaviour of peers since this node started

		Attention int `json:"attention"` // Total without the harmless ones
	}

	// Trouble is a report of a conflict or misbehaviour.
	Trouble struct {
		ID        record.ID  `json:"id"`
		Kind      string     `json:"kind"`
		Member    *Who       `json:"member,omitempty"` // who caused it; absent if no participant did
		Device    string     `json:"device"`           // the name of their computer; empty for a software fault
		Time      time.Time  `json:"time"`             // by the author's clock
		Committed bool       `json:"minuted"`          // whether its record is committed
		What      *Localized `json:"what"`             // what happened
		Means     *Localized `json:"means"`            // what it means
		Do        *Localized `json:"do"`               // what to do about it
		Reason    *Localized `json:"reason,omitempty"` // why its record was rejected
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
		ID        record.ID  `json:"id"`
		Kind      string     `json:"kind"`
		Member    *Who       `json:"member,omitempty"`
		Device    string     `json:"device"`
		Key       record.Key `json:"key"`
		Seq       uint64     `json:"seq"`
		Time      time.Time  `json:"time"`
		Held      bool       `json:"held"`  // false if a peer only showed its header as proof
		Batch     int        `json:"batch"` // its batch in the minutes, or 0 if it is not committed
		Says      *Localized `json:"says"`
		Problem   *Localized `json:"problem,omitempty"`
		Header    []byte     `json:"header"`
		Signature []byte     `json:"signature"`
		Body      []byte     `json:"body"`
	}
)

func listTroubles(pr *Presenter, _ Nothing) (TroublesResponse, error) {
	found, of := computer.Troubles(pr.View)
	out := TroublesResponse{Troubles: []Trouble{}, Total: of, Costly: countCostly(found), Peers: []Event{}}
	out.Attention = of - countHarmless(found)
	out.Troubles = appendEach(out.Troubles, found, pr.trouble)
	for _, e := range pr.Events {
		if e.Trouble {
			out.Peers = append(out.Peers, Event{e.Time.UTC(), pr.localize(e.What), true})
		}
	}
	return out, nil
}

// countCostly counts the reports in which someone lost something.
func countCostly(all []computer.Trouble) (n int) {
	for _, t := range all {
		if t.Costs {
			n++
		}
	}
	return n
}

// countHarmless counts the reports that need no action.
func countHarmless(all []computer.Trouble) (n int) {
	for _, t := range all {
		if t.Harmless {
			n++
		}
	}
	return n
}

func getTrouble(pr *Presenter, q IDRequest) (Trouble, error) {
	t, err := computer.FindTrouble(pr.View, q.ID)
	if err != nil {
		return Trouble{}, err
	}
	out := pr.trouble(t)
	for _, s := range computer.SignedRecord(pr.View, t.Evidence) {
		e := pr.signedRecord(s)
		if t.Kind == coop.TroubleLate {
			e.Problem = pr.localize(reason.New("trouble/after-decision")) // it is valid, but not counted
		}
		out.Evidence = append(out.Evidence, e)
	}
	out.Others = appendEach(out.Others, computer.SignedRecord(pr.View, t.Others), pr.signedRecord)
	for _, f := range t.Fields {
		out.Fields = append(out.Fields, Mismatch{f.Field, f.Here, f.There})
	}
	return out, nil
}

func (pr *Presenter) trouble(t computer.Trouble) Trouble {
	out := Trouble{ID: t.ID, Kind: string(t.Kind), Time: t.Time.UTC(), Committed: t.Committed,
		Reason: pr.describeRejection(t.Reason), More: t.More, Harmless: t.Harmless}
	if t.Device != (record.Key{}) { // a software fault has no device
		out.Member, out.Device = pr.ownerOf(t.Device)
	}
	if t.Person != (record.ID{}) {
		who := pr.who(t.Person) // also if the device was never added for them
		out.Member = &who
	}
	what, means, do := computer.Explain(pr.View, t)
	out.What, out.Means, out.Do = pr.localize(what), pr.localize(means), pr.localize(do)
	return out
}

// ownerOf returns a device's owner and name. For an unknown device it returns nil and a key prefix.
func (pr *Presenter) ownerOf(key record.Key) (*Who, string) {
	d, ok := pr.State.People.Devices.Get(key)
	if !ok {
		return nil, key.Short()
	}
	who := pr.who(d.Member)
	return &who, d.Name
}

func (pr *Presenter) signedRecord(s computer.Signed) Signed {
	out := Signed{
		ID: s.ID, Kind: s.Kind, Key: s.Record.Device, Seq: s.Seq, Time: time.UnixMilli(s.Record.Time).UTC(),
		Held: s.Held, Batch: s.Batch, Says: pr.localize(pr.Says(s.Record)), Problem: pr.describeRejection(s.Problem),
		Header: s.Raw, Signature: s.Sig[:], Body: s.Body,
	}
	out.Member, out.Device = pr.ownerOf(s.Record.Device)
	return out
}
