//go:build cgo

package automerge

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/internal/lab/browse"
	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/sources"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/automerge/engine"
)

const exampleDir = "../../examples/automerge"

func needExample(t testing.TB) {
	if _, err := os.Stat(exampleDir + "/page/editor.js"); err != nil {
		machine.Lacks(t, "the JavaScript client is not installed; run make example")
	}
	check(sources.NoteFolder(exampleDir))
}

// script is a Node process that reads and writes lines of JSON.
type script struct {
	t   testing.TB
	in  *json.Encoder
	out *json.Decoder
}

func runScript(t testing.TB, args ...string) *script {
	needExample(t)
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	c := exec.CommandContext(ctx, "node", args...)
	c.Dir, c.Stderr = exampleDir, os.Stderr
	s := &script{t, json.NewEncoder(must(c.StdinPipe())), json.NewDecoder(must(c.StdoutPipe()))}
	check(c.Start())
	t.Cleanup(func() { cancel(); _ = c.Wait() })
	return s
}

// stockClient connects automerge-repo to the bridge.
func (r *rig) stockClient() *script {
	s := runScript(r.t, "--input-type=module", "--eval", string(must(os.ReadFile("testdata/client.js"))))
	s.do("connect", r.at.Socket)
	return s
}

func (s *script) do(action ...any) any {
	s.t.Helper()
	var reply struct{ Result, Error any }
	check(s.in.Encode(action))
	if err := s.out.Decode(&reply); err != nil || reply.Error != nil {
		s.t.Fatalf("%v: %v %v", action, err, reply.Error)
	}
	return reply.Result
}

func (s *script) await(url string, want ...string) {
	s.t.Helper()
	eventually(s.t, func() any { return s.do("read", url) }, want...)
}

func TestStockClientAndTwoMembersEditADraft(t *testing.T) {
	tier.Long(t)
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Cleo")
	r, bo, cleo, id := newRig(t, ana).serve(), rest[0], rest[1], ana.Does(barn)
	js, url := r.stockClient(), r.urlOf(drafts, id)
	nodetest.AwaitSame(ana, bo, cleo)
	js.await(url, textIs(barn.Text))
	rewrite(bo, id, "We", "We 👩‍🌾 all")
	js.await(url, "all 🌾")
	last := js.do("lastChange", url).(engine.Fields)
	if jsonOf(last["authors"]) != `["Bo"]` || bo.Now().Sub(time.Unix(int64(last["time"].(float64)), 0)).Abs() > time.Hour {
		t.Errorf("Bo's change is labelled %v", last)
	}

	js.do("disconnect")
	street.Part(cleo)
	js.do("replace", url, "12", "15")
	js.do("replace", url, "old", "red 🏠")
	rewrite(bo, id, "12", "18")
	rewrite(cleo, id, "shop", "mill 🇪🇸")
	nodetest.AwaitSame(ana, bo)
	r.restart(func() {})
	r.step.Store(0)
	js.do("connect", r.at.Socket)
	js.await(url, `"value":"15"`, `"value":"18"`)

	r.hold(keyOf(drafts, id.String()))
	js.do("replace", url, "Keys", "Two keys 🔑")
	r.awaitUnsettled(keyOf(drafts, id.String()))
	r.crash(func(*Bridge) {})
	r.step.Store(int64(minRest))
	js.do("replace", url, "month", "year")
	street.Meet(ana, bo, cleo)
	eventually(t, func() any { return ask(ana, decideapi.DraftRoute, id) }, "year", "mill")
	text := ask(ana, decideapi.DraftRoute, id).Text
	want := "We 👩‍🌾 all 🌾 buy the red 🏠 barn for 15 / 18 euro a year. Two keys 🔑 are at the mill 🇪🇸."
	if strings.Replace(text, "18 / 15", "15 / 18", 1) != want {
		t.Errorf("the text is %q", text)
	}
	merged := mergedText(ana, id)
	js.await(url, textIs(merged), `"value":"15"`, `"value":"18"`, `"problems":[]`)
	awaitDraft(t, bo, id, text)
	awaitDraft(t, cleo, id, text)

	file := js.do("editFile", must(r.bridge.Export(t.Context(), id.String())), "buy", "rent").(string)
	must(r.bridge.Import(t.Context(), id.String(), must(base64.StdEncoding.DecodeString(file))))
	js.await(url, textIs(strings.Replace(merged, "buy", "rent", 1)))

	js.do("disconnect")
	r.restart(func() { check(os.RemoveAll(r.dir())) })
	js.do("replace", url, "rent", "sell")
	js.do("connect", r.at.Socket)
	js.await(url, "automerge/closed", "sell")
}

