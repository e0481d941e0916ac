package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/declared"
	"coop/crdt/table"
)

// declaredRule is the [itemRule] of [member.DeclaredResults]. It stores what package declared decides. This file has
// the signing of a result.
type declaredRule struct{}

// declaredState holds the tables of that rule.
type declaredState struct {
	declarations table.Table[record.ID, declared.Item]  // by poll
	offers       table.Table[record.ID, declared.Offer] // by ballot, in elections
	shelved      table.Index                            // see [State.Shelved]; by deadline, under the zero ID
	agendas      table.Table[record.ID, []record.ID]    // by meeting; see [State.Agenda]
	holderTerms  table.Table[record.ID, Term]           // by [holderKey], after an election of some seats
}

// DeclaredTables is like [State.AddedTables] for rules version 5.
func (s *State) DeclaredTables() []table.Any {
	return []table.Any{
		table.Of(&s.declarations), table.Of(&s.offers), table.Of(&s.shelved), table.Of(&s.agendas),
		table.Of(&s.holderTerms),
	}
}

func (declaredRule) signCount(a *roomAct, b CountBody) error {
	if err := a.load(b.Poll); err != nil && !a.Shelved(a.p) {
		return err
	}
	if err := cmp.Or(a.CheckCountable(a.people, a.p), a.checkResult(b)); err != nil {
		return err
	}
	panel, pair := a.panel(a.meeting, b), &a.item.Count
	others, first := pair.cosigners(a.by.ID, a.r.Body)
	first = cmp.Or(first, a.r.ID)
	if a.Shelved(a.p) && a.descends(first, a.p.Decided) {
		return reason.New("proposal/decided")
	}
	if err := panel.Check(a.by.ID, others); err != nil {
		return err
	}
	signers := panel.Agreed(append(others, a.by.ID))
	if signers == nil {
		kept := slices.DeleteFunc(slices.Clone(pair.Waiting), func(s Signing) bool { return s.By == a.by.ID })
		pair.Waiting = append(kept, Signing{By: a.by.ID, Record: a.r.ID, Body: a.r.Body})
		a.Items.Put(b.Poll, a.item)
		return nil
	}
	*pair = Pair{Signers: signers, Record: a.r.ID, Body: a.r.Body}
	if b.Remove {
		a.item.Counts++
		a.removeResult()
		return nil
	}
	return a.putResult(b, first)
}

// cosigners returns who else is waiting with the same body, and the earliest of their records.
func (p Pair) cosigners(by record.ID, body []byte) (others []record.ID, first record.ID) {
	for _, s := range p.Waiting {
		if s.By != by && bytes.Equal(s.Body, body) {
			others, first = append(others, s.By), cmp.Or(first, s.Record)
		}
	}
	return others, first
}

// checkResult returns why the item cannot take b, whoever signs it.
func (a *roomAct) checkResult(b CountBody) error {
	switch {
	case bytes.Equal(a.item.Count.Body, a.r.Body):
		return reason.New("room/signed")
	case a.item.Close.Agreed() && a.poll.Conduct.NoticeRun:
		return reason.New("room/concluded")
	case a.item.Counts > declared.MaxCorrections:
		return reason.New("room/many-changes", declared.MaxCorrections)
	case b.Remove && !a.item.Count.Agreed():
		return reason.New("room/not-counted")
	case b.Remove && !bytes.Equal(a.r.Body, record.MarshalFields(CountBody{Poll: b.Poll, Remove: true})):
		return reason.New("room/count-form")
	case b.Remove:
		return nil
	}
	_, err := a.readResult(b)
	if err == nil && a.poll.Type.Motion() {
		_, err = a.checkWording(b.Result.Wording)
	}
	return err
}

// panel returns who must sign b. Its scrutineers answer only for the candidates whom it puts to the room, so that
// nobody can disqualify them with a nomination.
func (c sitting) panel(m meeting.Meeting, b CountBody) declared.Panel {
	poll := c.poll
	if r, err := poll.renumber(b); err == nil && !b.Remove {
		poll = r.poll
	}
	panel := declared.Panel{
		Scrutineer: func(id record.ID) error { return poll.checkScrutineer(c.people, id, c.p) },
		Tied:       func(a, b record.ID) bool { return poll.tied(c.people, a, b) },
	}
	if m.Final && !c.Shelved(c.p) {
		panel.Officer = func(id record.ID) bool { return m.MayCorrect(c.people, id) }
	}
	return panel
}

