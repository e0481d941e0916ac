package amount

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// minuteWords are the English, German and Spanish words for minutes. "m" is
// not among them, because on its own it means metres.
var minuteWords = []string{"min", "mins", "minute", "minutes", "minuten", "minuto", "minutos"}

func isMinute(word string) bool { return slices.Contains(minuteWords, strings.ToLower(word)) }

var (
	minutesForm = lazy.Regexp(`^([0-9]{1,6}) ?(\p{L}+)\.?$`)
	colonForm   = lazy.Regexp(`^([0-9]{1,4}):([0-5][0-9])(?: ?(\p{L}+)\.?)?$`)
	// hours, hour word, optional conjunction, minutes, optional minute word
	hoursMinutesForm = lazy.Regexp(
		`^([0-9]{1,4}) ?(\p{L}+)\.?,? ?(?:(?:and|und|y) )?([0-5]?[0-9])(?: ?(\p{L}+)\.?)?$`)
)

// duration is a length of time that was written with minutes.
type duration struct {
	minutes  int
	hasHours bool // the text has an hours part, as "1 h 30" does and "90 min" does not
	bare     bool // the text names no unit, as in "1:30"
}

// readDuration parses text as minutes, or as hours and minutes. It rejects
// "1 h 5", which could mean five or fifty minutes.
func readDuration(text string) (d duration, ok bool) {
	s := strings.ToLower(strings.Join(strings.Fields(text), " "))
	total := func(hours, minutes string) int {
		h, _ := strconv.Atoi(hours) // the patterns match only short runs of digits
		m, _ := strconv.Atoi(minutes)
		return 60*h + m
	}
	if m := minutesForm().FindStringSubmatch(s); m != nil {
		return duration{minutes: total("0", m[1])}, isMinute(m[2])
	}
	if m := colonForm().FindStringSubmatch(s); m != nil {
		return duration{minutes: total(m[1], m[2]), hasHours: true, bare: m[3] == ""}, m[3] == "" || IsHour(m[3])
	}
	if m := hoursMinutesForm().FindStringSubmatch(s); m != nil {
		clear := isMinute(m[4]) || m[4] == "m" || (m[4] == "" && len(m[3]) == 2)
		return duration{minutes: total(m[1], m[3]), hasHours: true}, clear && IsHour(m[2])
	}
	return d, false
}

// fits reports whether d can be an amount of unit. A bare "1:30" does not fit
// a unit of minutes, where it could also mean minutes and seconds.
func (d duration) fits(unit string) bool { return IsHour(unit) || (isMinute(unit) && !d.bare) }

// DurationUnit returns the one of units in which the duration text should be
// counted. It returns "" if text is not written with minutes, or if no unit or
// several units fit. Given both hours and minutes, "90 min" selects minutes
// and "1 h 30 min" selects hours.
func DurationUnit(text string, units []string) string {
	d, ok := readDuration(text)
	if !ok {
		return ""
	}
	fitting := slices.DeleteFunc(slices.Clone(units), func(u string) bool { return !d.fits(u) })
	if len(fitting) > 1 {
		fitting = slices.DeleteFunc(fitting, func(u string) bool { return IsHour(u) != d.hasHours })
	}
	if len(fitting) != 1 {
		return ""
	}
	return fitting[0]
}

// ReadDuration converts a duration written with minutes, such as "90 min",
// "1 h 30 min", "1h30" or "1:30", to an exact decimal number of unit, in the
// form that [Read] returns. ok is false if text is not such a duration or unit
// is neither hours nor minutes.
//
// ReadDuration never rounds. For a duration such as 20 minutes, which is not a
// finite decimal number of hours, the error suggests the nearest number with
// scale decimals.
func ReadDuration(text, unit string, scale int) (number string, ok bool, err error) {
	d, ok := readDuration(text)
	switch {
	case !ok || !d.fits(unit):
		return "", false, nil
	case isMinute(unit):
		return strconv.Itoa(d.minutes), true, nil
	case d.minutes%3 != 0: // a sixtieth is a recurring decimal, three sixtieths are 0.05
		return "", true, reason.New("amount/endless", text, nearest(d.minutes, 60, scale))
	}
	return decimal(d.minutes/60, d.minutes%60, 60), true, nil
}
