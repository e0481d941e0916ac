package crash

import "testing"

func TestCrash(t *testing.T) {
	go panic("out of order")
	select {}
}