// putResult stores a result that has all its signatures, of which first is the earliest, and starts its week.
func (a *roomAct) putResult(b CountBody, first record.ID) error {
	revived, before := a.Shelved(a.p), a.poll
	if revived {
		a.revive()
	}
	reworded := a.poll.Type.Motion() && !b.Result.Wording.Equal(wordingOf(a.p))
	if reworded {
		effects, _ := a.checkWording(b.Result.Wording)
		a.reword(b.Result.Wording, effects)
	}
	r, _ := a.readResult(b)
	a.poll = r.poll
	added := len(a.poll.Choices) - len(before.Choices)
	a.item.Sponsors = append(slices.Clone(a.item.Sponsors), slices.Repeat(a.item.Count.Signers[:1], added)...)
	if revived || reworded || added > 0 {
		a.dropKey()
	}
	room := &a.poll.Declared.Room
	room.Unrecorded = room.Unrecorded || reworded || added > 0
	room.Start = cmp.Or(room.Start, a.startKnownTo(first))
	a.noteAttendance(b.Result)
	a.noteScrutiny()
	if a.poll.Conduct.NoticeRun && !isZero(a.item.Demanded) && !reworded { // later ballots answered the challenge
		room.Absentees = slices.DeleteFunc(slices.Clone(room.Absentees), func(v declared.Absentee) bool {
			return !room.Early || !a.poll.WasAbsent(v.Voter)
		})
	} else {
		room.Absentees = a.findAbsentees()
	}
	a.item.Close = Pair{}
	a.item.Demanded = record.ID{}
	a.poll.Conduct.Disputed = DisputedCount{}
	a.Items.Put(a.p.ID, a.item)
	a.showDeadline(DemandDays)
	a.restart(a.p, a.poll, a.r.ID, DemandDays)
	if len(a.item.Demands) == 0 {
		return nil
	}
	err := a.load(a.p.ID)
	a.dispute()
	return err
}

// startKnownTo returns the start of the meeting by the latest notice among a signature's ancestors. A move that the
// hall had not heard of delays no result.
func (a *roomAct) startKnownTo(signature record.ID) int64 {
	assembly, _ := a.Assemblies.Get(a.meeting.ID)
	for _, notice := range slices.Backward(assembly.Notices) {
		if a.descends(signature, notice.Record) {
			return notice.Start
		}
	}
	return a.meeting.Start
}

// noteAttendance stores who took part in a result.
func (a *roomAct) noteAttendance(r declared.Result) {
	var present, inApp []record.ID
	conduct, room := &a.poll.Conduct, &a.poll.Declared.Room
	for _, ref := range r.Present {
		present = append(present, memberOf(a.people, ref))
	}
	for _, p := range r.AppVoters {
		inApp = append(inApp, memberOf(a.people, p.Member))
	}
	conduct.Present, conduct.Represented = slices.DeleteFunc(record.SortIDs(present), isZero), nil
	for _, p := range r.Proxies {
		proxy := meeting.Proxy{Member: memberOf(a.people, p.Member), Holder: memberOf(a.people, p.Holder)}
		conduct.Represented = append(conduct.Represented, proxy)
	}
	room.AppVoters, room.Members = record.SortIDs(inApp), len(Entitled(a.people, a.p.Effects, a.people.RoomVoters()))
	a.item.Present, conduct.Reopened = a.declaredQuorum(r), r.Early
}

// memberOf returns the person with the lowest ID that fits a reference, or zero.
func memberOf(people *member.State, ref declared.Ref) record.ID {
	for id := range people.Members.From(ref.First()) {
		if declared.RefOf(id) == ref {
			return id
		}
		break
	}
	return record.ID{}
}

// dropKey ends encrypted voting on a secret item whose ballots or key no longer fit it.
func (a *roomAct) dropKey() {
	if x := a.SecrecyOf(a.p.ID); !isZero(x.Key) {
		x.Key = record.ID{}
		a.secrecy.Put(a.p.ID, x)
	}
}

// removeResult lets the item await its meeting again, or lapse if that is over. Its demands remain.
func (a *roomAct) removeResult() {
	assembly, _ := a.Assemblies.Get(a.meeting.ID)
	conduct, state := &a.poll.Conduct, &a.poll.Declared
	a.item.Count = Pair{}
	a.item.Present = Quorum{}
	a.item.Demanded = record.ID{}
	conduct.Present = nil
	conduct.Represented = nil
	conduct.Disputed = DisputedCount{}
	conduct.Reopened = false
	state.Room = declared.Room{}
	state.Fixed = false
	state.Out = nil
	a.poll.Procedure.InRoom = false
	a.poll.Procedure.Papers = nil
	a.poll.Withdrawn = nil
	a.Items.Put(a.p.ID, a.item)
	if a.AwaitsMeeting(a.p.ID) {
		a.p.ClosesAt = assembly.Notice().End
	}
	a.restart(a.p, a.poll, a.r.ID, 0)
	if a.AwaitsMeeting(a.p.ID) && !a.meeting.Open() {
		a.leaveUndecided(a.people, a.p.ID, a.r.ID, EndLapsed)
	}
}
