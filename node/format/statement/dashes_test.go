package statement

import "testing"

func TestOnlyOneDashIsASign(t *testing.T) {
	for text, negative := range map[string]bool{"50.-": false, "50,–": false, "-50.--": true, "50-": true} {
		if m, ok := splitMoney(text); !ok || m.number != "50" || m.negative != negative {
			t.Errorf("%s is read as %+v, %v", text, m, ok)
		}
	}
	if m, ok := splitMoney("--21.78"); ok {
		t.Errorf("two minus signs are read as %+v", m)
	}
}