// In each round, the client and two of the owner's other devices edit a listing without seeing each other's edits.
func TestStockClientAndTwoDevicesEditAListingAtRandom(t *testing.T) {
	tier.Long(t)
	street, ana, _ := nodetest.Willow(t, true)
	all, random := []*nodetest.House{ana}, rand.New(rand.NewPCG(3, 4))
	for _, name := range []string{"desk", "tablet"} {
		all = append(all, nodetest.Join(t, street, ana.DeviceCode(0), name))
		street.Meet(ana, all[len(all)-1])
		all[len(all)-1].Await("joined", nodetest.Joined)
	}
	r, id := newRig(t, ana).serve(), ana.Does(offer("Eggs"))
	js, url := r.stockClient(), r.urlOf(listings, id)
	js.await(url, "Eggs")
	nodetest.AwaitSame(all...)
	var tags []string
	for round := range 6 {
		js.do("disconnect")
		street.Part(all[1])
		street.Part(all[2])
		written := map[string][]string{}
		for i, h := range all {
			field := []string{"title", "place", "quantity", "category"}[random.IntN(4)]
			value, tag := fmt.Sprint("🥚 ", round, i), fmt.Sprintf("tag%d%d", round, i)
			if written[field], tags = append(written[field], value), append(tags, tag); h == ana {
				js.do("set", url, field, value)
				js.do("push", url, "tags", tag)
				js.do("replace", url, "Fresh", "Fresh 🐔")
				continue
			}
			cmd := market.EditListing{ID: id.String()}
			check(convert(engine.Fields{field: value, "tags": append(orEmpty(ask(h, marketapi.ListingRoute, id).Tags), tag)}, &cmd))
			h.Does(cmd)
		}
		if round%3 == 1 {
			r.crash(func(*Bridge) {})
		} else if round%3 == 2 {
			r.restart(func() {})
		}
		steps := []func(){
			func() { street.Meet(all...); nodetest.AwaitSame(all...) },
			func() { js.do("connect", r.at.Socket) },
		}
		for _, i := range random.Perm(len(steps)) {
			steps[i]()
		}
		eventually(t, func() any { return ask(all[2], marketapi.ListingRoute, id) }, tags...)
		nodetest.AwaitSame(all...)
		l := ask(all[1], marketapi.ListingRoute, id)
		var shown engine.Fields
		check(convert(l, &shown))
		js.await(url, jsonOf(l.Tags), textIs("Fresh"+strings.Repeat(" 🐔", round+1)+"."), `"problems":[]`)
		for field, values := range written {
			js.await(url, append(values, jsonOf(field)+":"+jsonOf(shown[field]))...)
			conflicts := slices.ContainsFunc(l.Apart, func(a api.Apart) bool { return a.Field == field })
			if conflicts != (len(values) > 1) || len(l.Tags) != len(tags) {
				t.Fatalf("round %d wrote %v, and gives %s", round, written, jsonOf(l))
			}
		}
	}
}

func TestExampleFollowsTheCoop(t *testing.T) {
	tier.Long(t)
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r := newRig(t, ana).serve()
	js := runScript(t, "follow.js", r.at.Socket, r.at.Index)
	for want, cmd := range map[string]command.Command{
		"Honey": offer("Honey"), "Flour": decide.OpenProposal{Title: "Flour"},
		"wheel": payments.Pay{Who: "Ana", Amount: "1 hour", Note: "wheel"},
	} {
		rest[0].Does(cmd)
		eventually(t, func() (doc any) { check(js.out.Decode(&doc)); return doc }, want)
	}
}

