package node_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/filesync"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/service/tellers"
	"coop/node/start"
	"coop/node/view"
	"coop/sync/bundle"
	"coop/sync/replica"
)

// valley is a co-op whose computers sync either over connections or only by drive. Ana is its teller.
type valley struct {
	t       *testing.T
	ana, bo *nodetest.House

	shared *nodetest.Street           // nil if they sync by drive
	drive  map[*nodetest.House][]byte // each computer's latest file
	photos bool                       // whether files include photos
}

func newValley(t *testing.T, byDrive bool) *valley {
	v := &valley{t: t, drive: map[*nodetest.House][]byte{}}
	if !byDrive {
		v.shared = nodetest.NewStreet()
	}
	v.ana = nodetest.Found(t, v.street(), "Ana")
	v.bo = v.join(start.JoinAs{Code: v.ana.Code(0), As: "Bo"})
	v.until(v.bo, v.ana, "joined", nodetest.Joined)
	return v
}

func (v *valley) street() *nodetest.Street {
	if v.shared == nil {
		return nodetest.NewStreet()
	}
	return v.shared
}

func (v *valley) join(as start.JoinAs) *nodetest.House {
	as.Device = "laptop-" + as.Code[len(as.Code)-6:]
	return nodetest.JoinWith(v.t, v.street(), as)
}

// plugIn does what "coop bundle sync" does on h, with a drive that h shares with other.
func (v *valley) plugIn(h, other *nodetest.House) {
	v.t.Helper()
	o := filesync.Order{Photos: v.photos, AskForPhotos: true}
	if file := v.drive[other]; file != nil {
		came, err := h.FileSyncer().Read(v.t.Context(), bytes.NewReader(file), "", false)
		if err == nil {
			o.Readers = [][]record.ID{slices.Concat(came.Holds, came.Wants)}
		} else if !reason.Is(err, bundle.NotForUs) {
			v.t.Fatal(err)
		}
		if err == nil && came.JoinRequest != nil {
			h.Reopen() // a request must outlast the command that read it
		}
	}
	var file bytes.Buffer
	if err := h.FileSyncer().Write(v.t.Context(), &file, o, func(int) {}); err != nil {
		v.t.Fatal(err)
	}
	v.drive[h] = file.Bytes()
}

// until syncs h with other until its view satisfies is. A drive gets one trip there and back.
func (value *valley) until(h, other *nodetest.House, what string, is func(*view.View) bool) {
	value.t.Helper()
	if value.shared != nil {
		// Like a real network, this dials again: two connections that open at once can close each other.
		var dialled time.Time
		isOther := func(p replica.Peer) bool { return p.Device == other.DataDir.Device().Public() }
		h.Await(what, func(v *view.View) bool {
			if !slices.ContainsFunc(v.Peers, isOther) && time.Since(dialled) > time.Second {
				value.shared.Meet(h, other)
				dialled = time.Now()
			}
			return is(v)
		})
		return
	}
	value.plugIn(h, other)
	value.plugIn(other, h)
	value.plugIn(h, other)
	if v := h.See(); !is(v) {
		value.t.Fatalf("%s does not show after a round trip: %s\nevents: %v", h.Name, what, v.Events)
	}
}

// wantIn checks that h gets in as the named person, and that Ana accepts what it then writes.
func (v *valley) wantIn(h *nodetest.House, name string) {
	v.t.Helper()
	v.until(h, v.ana, "joined", nodetest.Joined)
	if got := h.See().Me.ID.String(); got != v.ana.Whom(name) {
		v.t.Errorf("joined as %s, want %s", got, name)
	}
	v.deliver(h.Does(offers("Soup")), h, v.ana)
}

func (v *valley) deliver(listing record.ID, from, to *nodetest.House) {
	v.t.Helper()
	v.until(to, from, "the listing", func(v *view.View) bool { return v.State.Listings.Has(listing) })
}

func (v *valley) pass(effect string) {
	v.ana.Votes(v.ana.Does(decide.OpenProposal{Title: "Let us", Effects: []string{effect}}), proposal.Yes)
}

// approve has Ana approve the request of Chi's computer h by hand.
func (v *valley) approve(h *nodetest.House) {
	v.t.Helper()
	v.until(v.ana, h, "the request", requests(1))
	v.ana.Does(people.Admit{Who: "Chi"})
	v.wantIn(h, "Chi")
}

func (v *valley) wantPhoto(p listing.Photo, from, to *nodetest.House) {
	v.t.Helper()
	v.photos = true
	v.until(to, from, "the photo", func(v *view.View) bool {
		to.LookAt(p.Large)
		return v.HasPhoto(p.Small) && v.HasPhoto(p.Large)
	})
}

