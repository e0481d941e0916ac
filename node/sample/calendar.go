package sample

import (
	"iter"
	"time"
)

const (
	openingHour = 9  // when a story's days begin
	closingHour = 13 // by when its last day has ended

	commandTime = 97 * time.Second // the usual time between two commands
	monthLayout = "2006-01"
)

// lastDay returns the start of the latest day that a story can finish before now.
func lastDay(now time.Time) time.Time {
	year, month, day := now.Date()
	if now.Hour() < closingHour {
		day--
	}
	return time.Date(year, month, day, openingHour, 0, 0, 0, now.Location())
}

// monthsAgo returns the first day of a month before that of the story's last day.
func (c *Coop) monthsAgo(n int) time.Time {
	return time.Date(c.today.Year(), c.today.Month()-time.Month(n), 1, openingHour, 0, 0, 0, c.today.Location())
}

// days moves the clock through the story's remaining days, and yields how many follow each. It ends with 0.
func (c *Coop) days() iter.Seq[int] {
	return func(yield func(int) bool) {
		for left := int(c.today.Sub(c.now).Round(24*time.Hour).Hours()/24) - 1; left >= 0 && c.err == nil; left-- {
			c.now = c.today.AddDate(0, 0, -left)
			c.closeDue()
			if !yield(left) {
				return
			}
		}
	}
}

// waitUntil moves the clock to a later hour of the same day, which must not be the story's last.
func (c *Coop) waitUntil(hour int) {
	c.now = time.Date(c.now.Year(), c.now.Month(), c.now.Day(), hour, 0, 0, 0, c.now.Location())
}

// inDays returns a day after the story's present, as commands read it.
func (c *Coop) inDays(days int) string { return c.now.AddDate(0, 0, days).Format(time.DateOnly) }

// at is like inDays, with a time of day.
func (c *Coop) at(days int, clock string) string { return c.inDays(days) + " " + clock }
