package api

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// TroublesA lists what was cheated, or went wrong by somebody's doing, the latest first.
	TroublesA struct {
		Troubles []Trouble `json:"troubles"`
		Total    int       `json:"total"`  // more than are listed, if there are too many
		Costly   int       `json:"costly"` // of those that are, how many cost somebody something
		Peers    []Event   `json:"peers"`  // what peers did to this node since it started

		Attention int `json:"attention"` // Total without the harmless ones
	}

	// Trouble is one of them.
	Trouble struct {
		ID      record.ID `json:"id"`
		Kind    string    `json:"kind"`
		Member  *Who      `json:"member,omitempty"` // whose doing it is; none: nobody's of the co-op
		Device  string    `json:"device"`           // "": it is the doing of a program
		Time    time.Time `json:"time"`             // by the author's clock
		Minuted bool      `json:"minuted"`
		What    *Said     `json:"what"`
		Means   *Said     `json:"means"`
		Do      *Said     `json:"do"`
		Reason  *Said     `json:"reason,omitempty"` // why it has no effect
		// further records of this kind and person, or without effect because of the fork
		More     int      `json:"more"`
		Evidence []Signed `json:"evidence,omitempty"`
		// the latest of those further ones, where one trouble was asked for
		Others []Signed `json:"others,omitempty"`
		// of a document that Automerge reads otherwise, where one trouble was asked for
		Fields []Mismatch `json:"fields,omitempty"`

		Harmless bool `json:"harmless,omitempty"` // whether it only lost a race, so that no action is needed
	}

	// Mismatch is a field of a document that says something here, and something else in Automerge.
	Mismatch struct {
		Field     string `json:"field"`
		Here      string `json:"here"` // long texts near the first character that differs
		Automerge string `json:"automerge"`
	}

	// Signed is a record as it was signed. Anybody can check it: the signature is that of Key over
	// "coop/1 record\0" and the header, which has the SHA-256 of the body.
	Signed struct {
		ID        record.ID  `json:"id"`
		Kind      string     `json:"kind"`
		Member    *Who       `json:"member,omitempty"`
		Device    string     `json:"device"`
		Key       record.Key `json:"key"`
		Seq       uint64     `json:"seq"`
		Time      time.Time  `json:"time"`
		Held      bool       `json:"held"`  // false: a peer showed it to this node, without its body, as proof
		Batch     int        `json:"batch"` // of the minutes; 0: not in them yet
		Says      *Said      `json:"says"`
		Problem   *Said      `json:"problem,omitempty"`
		Header    []byte     `json:"header"`
		Signature []byte     `json:"signature"`
		Body      []byte     `json:"body"`
	}
)

func (v *View) troubles(Nothing) (TroublesA, error) {
	found, of := v.Troubles()
	out := TroublesA{Troubles: []Trouble{}, Total: of, Costly: countCostly(found), Peers: []Event{}}
	out.Attention = of - countHarmless(found)
	for _, t := range found {
		out.Troubles = append(out.Troubles, v.trouble(t))
	}
	for _, e := range v.Events {
		if e.Trouble {
			out.Peers = append(out.Peers, Event{e.Time.UTC(), v.say(e.What), true})
		}
	}
	return out, nil
}

// costly counts the troubles by which somebody lost something.
func countCostly(all []desk.Trouble) (n int) {
	for _, t := range all {
		if t.Costs {
			n++
		}
	}
	return n
}

// countHarmless counts the reports that need no action.
func countHarmless(all []desk.Trouble) (n int) {
	for _, t := range all {
		if t.Harmless {
			n++
		}
	}
	return n
}

func (v *View) troubleOf(q IDQ) (Trouble, error) {
	t, err := v.FindTrouble(q.ID)
	if err != nil {
		return Trouble{}, err
	}
	out := v.trouble(t)
	for _, s := range v.Signed(t.Evidence) {
		e := v.signed(s)
		if t.Kind == coop.TroubleLate {
			e.Problem = v.say(reason.New("trouble/after-decision")) // the rules allow it, and it does not count
		}
		out.Evidence = append(out.Evidence, e)
	}
	for _, s := range v.Signed(t.Others) {
		out.Others = append(out.Others, v.signed(s))
	}
	for _, f := range t.Fields {
		out.Fields = append(out.Fields, Mismatch{f.Field, f.Here, f.There})
	}
	return out, nil
}

func (v *View) trouble(t desk.Trouble) Trouble {
	out := Trouble{ID: t.ID, Kind: string(t.Kind), Time: t.Time.UTC(), Minuted: t.Minuted, Reason: v.problem(t.Reason),
		More: t.More, Harmless: t.Harmless}
	if t.Device != (record.Key{}) { // else it is nobody's doing
		out.Member, out.Device = v.ownerOf(t.Device)
	}
	if t.Person != (record.ID{}) {
		who := v.who(t.Person) // also of a computer that did not come to be theirs
		out.Member = &who
	}
	what, means, do := v.Explain(t)
	out.What, out.Means, out.Do = v.say(what), v.say(means), v.say(do)
	return out
}

// ownerOf returns whose a device is, and its name.
func (v *View) ownerOf(key record.Key) (*Who, string) {
	d, ok := v.State.People.Devices.Get(key)
	if !ok {
		return nil, key.Short()
	}
	who := v.who(d.Member)
	return &who, d.Name
}

func (v *View) signed(s desk.Signed) Signed {
	out := Signed{
		ID: s.ID, Kind: s.Kind, Key: s.Record.Device, Seq: s.Seq, Time: time.UnixMilli(s.Record.Time).UTC(),
		Held: s.Held, Batch: s.Batch, Says: v.say(v.Says(s.Record)), Problem: v.problem(s.Problem), Header: s.Raw,
		Signature: s.Sig[:], Body: s.Body,
	}
	out.Member, out.Device = v.ownerOf(s.Record.Device)
	return out
}