// comeBack has Bo, who is no longer in the co-op, return from the same data folder.
func (v *valley) comeBack() {
	v.t.Helper()
	v.until(v.bo, v.ana, "the removal", func(v *view.View) bool {
		return v.ShutOut != nil || v.LockedOut || !v.State.Committed.People.Stands(v.Device)
	})
	if err := v.bo.JoinAgainAs(start.JoinAs{Code: v.ana.Code(0), Kept: v.bo.Phrase()}); err != nil {
		v.t.Fatal(err)
	}
	v.until(v.ana, v.bo, "the request", requests(1))
	v.ana.Does(people.Admit{Who: "Bo", Sure: true})
	v.wantIn(v.bo, "Bo")
}

var valleyStories = map[string]func(v *valley){
	"invitation": func(v *valley) { v.wantIn(v.bo, "Bo") },
	"approval":   func(v *valley) { v.approve(v.join(start.JoinAs{Code: askingCode(v.t, v.ana), As: "Chi"})) },
	"expired invitation": func(v *valley) {
		code := v.ana.Code(time.Minute)
		v.ana.Sleep(2 * time.Minute)
		v.approve(v.join(start.JoinAs{Code: code, As: "Chi"}))
	},
	"forwarded request": func(v *valley) {
		v.pass("members:Bo")
		code := askingCode(v.t, v.ana)
		v.deliver(v.ana.Does(offers("Bread")), v.ana, v.bo)
		chi := v.join(start.JoinAs{Code: code, As: "Chi"})
		v.until(v.bo, chi, "the request", requests(1))
		v.bo.Does(people.Admit{Who: "Chi"})
		v.until(v.ana, v.bo, "the request", func(v *view.View) bool { return v.State.People.Carried.Len() == 1 })
		v.ana.Does(people.Admit{Who: "Chi"})
		v.wantIn(chi, "Chi")
	},
	"second device": func(v *valley) { v.wantIn(v.join(start.JoinAs{Code: v.ana.DeviceCode(0), As: "desk"}), "Ana") },
	"recovery phrase": func(v *valley) {
		v.wantIn(v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "new", Words: v.bo.Phrase()}), "Bo")
	},
	"recovery phrase with a second code": func(v *valley) {
		h := nodetest.Return(v.t, nodetest.NewStreet(), v.ana.RecoveryCode("Bo"), v.bo.Phrase(), "new")
		if err := h.JoinAgain(v.ana.RecoveryCode("Bo")); err != nil {
			v.t.Fatal(err)
		}
		v.wantIn(h, "Bo")
	},
	"spare phrase": func(v *valley) {
		spare := start.NewWords()
		v.bo.Does(computer.NameSpare{Spare: spare})
		v.deliver(v.bo.Does(offers("Bread")), v.bo, v.ana)
		v.wantIn(v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "Bo", Spare: spare}), "Bo")
	},
	"recovery by vote": func(v *valley) {
		v.bo.Close()
		h := v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "Bo"})
		v.until(v.ana, h, "the request", requests(1))
		v.pass("recover:Bo," + h.See().Device.String())
		v.awaitResults(h)
		v.wantIn(h, "Bo")
	},
	"backup": func(v *valley) {
		v.wantIn(nodetest.Restore(v.t, v.street(), v.bo.Backup(), v.bo.Phrase(), "new"), "Bo")
	},
	"return after leaving": func(v *valley) {
		v.bo.Does(people.Leave{Coop: "Willow Street"})
		v.comeBack()
	},
	"return after expulsion": func(v *valley) {
		v.pass("expel:Bo")
		v.awaitResults(v.bo)
		v.pass("readmit:Bo")
		v.comeBack()
	},
	"photo for a newcomer": func(v *valley) {
		_, photos := v.ana.Offers("Goat", red)
		v.wantPhoto(photos[0], v.ana, v.join(start.JoinAs{Code: v.ana.Code(0), As: "Chi"}))
	},
	"photo after its listing, over two hops": func(v *valley) {
		chi := v.join(start.JoinAs{Code: v.ana.Code(0), As: "Chi"})
		v.wantIn(chi, "Chi")
		id, photos := v.bo.Offers("Goat", red)
		v.deliver(id, v.bo, v.ana)
		v.deliver(id, v.ana, chi)
		v.wantPhoto(photos[0], v.bo, v.ana)
		v.wantPhoto(photos[0], v.ana, chi)
	},
	"receipt": func(v *valley) {
		p := must[listing.Photo](v.t)(v.ana.AddPhoto(red))
		v.ana.Does(payments.ClaimExpense{Amount: "1", Note: "Paint", Receipts: []string{p.String()}})
		v.wantPhoto(p, v.ana, v.bo)
	},
	"photo of an article": func(v *valley) {
		p := must[listing.Photo](v.t)(v.ana.AddPhoto(red))
		v.ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Name: "Oil", Price: "8", Add: "1"}}})
		v.ana.Does(orders.DescribeArticle{Article: "Oil", Photo: new(p.String())})
		v.wantPhoto(p, v.ana, v.bo)
	},
	"attachment after its proposal": func(v *valley) {
		data := nodetest.PDF(blob.MaxLen + 7)
		f := proposeWithFile(v.ana, data)
		v.deliver(v.ana.Does(offers("Bread")), v.ana, v.bo)
		v.photos = true
		v.until(v.bo, v.ana, "the file", func(v *view.View) bool { return v.HasAttachment(f) })
		checkFile(v.t, v.bo, f, data)
	},
}

