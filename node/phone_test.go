package node_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/tellers"
	"coop/node/view"
)

// joinByPhone adds a phone with a code, and waits until Ana has its announcement.
func joinByPhone(t *testing.T, street *nodetest.Street, ana *nodetest.House, code, who string) *nodetest.House {
	t.Helper()
	phone := nodetest.JoinByPhone(t, street, code, who)
	street.Meet(ana, phone)
	key := phone.Await("joined", nodetest.Joined).Device
	ana.Await("the announcement", func(*view.View) bool {
		return nodetest.Ask(ana, func(v *view.View) bool { return v.Coop.IsPhone(key) })
	})
	return phone
}

func TestPhonesAreNotSuggestedAsTellers(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	chi := joinByPhone(t, street, ana, ana.Code(0), "Chi")
	nodetest.Decide([]string{"members:Chi"}, ana, bo)
	nodetest.AwaitSame(ana, bo, chi)
	computers := []record.Key{ana.See().Device, bo.See().Device}
	for _, h := range []*nodetest.House{ana, chi} {
		if got := nodetest.Ask(h, func(v *view.View) []record.Key { return tellers.Suggest(v, tellers.Excluding()) }); !slices.Equal(got, computers) {
			t.Errorf("%s suggests %v, want the two computers", h.Name, got)
		}
		if advice := nodetest.Ask(h, tellers.Advice); advice != nil {
			t.Errorf("%s asks for a third teller, although only a phone is left: %v", h.Name, advice)
		}
	}
	tellers := func(names string) decide.OpenProposal {
		return decide.OpenProposal{Title: "Tellers", Effects: []string{"tellers:" + names}}
	}
	ana.Refuses(tellers("Ana,Bo,Chi"), "teller/only-phone")
	ana.Does(tellers("Ana,Bo,Chi/phone")) // the members may insist

	// Chi's first device is the phone, but her name means her computer.
	laptop := nodetest.Return(t, street, chi.RecoveryCode("Chi"), chi.Phrase(), "laptop")
	street.Meet(ana, laptop)
	key := laptop.Await("joined", nodetest.Joined).Device
	nodetest.AwaitSame(ana, laptop)
	id := ana.Does(tellers("Ana,Bo,Chi"))
	if p, _ := ana.See().State.Proposals.Proposals.Get(id); !slices.Contains(p.Effects[0].Keys, key) {
		t.Errorf("the proposal names %v, want Chi's laptop among them", p.Effects[0].Keys)
	}
}

// TestPhoneAnnouncesItselfOnce also checks that the announcement outlasts later records and a restart.
func TestPhoneAnnouncesItselfOnce(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := joinByPhone(t, street, ana, ana.DeviceCode(0), "phone")
	nodetest.AwaitSame(ana, phone)
	phone.Reopen()
	street.Meet(ana, phone)
	for range 6 {
		phone.Offers("Plums")
	}
	nodetest.AwaitSame(ana, phone)
	key := phone.See().Device
	written := nodetest.Ask(ana, func(v *view.View) uint64 {
		h := v.Coop.History()
		return uint64(h.At(h.TipsOf(key)[0]).Seq)
	})
	if written != 7 {
		t.Errorf("the phone wrote %d records, want the announcement and 6 listings", written)
	}
	if !nodetest.Ask(ana, func(v *view.View) bool { return v.Coop.IsPhone(key) && !v.Coop.IsPhone(v.Device) }) {
		t.Error("the phone and the laptop are not told apart")
	}
}

// TestPhoneStoresThatItDelivered reads the store of a running node, because a phone's node is never closed.
func TestPhoneStoresThatItDelivered(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := joinByPhone(t, street, ana, ana.Code(0), "Bo")
	for range 2 {
		before := phone.Store.Count()
		phone.Offers("Plums") // no teller acknowledges a listing
		phone.Await("the stored sighting", func(*view.View) bool {
			var stored []view.Sighting
			_, err := phone.Store.ReadSmall("others", &stored)
			return err == nil && view.NewOthers(stored).Shared[ana.See().Device] > before
		})
	}
}

func TestPhoneSyncsByCodeThatNamesComputer(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	poster := ana.Code(0)
	phone := joinByPhone(t, street, ana, poster, "Bo")
	street.Part(phone)
	phone.Offers("Plums")
	other := nodetest.Found(t, nodetest.NewStreet(), "Zed")
	nodetest.Refuse(t, phone.SyncByCode(t.Context(), other.Code(0)), "connect/other-coop")
	if err := phone.SyncByCode(t.Context(), poster); err != nil {
		t.Fatal(err)
	}
	nodetest.AwaitSame(ana, phone)

	// Nobody can dial a phone, so its own codes lead to the computer.
	want, _ := member.ParseInvite(poster)
	if got, _ := member.ParseInvite(phone.RecoveryCode("Bo")); !slices.Equal(got.Addrs, want.Addrs) {
		t.Errorf("the phone's code names %q, want %q", got.Addrs, want.Addrs)
	}
}

func TestAppAddressIsChecked(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for address, code := range map[string]string{"http://a.example/": "app/address", "https://a.example/b": "app/address-path"} {
		nodetest.Refuse(t, ana.See().State.People.CheckClause(member.AppAddress, 0, address), code)
	}
}
