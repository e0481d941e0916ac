package desk

import (
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
)

// Explain describes a conflict or misbehaviour report: what happened, what it means, and what to do.
func (v *View) Explain(t Trouble) (what, means, do *reason.Reason) {
	kind := "trouble/" + string(t.Kind)
	what, do = reason.New(kind, t.Person, t.Device), reason.New(kind+"-do", t.Person)
	means = reason.New(kind+"-means", t.Person, t.Reason)
	switch t.Kind {
	case coop.TroubleTellers:
		all := len(v.State.People.Tellers)
		what = reason.New(kind, t.Tellers, len(t.Tellers), all)
		means = reason.New(kind+"-means", all, (all-1)/3)
	case coop.TroubleFork:
		do = v.forkAdvice(t.Device)
	case TroubleAutomerge:
		f := t.Fields[0]
		what = reason.New(kind, t.ID, f.Field)
		means = reason.New(kind+"-means", excerpt(f.Here), excerpt(f.There))
	case coop.TroubleGone, coop.TroubleVoid:
		means = reason.New(kind+"-means", t.Reason)
	}
	if t.Kind == coop.TroubleVoid && t.Harmless {
		what, do = reason.New("trouble/harmless", t.Person), reason.New("trouble/harmless-do")
	}
	counts := t.Kind == coop.TroubleFork || t.Kind == coop.TroubleSpent || t.Kind == coop.TroubleInvite
	if counts && !t.Committed {
		means = reason.New("trouble/not-minuted", means)
	}
	return what, means, do
}

// forkAdvice says what to do about a device that was excluded for equivocation.
func (v *View) forkAdvice(key record.Key) *reason.Reason {
	device, ok := v.State.People.Devices.Get(key)
	switch {
	case !ok:
		return reason.New("trouble/fork-of-nobody")
	case device.Revoked:
		return reason.New("trouble/fork-taken-out", device.Member)
	}
	return reason.New("trouble/fork-do", device.Member, key)
}

// Says describes what a record does or attempts to do.
func (v *View) Says(r *record.Record) *reason.Reason {
	if r.HeaderOnly && v.State != nil && v.State.Erased.Has(r.ID) {
		return reason.New("record/erased")
	}
	if r.HeaderOnly {
		return reason.New("record/hollow", r.Kind)
	}
	for _, t := range v.Subjects {
		if t.DescribeRecord == nil {
			continue
		}
		if says := t.DescribeRecord(v, r); says != nil {
			return says
		}
	}
	return reason.New("record/unreadable", r.Kind)
}

func describeMoney(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case ledger.KindTransfer:
		var b ledger.TransferBody
		if record.Unmarshal(r.Body, &b) == nil {
			return withNote("record/pays", b.Note, reason.Amount{N: b.Amount, Unit: b.Unit}, b.To)
		}
	case ledger.KindRequest:
		var b ledger.RequestBody
		if record.Unmarshal(r.Body, &b) == nil {
			return withNote("record/asks", b.Note, reason.Amount{N: b.Amount, Unit: b.Unit}, b.From)
		}
	case ledger.KindDated:
		if b, ok := decodeFields[ledger.DatedBody](r); ok {
			sum, day := reason.Amount{N: b.Amount, Unit: b.Unit}, bank.Day(b.Day).String()
			if b.Note == "" {
				return reason.New("slip/says", sum, b.From, b.To, day)
			}
			return reason.New("slip/says-note", sum, b.From, b.To, day, b.Note)
		}
	case ledger.KindAccept, ledger.KindDecline, ledger.KindCancel:
		var b ledger.AnswerBody
		if record.Unmarshal(r.Body, &b) == nil {
			_, verb, _ := strings.Cut(r.Kind, "/")
			return withNote("record/"+verb+"s", b.Note, b.ID)
		}
	case ledger.KindRule:
		var b ledger.RuleBody
		if record.Unmarshal(r.Body, &b) == nil {
			return describeRule(b)
		}
	case ledger.KindInstalment:
		var b ledger.InstalmentBody
		if record.Unmarshal(r.Body, &b) == nil {
			return withNote("record/instalment", b.Note, b.Number, b.Line, b.Proposal)
		}
	}
	return nil
}

// describeRule describes an auto-accept rule.
func describeRule(b ledger.RuleBody) *reason.Reason {
	var clauses []*reason.Reason
	for _, c := range b.Accepts {
		most := reason.Amount{N: c.Max, Unit: c.Unit}
		if len(c.From) == 0 {
			clauses = append(clauses, reason.New("record/rule-for-all", most))
		} else {
			clauses = append(clauses, reason.New("record/rule-for", most, c.From))
		}
	}
	if clauses == nil {
		return reason.New("record/rule-none")
	}
	return reason.New("record/rule", clauses)
}

// withNote returns the reason with a code. If there is a note, it appends "-noted" to the code and an excerpt of the
// note to the arguments.
func withNote(code, note string, args ...any) *reason.Reason {
	if note == "" {
		return reason.New(code, args...)
	}
	return reason.New(code+"-noted", append(args, excerpt(note))...)
}

