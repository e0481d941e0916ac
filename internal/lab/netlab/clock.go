package netlab

import (
	"os"
	"time"
)

// ClockEnv is the environment variable that gives a program under test a movable clock. It names a symbolic link, whose
// target is a duration to add to the real time.
const ClockEnv = "COOP_TEST_CLOCK"

// Now returns the time by this process's movable clock, which is the real time until the link exists. Libraries keep
// the real clock.
func Now() time.Time {
	text, _ := os.Readlink(os.Getenv(ClockEnv))
	offset, _ := time.ParseDuration(text)
	return time.Now().Round(0).Add(offset)
}

// SetClock puts the clock at link ahead of the real one, also for programs that are running.
func SetClock(link string, offset time.Duration) error {
	if err := os.Symlink(offset.String(), link+".new"); err != nil {
		return err
	}
	return os.Rename(link+".new", link)
}
