package peopleapi

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/people"
	"coop/ui/api"
)

type (
	// RegisterRequest requests the register of members.
	RegisterRequest struct {
		// an ID prefix of a decision or a record, to get the register just after it; empty for now
		AsOf string `json:"as_of,omitempty"`
		api.Page
	}
	// RegisterResponse is a page of the register of members.
	RegisterResponse struct {
		People []Registered `json:"people"`
		AsOf   *record.ID   `json:"as_of,omitempty"` // the record; for a proposal, the one that decided it
		Time   time.Time    `json:"time"`            // the time of that record by its author's clock, or now
		Final  bool         `json:"final"`           // whether no further operation can change the result
		Next   string       `json:"next,omitempty"`
	}

	// Registered is a person's entry in the register.
	Registered struct {
		ID       record.ID     `json:"id"`
		Name     string        `json:"name"`     // their current name
		Standing string        `json:"standing"` // member, associate, resting, left or expelled
		Joined   time.Time     `json:"joined"`   // when they last joined, by the signer's clock
		Since    time.Time     `json:"since"`    // when they got this status, by the signer's clock
		Act      record.ID     `json:"act"`      // the record that gave them this status
		Decision *api.Decision `json:"decision,omitempty"`

		Suspended bool   `json:"suspended,omitempty"` // a suspended member's standing is resting
		Cause     string `json:"cause,omitempty"`     // died or resigned, if that is why they have this status
		Departed  string `json:"departed,omitempty"`  // the day of that, as YYYY-MM-DD, if a vote recorded it
	}
)

func getRegister(pr *api.Presenter, q RegisterRequest) (out RegisterResponse, err error) {
	asOf := record.ID{}
	out.Time = pr.Now.UTC()
	if q.AsOf != "" {
		if asOf, err = pr.FindAct(q.AsOf); err != nil {
			return out, err
		}
		out.AsOf = &asOf
		out.Time = time.UnixMilli(pr.RecordTime(asOf)).UTC()
	}
	page, err := newPeoplePager(pr, q.Page)
	if err != nil {
		return out, err
	}
	var folk map[record.ID]people.Standing
	folk, out.Final = people.Register(pr.View, asOf)
	for id := range folk {
		m, _ := pr.State.People.Members.Get(id)
		page.Offer(m)
	}
	show := func(m member.Member) Registered {
		s := folk[m.ID]
		row := Registered{
			ID: m.ID, Name: m.Name, Standing: s.Status.String(), Joined: s.Joined.UTC(), Since: s.Since.UTC(),
			Act: s.Act, Decision: pr.Decision(s.Decision), Suspended: suspendedAt(pr, s, out.AsOf == nil),
			Cause: people.CauseOf(pr.View, s.Change),
		}
		if out.AsOf == nil { // undoing the departure of a suspended member changes no status
			row.Cause = people.CauseOfStatus(pr.View, m)
		}
		if row.Cause != "" && s.Departed != 0 {
			row.Departed = s.Departed.String()
		}
		return row
	}
	out.People, out.Next = api.ConvertPage(page, show, func(row Registered) record.ID { return row.ID })
	return out, nil
}
