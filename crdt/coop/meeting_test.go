package coop_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

var agendaID = record.ID{1}

func meetingCall(chair, secretary *testDevice) meeting.CallBody {
	return meeting.CallBody{
		Title: "General meeting", Doc: agendaID, Version: []record.ID{agendaID}, Start: 100,
		Chair: chair.id(), Secretary: secretary.id(),
	}
}

func meetingMinutes(id record.ID, version byte, present ...*testDevice) meeting.SignBody {
	b := meeting.SignBody{Meeting: id, Doc: agendaID, Version: []record.ID{{version}}}
	for _, d := range present {
		b.Present = record.SortIDs(append(b.Present, d.id()))
	}
	return b
}

func (d *testDevice) meetingAct(kind string, body any) record.ID {
	return d.act(kind, record.MarshalFields(body))
}

func (d *testDevice) meetingProblem(kind string, body any) string {
	return d.problem(d.write(kind, record.MarshalFields(body)))
}

func (d *testDevice) meeting(id record.ID) meeting.Meeting {
	m, _ := d.c.State().Meetings.Meetings.Get(id)
	return m
}

func TestMeetingCanBeCalledAndCancelled(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben")
	ana, ben := all[0], all[1]
	guest := ana.join("Gus")
	refuse(t, guest.meetingProblem(meeting.KindCall, meetingCall(ana, ben)), "meeting/by-guest")
	for code, change := range map[string]func(*meeting.CallBody){
		"meeting/title":        func(b *meeting.CallBody) { b.Title = "" },
		"meeting/place":        func(b *meeting.CallBody) { b.Place = strings.Repeat("x", meeting.MaxLineLen+1) },
		"meeting/start-range":  func(b *meeting.CallBody) { b.Start = 0 },
		"proposal/bad-version": func(b *meeting.CallBody) { b.Version = nil },
		"meeting/one-signer":   func(b *meeting.CallBody) { b.Secretary = b.Chair },
		"meeting/officer":      func(b *meeting.CallBody) { b.Secretary = guest.id() },
	} {
		b := meetingCall(ana, ben)
		change(&b)
		refuse(t, ana.meetingProblem(meeting.KindCall, b), code)
	}
	var id record.ID
	for range meeting.MaxOpen {
		id = ana.meetingAct(meeting.KindCall, meetingCall(ana, ben))
	}
	refuse(t, ana.meetingProblem(meeting.KindCall, meetingCall(ana, ben)), "meeting/many-open")
	equal(t, "polls can name it", ana.c.State().Proposals.Meetings.Has(id), true)

	cancel := meeting.CancelBody{Meeting: id}
	refuse(t, ben.pull(ana).meetingProblem(meeting.KindCancel, cancel), "meeting/not-caller")
	ana.meetingAct(meeting.KindCancel, cancel)
	equal(t, "polls can name it", ana.c.State().Proposals.Meetings.Has(id), false)
	refuse(t, ana.meetingProblem(meeting.KindAttend, meeting.AttendBody{Meeting: id}), "meeting/cancelled")
	ana.meetingAct(meeting.KindCall, meetingCall(ana, ben))
}

// TestMeetingMinutesNeedIdenticalSignatures checks that attendance merges after a partition, and that only identical
// signatures are final.
func TestMeetingMinutesNeedIdenticalSignatures(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo", "Dee")
	ana, ben, cleo, dee := all[0], all[1], all[2], all[3]
	ana.decide(all[1:], proposal.Effect{Kind: proposal.EffectBylaw, Name: member.ProxyMax, Amount: 2})
	id := ana.meetingAct(meeting.KindCall, meetingCall(ana, ben))
	sync(all...)
	dee.meetingAct(proposal.KindProxy, proposal.ProxyBody{Holder: ana.id(), Scope: id})
	cleo.meetingAct(proposal.KindProxy, proposal.ProxyBody{Holder: ana.id()})
	for _, d := range all {
		d.meetingAct(meeting.KindAttend, meeting.AttendBody{Meeting: id})
	}
	refuse(t, dee.meetingProblem(meeting.KindAttend, meeting.AttendBody{Meeting: id}), "meeting/same-attendance")
	dee.meetingAct(meeting.KindAttend, meeting.AttendBody{Meeting: id, Absent: true})
	ana.meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana, ben, cleo))
	ana.meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana, ben, cleo))
	ben.meetingAct(meeting.KindSign, meetingMinutes(id, 2, ana, ben, cleo))
	sync(all...)
	agreed := meetingMinutes(id, 1, ana, ben, cleo)
	equalSlices(t, "attendance", ana.c.State().Meetings.Attendees(id), agreed.Present)

	ben.meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana, ben))
	otherText, stranger := agreed, agreed
	otherText.Doc, stranger.Present = record.ID{2}, []record.ID{{9}}
	ben.meetingAct(meeting.KindSign, otherText)
	equal(t, "final", ben.meeting(id).Final, false)
	refuse(t, ben.meetingProblem(meeting.KindSign, stranger), "member/unknown")
	refuse(t, ben.meetingProblem(meeting.KindSign, meetingMinutes(id, 1)), "meeting/present")
	refuse(t, cleo.meetingProblem(meeting.KindSign, agreed), "meeting/not-signer")
	refuse(t, ana.meetingProblem(meeting.KindCancel, meeting.CancelBody{Meeting: id}), "meeting/held")

	sync(all...)
	ben.meetingAct(meeting.KindSign, agreed)
	sync(all...)
	commitAll(all...)
	same(all...)
	m := dee.meeting(id)
	equal(t, "final", m.Final, true)
	equal(t, "members and count", [2]uint32{m.Members, m.Counted}, [2]uint32{4, 4})
	equalSlices(t, "proxies", m.Proxies, []meeting.Proxy{{Member: dee.id(), Holder: ana.id()}})
	refuse(t, ben.meetingProblem(meeting.KindSign, meetingMinutes(id, 3, ben)), "meeting/final")
}

func TestReplacedOfficersSignatureLapses(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := all[0], all[1], all[2]
	id := ana.meetingAct(meeting.KindCall, meetingCall(ana, ben))
	ben.pull(ana).meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana))
	appoint := meeting.AppointBody{Meeting: id, Chair: ana.id(), Secretary: ana.id()}
	refuse(t, ana.pull(ben).meetingProblem(meeting.KindAppoint, appoint), "meeting/one-signer")
	appoint.Secretary = cleo.id()
	ana.meetingAct(meeting.KindAppoint, appoint)
	ana.meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana))
	equal(t, "final with the former secretary's signature", ana.meeting(id).Final, false)
	cleo.pull(ana).meetingAct(meeting.KindSign, meetingMinutes(id, 1, ana))
	equal(t, "final", cleo.meeting(id).Final, true)
	equal(t, "open meetings", len(slices.Collect(cleo.c.State().Meetings.AllOpen())), 0)
}
