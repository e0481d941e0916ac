package host

import (
	"testing"
	"time"
)

func TestSampleStoryEndsByDayAndInThePast(t *testing.T) {
	for minutes := 0; minutes < 24*60; minutes += 20 {
		now := time.Date(2027, 1, 2, 0, minutes, 0, 0, time.UTC)
		start := sampleStart(now)
		end := start.Add(sampleDays * sampleDay)
		if start.Hour() < 9 || end.Hour() > 17 || !end.Before(now) || now.Sub(end) > 25*time.Hour {
			t.Errorf("at %v, the story runs from %v to %v", now, start, end)
		}
	}
}
