package service_test

import (
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/view"
)

func TestPhoneIsWarnedMonthsBeforeItsLimit(t *testing.T) {
	const records = 500
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	ana.Backfill(func(f *nodetest.Backfill) { // one a day, until now
		for i := range records {
			f.Now = ana.Now().Add(-time.Duration(records-i) * day)
			f.Sign(ana.DataDir.Device(), coop.KindAck, nil)
		}
	})
	phone := nodetest.JoinByPhone(t, street, ana.Code(0), "Bo")
	street.Meet(ana, phone)
	phone.Await("joined", nodetest.Joined)
	phone.Await("its announcement", func(*view.View) bool {
		return nodetest.Ask(phone, func(v *view.View) bool { return v.Coop.IsPhone(v.Device) })
	})

	for _, test := range []struct {
		name  string
		house *nodetest.House
		room  int           // the records that are left until the limit
		pause time.Duration // since the last record
		want  *reason.Reason
	}{
		{name: "a year ahead", house: phone, room: 365},
		{name: "five months ahead", house: phone, room: 155, want: reason.New("task/phone-limit-near", 5)},
		{name: "as near, but growing half as fast", house: phone, room: 155, pause: 33 * day},
		{name: "at the limit", house: phone, pause: 365 * day, want: reason.New("task/phone-limit-reached")},
		{name: "on a computer", house: ana},
	} {
		got := nodetest.Ask(test.house, func(v *view.View) *reason.Reason {
			v.Now = v.Now.Add(test.pause)
			v.Subjects = []view.Subject{computer.PhoneLimitSubject(v.Coop.History().Len() + test.room)}
			for _, list := range service.Tasks(v) {
				return list.Tasks[0].What
			}
			return nil
		})
		if (got == nil) != (test.want == nil) || (got != nil && got.Error() != test.want.Error()) {
			t.Errorf("%s: the warning is %v, want %v", test.name, got, test.want)
		}
	}
}
