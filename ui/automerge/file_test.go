//go:build cgo

package automerge

import (
	"bytes"
	"regexp"
	"testing"

	"github.com/automerge/automerge-go"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

func editFile(file []byte, from, to string) []byte {
	doc := must(automerge.Load(file))
	replaceIn(doc, from, to)
	return doc.Save()
}

func contentOfFile(file []byte) any { return fieldsOf(must(automerge.Load(file))) }

func TestImportMergesEachEditOnce(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, id := newRig(t, ana), ana.Does(barn)
	load := func(file []byte, records int) Imported {
		t.Helper()
		out, err := r.bridge.Import(t.Context(), id.String(), file)
		if err != nil || len(out.IDs) != records {
			t.Fatalf("the import makes %d records, want %d: %v", len(out.IDs), records, err)
		}
		return out
	}
	edited := editFile(must(r.bridge.Export(t.Context(), id.String())), "12", "15")
	nodetest.AwaitSame(ana, rest[0])
	rewrite(rest[0], id, "12", "18")
	nodetest.AwaitSame(ana, rest[0])
	fresh := load(edited, 1).File
	load(fresh, 0)
	out := load(editFile(fresh, "old", "red"), 1)
	if !out.Conflicts {
		t.Errorf("there is no conflict in %q", ask(ana, decideapi.DraftRoute, id).Text)
	}
	joined := regexp.MustCompile(`for \d+`).FindString(jsonOf(contentOfFile(out.File)))
	if load(editFile(out.File, joined, "for 60"), 1).Conflicts {
		t.Error("the conflict remains")
	}
	load(edited, 0)
	load(editFile(edited, "shop", "mill"), 1) // from an editor that kept the old file open
	awaitDraft(t, rest[0], id, barnWith("12", "60", "old", "red", "shop", "mill"))
}

func TestImportKeepsBothWordingsOfOneDevice(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t))
	id := r.Does(barn)
	edited := editFile(must(r.bridge.Export(t.Context(), id.String())), "12", "18")
	rewrite(r.House, id, "12", "15")
	if !must(r.bridge.Import(t.Context(), id.String(), edited)).Conflicts {
		t.Error("the import reports no conflict")
	}
	awaitDraft(t, r.House, id, barnWith("12", "15 / 18"))
}

func TestImportRefusesWrongFiles(t *testing.T) {
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, own, others := newRig(t, ana), ana.Does(offer("Eggs")), rest[0].Does(offer("Honey"))
	nodetest.AwaitSame(ana, rest[0])
	file := editFile(must(r.bridge.Export(t.Context(), others.String())), "Fresh", "Stale")
	for code, file := range map[string][]byte{
		"field/of-another": file, codeUnreadable: file[:len(file)/2], "automerge/too-large": make([]byte, MaxInputBytes+1),
		"automerge/other-file": must(r.bridge.Export(t.Context(), own.String())),
	} {
		_, err := r.bridge.Import(t.Context(), others.String(), file)
		nodetest.Refuse(t, err, code)
	}
}

func TestExportAddsAuthorsAndVotesToTheReleasedFile(t *testing.T) {
	t.Parallel()
	r := newRig(t, alone(t))
	id := r.Does(decide.OpenProposal{Title: "Flour", Text: "Buy it."})
	r.Votes(id, proposal.Yes)
	client, q := api.Direct(r.bridge.Handler(allapi.New(r.Node, words.English, api.Process{}))), api.IDRequest{ID: id.String()}
	file := must(api.Call(t.Context(), client, ExportR, q)).Automerge
	if !bytes.HasPrefix(file, must(api.Call(t.Context(), client, allapi.DocumentRoute, q)).Automerge) {
		t.Error("the file does not start with the changes of the records")
	}
	eventually(t, func() any { return contentOfFile(file) }, `"name":"Ana"},"time":"2`, `"option":"yes"`, `"cast":1`)
}