// awaitResults lets the notice periods of the open proposals pass, for Ana and for other.
func (v *valley) awaitResults(other *nodetest.House) {
	v.t.Helper()
	v.ana.Await("the votes", func(v *view.View) bool { return len(v.State.Pending) == 0 })
	for _, h := range []*nodetest.House{v.ana, other} {
		h.Close()
		h.Sleep(20 * day)
	}
	v.ana.Reopen()
	if err := v.ana.ClockOK(v.t.Context()); err != nil {
		v.t.Fatal(err)
	}
	other.Reopen()
	v.until(v.ana, other, "the result", func(v *view.View) bool {
		return v.State.Committed.Proposals.Undecided.Len() == 0
	})
}

func TestWhatWorksOverAConnectionWorksByDrive(t *testing.T) {
	tier.Long(t)
	for name, story := range valleyStories {
		t.Run(name+"/connection", func(t *testing.T) { story(newValley(t, false)) })
		t.Run(name+"/drive", func(t *testing.T) { story(newValley(t, true)) })
	}
}

func TestRecoveryByDriveNeedsACurrentMembersPhrase(t *testing.T) {
	v := newValley(t, true)
	opens := func(h *nodetest.House) bool {
		_, err := bundle.Open(bytes.NewReader(v.drive[v.ana]), "", h.DataDir.Device())
		return err == nil
	}
	stranger := v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "new", Words: start.NewWords()})
	own := v.join(start.JoinAs{Code: v.ana.RecoveryCode("Bo"), As: "new", Words: v.bo.Phrase()})
	for _, h := range []*nodetest.House{stranger, own} {
		v.plugIn(h, v.ana)
		v.plugIn(v.ana, h)
	}
	if opens(stranger) || !opens(own) {
		t.Errorf("the file opens with another phrase: %v, and with Bo's: %v", opens(stranger), opens(own))
	}
	v.bo.Does(people.Leave{Coop: "Willow Street"})
	v.plugIn(v.bo, v.ana)
	if v.plugIn(v.ana, v.bo); opens(own) {
		t.Error("the file opens for Bo's new device after he left")
	}
}

func TestRefusedRequestFromADriveStaysRefused(t *testing.T) {
	v := newValley(t, true)
	v.until(v.ana, v.join(start.JoinAs{Code: askingCode(t, v.ana), As: "Chi"}), "the request", requests(1))
	if _, err := v.ana.Refuse(t.Context(), "Chi"); err != nil {
		t.Fatal(err)
	}
	if v.ana.Reopen(); !requests(0)(v.ana.See()) {
		t.Error("the request is back after a restart")
	}
}

// TestDriveGetsPhotosFromItsVillage has Ana carry the drive, although she has only the thumbnail of her neighbour's
// photo. Once Chi has the photo, the files no longer contain it.
func TestDriveGetsPhotosFromItsVillage(t *testing.T) {
	v := newValley(t, false)
	id, photos := v.bo.Offers("Goat", red)
	v.deliver(id, v.bo, v.ana)
	v.shared, v.photos = nil, true
	chi := v.join(start.JoinAs{Code: v.ana.Code(0), As: "Chi"})
	carryDrive(t, chi, v.ana, chi)
	v.deliver(id, v.ana, chi)
	v.ana.AwaitPhotos(true, photos[0].Small, photos[0].Large)
	v.wantPhoto(photos[0], v.ana, chi)
	v.plugIn(v.ana, chi)
	if came := must[*filesync.Came](t)(chi.FileSyncer().Read(t.Context(), bytes.NewReader(v.drive[v.ana]), "", true)); came.Photos != 0 {
		t.Errorf("%d photos are sent again", came.Photos)
	}
}

func TestWaitingForTheDriveIsNoReasonToReplaceTellers(t *testing.T) {
	_, bo, _ := offlineCoop(t)
	bo.Does(decide.OpenProposal{Title: "Sell the van"})
	for days, want := range map[time.Duration]bool{8: false, 22: true} {
		got := nodetest.Ask(bo, func(v *view.View) *reason.Reason { v.Now = v.Now.Add(days * day); return tellers.StuckAdvice(v) })
		if (got != nil) != want {
			t.Errorf("after %d days: %v", days, got)
		}
	}
}
