package node_test

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/filesync"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
)

// proposeWithFile opens a proposal and attaches data to it.
func proposeWithFile(h *nodetest.House, data []byte) attachment.File {
	f, attached := h.Uploads("quote.pdf", data)
	h.Does(payments.Attach{To: h.Does(decide.OpenProposal{Title: "Roof"}).String(), Attached: attached})
	return f
}

func newestAttachment(h *nodetest.House) string {
	for doc := range h.See().State.WithFiles() {
		return doc.ID.String()
	}
	return ""
}

func checkFile(t testing.TB, h *nodetest.House, f attachment.File, want []byte) {
	t.Helper()
	if got, err := h.ReadAttachment(f); err != nil || !bytes.Equal(got, want) {
		t.Fatalf("%s reads %d of %d bytes: %v", h.Name, len(got), len(want), err)
	}
}

// blobsOnDisk counts the blobs of f in a folder of the album.
func blobsOnDisk(h *nodetest.House, f attachment.File, folder string) (n int) {
	for _, id := range f.Blobs {
		if _, err := os.Stat(filepath.Join(h.DataDir.PhotosDir(), "attachments", folder, id.String())); err == nil {
			n++
		}
	}
	return n
}

func awaitFileErased(h *nodetest.House, f attachment.File) {
	h.Await("the erasure", func(*view.View) bool { return blobsOnDisk(h, f, "")+blobsOnDisk(h, f, "own") == 0 })
}

// TestAttachmentsSurviveTheTreasurersComputer passes a receipt from a treasurer through an archive to the next
// treasurer. Neither of those has any quota for photos, or asks for the file.
func TestAttachmentsSurviveTheTreasurersComputer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo", "Attic")
	bo, attic := others[0], others[1]
	ana.Votes(ana.Does(banking.ProposeBankAccount{Name: "Bank", Unit: "euro"}), proposal.Yes)
	nodetest.Decide([]string{"archive:Attic", "members:Bo"}, ana)
	for _, h := range others {
		h.PhotosMost = 1
		h.Reopen()
	}
	street.Meet(ana, bo, attic)
	nodetest.AwaitSame(ana, bo, attic)

	data := nodetest.PDF(2*blob.MaxLen + 5)
	receipt, attached := ana.Uploads("rent.pdf", data)
	ana.Does(banking.EnterBankLine{Amount: "5", Other: "treasury", EntryPurpose: banking.EntryPurpose{Attached: attached}})
	nodetest.AwaitSame(ana, bo, attic)
	bo.Does(nodetest.Ask(bo, func(v *view.View) (cmd banking.ConfirmBankEntries) {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			cmd.Entries = append(cmd.Entries, s.ID.String())
		}
		return cmd
	}))
	attic.AwaitFile(receipt)
	nodetest.AwaitSame(ana, bo, attic)
	ana.Refuses(market.Erase{ID: newestAttachment(ana)}, "attachment/relied-on")
	if bo.See().HasAttachment(receipt) {
		t.Error("a member without a role exceeds their quota")
	}

	appointment := ana.Does(decide.OpenProposal{Title: "Treasurer", Effects: []string{"office:Bo,treasurer"}})
	ana.Votes(appointment, proposal.Yes)
	nodetest.AwaitSame(ana, bo, attic)
	ana.Close()
	attic.Reopen()
	street.Meet(bo, attic)
	bo.Votes(appointment, proposal.Yes)
	bo.AwaitFile(receipt)
	checkFile(t, bo, receipt, data)
}

func TestInvalidAttachmentsAreRefused(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	for code, data := range map[string][]byte{
		"attachment/large": nodetest.PDF(attachment.MaxFileBytes + 1), "attachment/type": nil,
		"attachment/picture": red[:40],
	} {
		_, err := ana.AddAttachment("scan.pdf", bytes.NewReader(data))
		nodetest.Refuse(t, err, code)
	}
	f, elsewhere := others[0].Uploads("roof.png", red)
	if f.Name != "roof.jpg" {
		t.Errorf("a picture is named %s", f.Name)
	}
	_, wordy := ana.Uploads("a.xml", []byte("<a/>"))
	wordy.Description = new(strings.Repeat("x", attachment.MaxDescriptionLen+1))
	to := ana.Does(decide.OpenProposal{Title: "Roof"}).String()
	for code, attached := range map[string]payments.Attached{
		"attachment/not-added": elsewhere, "attachment/long-description": wordy, "attachment/no-file": {},
		"attachment/reference": {Attachments: &[]string{"roof.pdf"}},
	} {
		ana.Refuses(payments.Attach{To: to, Attached: attached}, code)
	}
}