func TestExamplePageEditsADraft(t *testing.T) {
	tier.Long(t)
	needExample(t)
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	r, bo := newRig(t, ana).serve(), rest[0]
	id := ana.Does(decide.DraftProposal{Title: "Agenda", Text: "Roof 🏠\nBins\nRent"})
	site := httptest.NewServer(http.FileServer(http.Dir(exampleDir + "/page")))
	defer site.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	ctx, cancel = chromedp.NewExecAllocator(ctx, chromedp.ExecPath(machine.Chromium(t)), chromedp.Headless,
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	defer cancel()
	ctx, cancel = chromedp.NewContext(ctx)
	defer cancel()
	check(browse.Do(ctx, chromedp.Navigate(site.URL), chromedp.SetValue(chromedp.CSS("[name=address]"), r.at.Socket),
		chromedp.SetValue(chromedp.CSS("[name=index]"), r.at.Index), chromedp.Click(chromedp.CSS("button"))))
	shown := func() any {
		const text = `document.querySelector(".cm-content").innerText + notes.innerText`
		return must(chromedp.Run(ctx, chromedp.Evaluate[string](text)))
	}
	eventually(t, shown, "Bins")
	check(browse.Do(ctx, chromedp.SendKeys(chromedp.CSS(".cm-content"), kb.ArrowDown+kb.End+" and")))
	awaitDraft(t, bo, id, "Roof 🏠\nBins and\nRent")

	// One record changes the first line and the last, and writes exactly at the cursor.
	rewrite(bo, id, "Roof 🏠\nBins and\nRent", "New roof 🏠\nBins and (Bo)\nRent due")
	eventually(t, shown, "Rent due")
	check(browse.Do(ctx, chromedp.KeyEvent(" bags")))
	const want = "New roof 🏠\nBins and bags (Bo)\nRent due"
	awaitDraft(t, bo, id, want)
	eventually(t, shown, jsonOf(want))

	r.bridge.Close()
	eventually(t, shown, "Not connected")
}

func TestParagraphsAreLineBreaksAndFormattingIsReported(t *testing.T) {
	tier.Long(t)
	r := newRig(t, alone(t)).serve()
	id := r.Does(decide.DraftProposal{Title: "Rules", Text: "We open.We close."})
	js, url := r.stockClient(), r.urlOf(drafts, id)
	js.do("split", url, "We open", "paragraph") // as editors label the first paragraph
	js.do("split", url, "We close", "paragraph")
	awaitDraft(t, r.House, id, "We open.\nWe close.")
	rewrite(r.House, id, "We open.\nWe close", "Now: We open.\nWe all close")
	js.await(url, textIs("\ufffcNow: We open.\ufffcWe all close."), `"problems":[]`)

	js.do("link", url, "open", "https://mill.example")
	js.do("split", url, "close", "heading")
	js.await(url, codeFormatting, `{"name":"link","value":"https://mill.example"}`, `{"name":"block","value":"heading"}`)
	js.do("replace", url, ".\ufffcWe", ". We")
	awaitDraft(t, r.House, id, "Now: We open. We all \nclose.")
	rewrite(r.House, id, "Now: We open. We all ", "")
	js.await(url, textIs("\ufffc\ufffcclose."))

	file := js.do("formatFile", must(r.bridge.Export(t.Context(), id.String())), "close", "https://shop.example", ".")
	out := must(r.bridge.Import(t.Context(), id.String(), must(base64.StdEncoding.DecodeString(file.(string)))))
	if want := []engine.Format{{Name: "link", Value: "https://shop.example"}}; !slices.Equal(out.Dropped, want) {
		t.Errorf("the import drops %v, want %v", out.Dropped, want)
	}
	awaitDraft(t, r.House, id, "\nclose\n.")
}

func TestAppLearnsThatAChangeIsTooLarge(t *testing.T) {
	tier.Long(t)
	r := newRig(t, alone(t)).serve()
	id := r.Does(barn)
	js, url := r.stockClient(), r.urlOf(drafts, id)
	js.do("replace", url, "old", "red")
	awaitDraft(t, r.House, id, barnWith("old", "red"))
	js.do("attach", url, MaxInputBytes+1)
	eventually(t, func() any { return js.do("get", url, "closed") }, "automerge/closed-large")

	js.do("disconnect")
	js.do("connect", r.at.Socket)
	eventually(t, func() any { return r.urlOf(drafts, id) != url }, "true")
	js.do("replace", r.urlOf(drafts, id), "12", "15")
	awaitDraft(t, r.House, id, barnWith("old", "red", "12", "15"))
}