func describeDecision(_ *View, r *record.Record) *reason.Reason {
	var open proposal.OpenBody
	var cast proposal.CastBody
	var name proposal.NameBody
	var over proposal.CloseBody
	switch {
	case r.Kind == proposal.KindOpen && record.Unmarshal(r.Body, &open) == nil:
		return reason.New("record/proposes", open.Title)
	case r.Kind == proposal.KindCast && record.Unmarshal(r.Body, &cast) == nil:
		return withNote("record/votes", cast.Reason, string(cast.Option), cast.Proposal)
	case r.Kind == proposal.KindWithdraw && record.Unmarshal(r.Body, &name) == nil:
		return reason.New("record/withdraws", name.Proposal)
	case r.Kind == proposal.KindClose && record.Unmarshal(r.Body, &over) == nil:
		return reason.New("record/closes", over.Proposals[:min(len(over.Proposals), 5)], len(over.Proposals))
	}
	return nil
}

func describePeople(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case coop.KindAck:
		return reason.New("record/ack")
	case member.KindLeave:
		return reason.New("record/leaves")
	case member.KindFound:
		if f, err := member.ParseFounding(r.Body); err == nil {
			return describeFounding(f)
		}
	case member.KindRename:
		if name, err := member.ParseRename(r); err == nil {
			return reason.New("record/renames", name)
		}
	case member.KindSpare:
		return reason.New("record/names-spare")
	case member.KindRotate:
		if request, err := member.ParseJoinRequest(r.Body); err == nil {
			return reason.New("record/rotates", request.Recovers)
		}
	case member.KindIntroduce:
		if request, err := member.ParseJoinRequest(r.Body); err == nil {
			return reason.New("record/introduces", request.Name)
		}
	case member.KindAdmit:
		if a, err := member.ParseAdmission(r); err == nil {
			return reason.New("record/admits", a.Request.Name, a.Request.Member())
		}
	case member.KindInvite:
		if i, err := member.ParseInvitation(r); err == nil {
			return describeInvite(i)
		}
	case member.KindUninvite:
		if key, err := member.ParseRevoked(r); err == nil {
			return reason.New("record/takes-invite-back", key)
		}
	}
	return nil
}

func describeFounding(f member.Founding) *reason.Reason {
	var founders []string
	for _, p := range f.Founders {
		founders = append(founders, p.Name)
	}
	return reason.New("record/founds", f.Name, founders)
}

func describeInvite(i member.Invitation) *reason.Reason {
	says := reason.New("record/invites", i.Key, i.Uses)
	if i.Expires != 0 {
		says = reason.New("record/invites-until", i.Key, i.Uses, time.UnixMilli(i.Expires))
	}
	if i.Asks {
		return reason.New("record/invites-asking", says)
	}
	return says
}

func describeDevices(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case member.KindDeviceAdd:
		if grant, err := member.ParseDeviceGrant(r.Body); err == nil {
			return reason.New("record/adds-device", grant.Name)
		}
	case member.KindRevoke:
		if key, err := member.ParseRevoked(r); err == nil {
			return reason.New("record/takes-device-out", key)
		}
	case member.KindSeatPass:
		from, to, revoke, err := member.ParseSeatPass(r)
		switch {
		case err != nil:
		case revoke:
			return reason.New("record/passes-seat-out", from, to)
		default:
			return reason.New("record/passes-seat", from, to)
		}
	case member.KindForcedChange:
		if seats, err := member.ParseForcedChange(r.Body); err == nil {
			return reason.New("record/reseats", seats.Tellers, len(seats.Sigs))
		}
	}
	return nil
}

func describeDocument(_ *View, r *record.Record) *reason.Reason {
	var erase coop.EraseBody
	if r.Kind == coop.KindErase && record.Unmarshal(r.Body, &erase) == nil {
		return reason.New("record/erases", erase.Doc)
	}
	var hide coop.HideBody
	if r.Kind == coop.KindHide && record.Unmarshal(r.Body, &hide) == nil {
		return reason.New("record/hides", hide.Doc, hide.Why)
	}
	if r.Kind == coop.KindShow && record.Unmarshal(r.Body, &hide) == nil {
		return withNote("record/shows", hide.Why, hide.Doc)
	}
	if !document.Creates(r.Kind) && !document.Edits(r.Kind) {
		return nil
	}
	if c, err := document.DecodeCreate(r.Body); document.Creates(r.Kind) && err == nil {
		switch c.Schema {
		case sealed.SchemaName:
			return reason.New("sealed/says-text")
		case sealed.KeysSchemaName:
			return reason.New("sealed/says-keys")
		}
		return reason.New("record/writes", c.Schema, titleInOps(c.Ops))
	}
	if e, err := document.DecodeEdit(r.Body); document.Edits(r.Kind) && err == nil {
		return reason.New("record/changes", e.Doc, titleInOps(e.Ops))
	}
	return nil
}

// titleInOps returns an excerpt of the first title or text that ops write.
func titleInOps(ops []document.Op) string {
	for _, op := range ops {
		if op.Text != "" && (op.Field == "title" || op.Field == "text") {
			return excerpt(op.Text)
		}
	}
	return ""
}

// excerpt shortens a text to 60 characters and an ellipsis.
func excerpt(text string) string {
	const most = 60
	if r := []rune(text); len(r) > most {
		return string(r[:most]) + "…"
	}
	return text
}
