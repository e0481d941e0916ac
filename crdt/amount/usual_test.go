package amount

import "testing"

// checkFastPaths checks that the fast paths give the same results as the general parsers.
func checkFastPaths(t *testing.T, text string) (usuals int) {
	if p, ok := takeCanonical(text); ok {
		if want, ok, err := take(text, IsMoney); p != want || !ok || err != nil {
			t.Errorf("%q is taken as %+v, not %+v, %v, %v", text, p, want, ok, err)
		}
		usuals++
	}
	for _, by := range []Marks{Unknown, Point, Comma} {
		got, shows, err := Read(text, by)
		if want, marks, why := read(text, by); got != want || shows != marks || (err == nil) != (why == nil) {
			t.Errorf("%q is read as %q, %v, %v, not %q, %v, %v", text, got, shows, err, want, marks, why)
		}
	}
	return usuals
}

func TestFastPathsAgreeWithParser(t *testing.T) {
	usuals := 0
	for _, number := range []string{"", "0", "4", "04", "250", "1250", "4.50", "0.25", "00.25", ".25", "4.", "4.5", "1.250",
		"1.25.00", "4,50", "1e3", "-4", "1234567890123456789012345678901234567890123456789012345678901234567890"} {
		for _, unit := range []string{"", " ", " euro", "euro", "  euro", " h", " e", " per", " la", " Euro", " €", " h30", " 250"} {
			for _, rest := range []string{"", "/", "/kg", "/kg/m", "/2", "/ kg", "/a  b", " ", " per kg", "-5"} {
				usuals += checkFastPaths(t, number+unit+rest)
			}
		}
	}
	if usuals < 50 {
		t.Errorf("only %d texts went the short way", usuals)
	}
}

func FuzzUsual(f *testing.F) {
	f.Add("4.50 euro/kg")
	f.Fuzz(func(t *testing.T, text string) { checkFastPaths(t, text) })
}
