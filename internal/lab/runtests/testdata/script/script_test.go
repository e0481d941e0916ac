package script

import "testing"

// TestScript fails as testscript does.
func TestScript(t *testing.T) {
	t.Log("> stdout a\nFAIL: a.txtar:3: no match")
	t.FailNow()
}
