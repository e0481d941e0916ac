package compat

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/live"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/sync/p2p"
)

// earlierTyping is a command that adds a word to the start of a draft's line in each of many records.
type earlierTyping struct {
	draft record.ID
	edits int
}

func (cmd earlierTyping) Records(*command.Author) ([]command.Unsigned, error) {
	e := document.Edit{Doc: cmd.draft, Ops: []document.Op{document.Splice("text", 0, 0, "flour, ")}}
	return slices.Repeat([]command.Unsigned{{Kind: document.KindEditText, Body: e.Encode()}}, cmd.edits), nil
}

// BenchmarkTargetLiveWriting has two people type for a minute, in a draft of 20,000 characters and 3,000 records, on
// three nodes with real sockets. It measures when a third person sees each key (target 0.3 s) and has its record
// (target 9 s), and how many records of any kind an hour of one person's typing would make (target 1,000).
func BenchmarkTargetLiveWriting(b *testing.B) {
	const typingTime = time.Minute
	for b.Loop() {
		houses, draft := shareLongDraft(b)
		countRecords := func(v *view.View) int { return v.Coop.History().Len() }
		before := nodetest.Ask(houses[2], countRecords)
		reader := openLive(b, houses[2].Node, draft)
		typists := []liveEditor{openLive(b, houses[0].Node, draft), openLive(b, houses[1].Node, draft)}
		for len(reader.types().People) < len(typists) {
			time.Sleep(10 * time.Millisecond)
		}

		var pressed sync.Map // the time of each letter, which is typed only once
		var typing sync.WaitGroup
		for no, e := range typists {
			typing.Go(func() { typeLetters(e, no, typingTime, &pressed) })
		}
		ctx, stop := context.WithTimeout(b.Context(), typingTime+10*time.Second)
		seen, signed := map[rune]time.Duration{}, map[rune]time.Duration{}
		note := func(delays map[rune]time.Duration, text string) {
			for _, letter := range text {
				if at, ok := pressed.Load(letter); ok && delays[letter] == 0 {
					delays[letter] = time.Since(at.(time.Time))
				}
			}
		}
		for reader.n.Writing.Wait(ctx, reader.Writer) == nil {
			_, newLines, _ := strings.Cut(reader.seen(), "\n")
			note(seen, newLines)
			_, newLines, _ = strings.Cut(reader.Text(), "\n")
			note(signed, newLines)
		}
		stop()
		typing.Wait()
		reportDelays(b, "seen", seen, &pressed, 0.3)
		reportDelays(b, "signed", signed, &pressed, 9)
		records := nodetest.Ask(houses[2], countRecords) - before
		target.AtMost(b, float64(records)/float64(len(typists))/typingTime.Hours(), "records/hour", 1000)
	}
}

// shareLongDraft returns three connected nodes, and a draft with concurrent edits that ends in two short lines.
func shareLongDraft(b *testing.B) ([]*nodetest.House, record.ID) {
	street, ana, others := nodetest.Willow(b, true, "Bo", "Cleo")
	houses := append(others, ana)
	draft := ana.Does(decide.DraftProposal{Title: "Handbook", Text: "\nA: \nB: \n"})
	nodetest.AwaitSame(houses...)
	for _, h := range houses {
		street.Part(h)
		h.Does(earlierTyping{draft, 1000})
	}
	var addrs []string
	for _, h := range houses {
		network := goOnline(b, h.Node, h.DataDir)
		for _, addr := range addrs {
			check(b, network.Dial(b.Context(), addr))
		}
		addrs = append(addrs, network.Addrs()[0])
	}
	nodetest.AwaitSame(houses...)
	return houses, draft
}

// typeLetters continues a typist's line at about 50 words a minute.
func typeLetters(e liveEditor, no int, lasts time.Duration, pressed *sync.Map) {
	rng := rand.New(rand.NewPCG(uint64(no), 1))
	letter := rune(0xAC00 + 4000*no) // Hangul has enough different letters
	for end := time.Now().Add(lasts); time.Now().Before(end); {
		key := " "
		if rng.IntN(6) > 0 {
			letter++
			key = string(letter)
			pressed.Store(letter, time.Now())
		}
		upToCaret, _, _ := strings.Cut(e.Text(), []string{"\nB: ", "\x00"}[no])
		e.types(live.Splice{At: len([]rune(upToCaret)) - no, Text: key})
		time.Sleep(time.Duration(120+rng.IntN(180)) * time.Millisecond)
	}
}

func reportDelays(b *testing.B, what string, delays map[rune]time.Duration, pressed *sync.Map, maxSeconds float64) {
	var all []float64
	for letter := range pressed.Range {
		delay, ok := delays[letter.(rune)]
		if !ok {
			b.Fatalf("%c was never %s", letter, what)
		}
		all = append(all, delay.Seconds())
	}
	slices.Sort(all)
	b.ReportMetric(all[len(all)/2], fmt.Sprintf("s-%s-median", what))
	target.AtMost(b, all[len(all)-1], fmt.Sprintf("s-%s-max", what), maxSeconds)
}

// goOnline gives a node in this process a real network on loopback.
func goOnline(t testing.TB, n *node.Node, dataDir *keys.DataDir) *p2p.Net {
	secrets := dataDir.Secrets()
	network, err := p2p.New(context.Background(), p2p.Config{
		Seed: secrets.Transport, Secret: secrets.Network, Handler: n, Listen: []string{"127.0.0.1:0"},
		Log: slog.New(slog.DiscardHandler), Addrs: n.KnownAddrs,
	})
	check(t, err)
	t.Cleanup(network.Stop)
	check(t, n.Attach(network))
	check(t, network.Start())
	return network
}

// A liveEditor has a draft open on a node in this process.
type liveEditor struct {
	*live.Client
	t testing.TB
	n *node.Node
}

func openLive(t testing.TB, n *node.Node, draft record.ID) liveEditor {
	e := liveEditor{live.NewClient(), t, n}
	e.Watch = true
	_, err := e.Open(t.Context(), n.Writing, draft)
	check(t, err)
	return e
}

func (e liveEditor) types(splices ...live.Splice) live.Update {
	check(e.t, e.Type(splices...))
	u, err := e.Sync(e.t.Context(), e.n.Writing)
	check(e.t, err)
	return u
}

// seen returns the editor's text with the others' unsigned words.
func (e liveEditor) seen() string {
	people := e.types().People
	text := []rune(e.Text())
	for _, p := range people {
		for _, words := range slices.Backward(p.Words) {
			text = slices.Insert(text, words.At, []rune(words.Text)...)
		}
	}
	return string(text)
}
