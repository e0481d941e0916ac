package api

// roomSubject has no table, because each meeting's row includes its items.
func roomSubject() subject { return subject{kinds: []string{"room/"}} }
