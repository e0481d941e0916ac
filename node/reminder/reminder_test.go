package reminder

import (
	"bytes"
	"context"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

func TestQuietHoursContainTheRightTimes(t *testing.T) {
	for _, c := range []struct {
		hours, at string
		quiet     bool
	}{
		{"21:00-08:00", "20:59", false}, {"21:00-08:00", "21:00", true}, {"21:00-08:00", "07:59", true},
		{"21:00-08:00", "08:00", false}, {"9:30 - 17:00", "12:00", true}, {"09:30-17:00", "00:00", false}, {"", "00:00", false},
	} {
		at, _ := time.Parse("15:04", c.at)
		if h, err := parseHours(c.hours); err != nil || h.Contains(at) != c.quiet {
			t.Errorf("%v: %v", c, err)
		}
	}
}

func TestInvalidChangeStoresNothing(t *testing.T) {
	d := OpenDevice(nil, func([]byte) error { t.Error("saved"); return nil })
	for code, changes := range map[string][]Change{
		"reminder/topic":        {{Topics: &[]string{Orders, "weather"}}},
		"reminder/quiet":        {{Quiet: new("21:00")}, {Quiet: new("25:00-08:00")}, {Quiet: new("08:00-08:00")}},
		"mail/address":          {{Email: new("bo@example"), Quiet: new("")}, {Email: new("a@example.org\nb@example.org")}},
		"reminder/subscription": {{Push: &Subscription{"http://example.org", "k", "a"}}},
	} {
		for i, c := range changes {
			if err := d.Change(c); !reason.Is(err, code) {
				t.Errorf("%s %d: %v", code, i, err)
			}
		}
	}
}

func TestExchangeHandsOverEachChangeOnce(t *testing.T) {
	var saved []byte
	save := func(b []byte) error { saved = b; return nil }
	d := OpenDevice(nil, save)
	var asked []Request
	link := Link{Session: 1, Ignored: make([]record.ID, 2*maxIgnored), Ask: func(_ context.Context, b []byte) ([]byte, error) {
		r, err := ParseRequest(b)
		if asked = append(asked, r); len(asked) == 1 {
			err = d.Change(Change{Email: new("bo@example.org")})
		}
		return encode(Response{r.Choices, r.Email, Delivery{EmailState: On, PushState: Off}}), err
	}}
	for i := range 6 {
		if _, err := d.Exchange(t.Context(), link, false); err != nil {
			t.Fatal(err)
		}
		if i == 0 {
			d = OpenDevice(saved, save)
		}
	}
	switch {
	case len(asked) != 3:
		t.Errorf("%d requests, want none once the node knows all", len(asked))
	case asked[0].Ignored != nil || len(asked[1].Ignored) != maxIgnored:
		t.Error("only a subscriber should say what they ignore")
	case !asked[1].EmailChanged || asked[2].EmailChanged || d.Settings().Email != "bo@example.org":
		t.Error("an edit during an exchange should survive a restart, and be handed over once")
	}
}

func TestZoneFollowsSummerTime(t *testing.T) {
	winter := time.Date(2027, 1, 1, 12, 0, 0, 0, time.FixedZone("Local", 3600))
	for coopZone, want := range map[string]int{"Europe/Berlin": 13, "America/Lima": 12, "": 12} {
		if got := winter.AddDate(0, 6, 0).In(ZoneOf(winter, coopZone).Location()).Hour(); got != want {
			t.Errorf("%q: %d, want %d", coopZone, got, want)
		}
	}
}

func FuzzRequest(f *testing.F) {
	f.Add(encode(Request{Choices: defaultChoices(), Email: "bo@example.org", Ignored: []record.ID{{1}}}))
	f.Add([]byte(`{"choices":{"quiet":{"from":-1,"until":1440}},"zone":{"name":"../x"}}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := ParseRequest(b)
		if err != nil {
			return
		}
		again, err := ParseRequest(encode(r))
		hours, badHours := parseHours(r.Choices.Quiet.String())
		if err != nil || badHours != nil || !bytes.Equal(encode(again), encode(r)) || hours.String() != r.Choices.Quiet.String() {
			t.Errorf("%+v does not survive encoding: %v, %v", r, err, badHours)
		}
	})
}
