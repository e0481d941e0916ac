package service_test

import (
	"testing"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/node/service/work"
)

func TestNightVisitIsShorterWhenSummerTimeBegins(t *testing.T) {
	zone, err := time.LoadLocation("America/Toronto")
	if err != nil {
		t.Fatal(err)
	}
	defer func(was *time.Location) { time.Local = was }(time.Local)
	time.Local = zone
	night := client.Visit{Day: bank.DayOf(time.Date(2027, 3, 13, 0, 0, 0, 0, time.UTC)), Start: 22 * 60, Minutes: 360}
	if got := work.VisitMinutes(night); got != 300 {
		t.Errorf("it takes %d minutes, want 300", got)
	}
}
