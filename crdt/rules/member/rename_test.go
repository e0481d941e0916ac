package member_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/member"
)

func (w *world) rename(who, name string) error {
	w.t.Helper()
	return w.act(deviceOf(who), member.KindRename, member.NewRename(name))
}

// TestRenameKeepsFormerNames checks that a person has their latest name and keeps their former ones.
func TestRenameKeepsFormerNames(t *testing.T) {
	w := worldOf(t, succeeding())
	w.join("Bo")
	w.must(w.rename("Bo", "Robin"))
	w.must(w.rename("Bo", "ROBIN")) // people may change the case of their own names
	w.must(w.rename("Bo", "Bo"))
	bo := w.get("Bo")
	if want := []string{"Bo", "Bo", "Robin", "ROBIN"}; !slices.Equal(bo.Names(), want) {
		t.Errorf("Bo is and was %q, want %q", bo.Names(), want)
	}
	refuse(t, w.rename("Bo", "Bo"), "member/name-kept", "Bo")
	refuse(t, w.rename("Bo", "Bo, Ana"), "name/separator", "Bo, Ana")
	refuse(t, w.rename("Bo", " Bo"), "name/spaces", " Bo")

	// Names that others have, once had, or have reserved.
	refuse(t, w.rename("Ana", "bo"), "member/name-taken", "bo", w.id("Bo"))
	refuse(t, w.rename("Ana", "robin"), "member/name-taken", "robin", w.id("Bo"))
	refuse(t, w.rename("Ana", "chi"), "member/name-taken", "chi", w.id("Chi"))
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	refuse(t, w.rename("Ana", "Robin"), "member/name-taken", "Robin", w.id("Bo"))
}

// TestFormerNamesAreFew checks that the limit on former names applies to every way of changing a
// name.
func TestFormerNamesAreFew(t *testing.T) {
	w := found(t, "Ana", "Bo")
	w.must(w.SetTellers(devices("Ana")))
	for i := range member.MaxFormer {
		w.must(w.rename("Bo", fmt.Sprint("Bo ", i)))
	}
	refuse(t, w.rename("Bo", "Robin"), "member/many-names", w.id("Bo"), member.MaxFormer)
	w.must(w.act(deviceOf("Bo"), member.KindLeave, nil))
	w.must(w.act(deviceOf("Ana"), member.KindInvite, invite("i", 2)))
	back := func(name string) error {
		return w.act(deviceOf("Ana"), member.KindAdmit, w.admission(rootOf("Bo"), name, "new laptop", "i"))
	}
	refuse(t, back("Robin"), "member/many-names", w.id("Bo"), member.MaxFormer)
	w.must(back(fmt.Sprint("Bo ", member.MaxFormer-1)))
}