// TestOneMemberCannotFillAttachmentCache checks that one member cannot fill another's cache, and that a file is erased
// with the last document that has it.
func TestOneMemberCannotFillAttachmentCache(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	bo.PhotosMost = 16 * blob.MaxLen // one blob for each member
	bo.Reopen()
	data := nodetest.PDF(blob.MaxLen + 1)
	small := proposeWithFile(ana, nodetest.PDF(100)) // older, and so fetched last
	large := proposeWithFile(ana, data)
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	bo.AwaitFile(small)
	_, err := bo.ReadAttachment(large)
	nodetest.Refuse(t, err, "attachment/not-here")
	bo.AwaitFile(large)
	checkFile(t, bo, large, data)

	proposeWithFile(ana, data)
	ana.Does(market.Erase{ID: newestAttachment(ana)})
	nodetest.AwaitSame(ana, bo)
	checkFile(t, ana, large, data)
	ana.Does(market.Erase{ID: newestAttachment(ana)})
	awaitFileErased(ana, large)
	awaitFileErased(bo, large)
}

func TestSyncFileCarriesAttachments(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo, data := others[0], nodetest.PDF(2*blob.MaxLen+7)
	street.Part(bo)
	f := proposeWithFile(ana, data)
	var drive bytes.Buffer
	if err := ana.FileSyncer().Write(t.Context(), &drive, filesync.Order{Photos: true}, func(int) {}); err != nil {
		t.Fatal(err)
	}
	for _, preview := range []bool{true, false} {
		came, err := bo.FileSyncer().Read(t.Context(), bytes.NewReader(drive.Bytes()), "", preview)
		if err != nil || came.Why != nil || came.Attachments != 1 || came.Photos != 0 {
			t.Fatalf("preview %v: %+v, %v", preview, came, err)
		}
	}
	checkFile(t, bo, f, data)
}

func TestBackupHasAttachmentsAndBankMemory(t *testing.T) {
	ana, data := nodetest.Found(t, nodetest.NewStreet(), "Ana"), nodetest.PDF(blob.MaxLen+9)
	f := proposeWithFile(ana, data)
	want := reconcile.Memory{
		Senders: []reconcile.Sender{{Key: "+DE02", Owner: record.ID{1}}},
	}
	for _, size := range []int{200_000, 10, 300_000, 5_000_000} { // the last is a full memory
		want.Notes = []reconcile.Note{{Text: strings.Repeat("x", size)}}
		if err := ana.UpdateBankMemory(t.Context(), func(m *reconcile.Memory) { *m = want }); err != nil {
			t.Fatal(err)
		}
	}
	restored := nodetest.Restore(t, nodetest.NewStreet(), ana.Backup(), ana.Phrase(), "new laptop")
	checkFile(t, restored, f, data)
	if !nodetest.Ask(restored, func(*view.View) bool {
		got, err := restored.BankMemory()
		return err == nil && reflect.DeepEqual(got, want)
	}) {
		t.Error("the bank importer's memory was not restored")
	}
}

// BenchmarkTargetAttachmentSync measures the extra memory while a file of 10 MB syncs (target 30 MB for each
// node). The sender and the receiver share this process, so the figure is their sum.
func BenchmarkTargetAttachmentSync(b *testing.B) {
	inUse := func() float64 {
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return float64(stats.Sys-stats.HeapReleased) / 1e6
	}
	extra := 0.0
	for range b.N {
		b.StopTimer()
		_, ana, others := nodetest.Willow(b, true, "Bo")
		bo, to := others[0], ana.Does(decide.OpenProposal{Title: "Roof"}).String()
		f, attached := ana.Uploads("plans.pdf", nodetest.PDF(attachment.MaxFileBytes))
		debug.FreeOSMemory()
		before, has := inUse(), bo.See().HasAttachment
		b.StartTimer()
		ana.Does(payments.Attach{To: to, Attached: attached})
		for began := time.Now(); !has(f) && time.Since(began) < time.Minute; {
			time.Sleep(5 * time.Millisecond)
			extra = max(extra, inUse()-before)
		}
		b.StopTimer()
		checkFile(b, bo, f, nodetest.PDF(attachment.MaxFileBytes))
		ana.Close()
		bo.Close()
	}
	target.AtMost(b, extra, "extra-MB/2-nodes", 2*30)
}
