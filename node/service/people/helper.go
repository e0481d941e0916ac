package people

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/view"
)

// HelperSubject is the [view.Subject] of acting for someone else, and for members without a device.
var HelperSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskHelp, Find: helpTasks, BeforeUpgrade: true},
		{Kind: TaskPrintStatements, Find: printStatementTasks},
		{Kind: TaskPrintNotice, Find: printNoticeTasks},
		{Kind: TaskCountersign, Find: countersignTasks, BeforeUpgrade: true},
		{Kind: TaskRenewHelper, Find: renewHelperTasks},
		{Kind: TaskConfirmChange, Find: confirmChangeTasks},
	},
	DescribeRecord: describeHelperRecord,
	Notify:         notifyOfHelper,
}

func describeHelperRecord(v *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case coop.KindOnBehalf:
		if act, owner := coop.Unwrap(r); act != r {
			return reason.New("helper/says-act", owner, v.Says(act))
		}
	case member.KindAuthorize:
		if b, ok := view.DecodeFields[member.AuthorizeBody](r); ok {
			return reason.New("helper/says-add", b.Owner, b.Terms.Says())
		}
	case member.KindUnauthorize:
		if b, ok := view.DecodeFields[member.UnauthorizeBody](r); ok {
			return reason.New("helper/says-remove", b.Owner)
		}
	case member.KindDevicelessChange:
		if c, ok := view.DecodeFields[member.DevicelessChange](r); ok {
			return reason.New("deviceless/says", DescribeChange(c))
		}
	}
	return nil
}

// DescribeChange states a change to a member without a device.
func DescribeChange(c member.DevicelessChange) *reason.Reason {
	switch c.What {
	case member.ChangeLink:
		return reason.New("deviceless/link", c.Member, c.Guest)
	case member.ChangeResigned:
		return reason.New("deviceless/resigned", c.Member)
	case member.ChangeDied:
		return reason.New("deviceless/died", c.Member)
	case member.ChangeReturned:
		return reason.New("deviceless/returned", c.Member)
	case member.ChangeName:
		return reason.New("deviceless/name", c.Name)
	}
	return reason.New("deviceless/withdrawn", c.Member)
}
