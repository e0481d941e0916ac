package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/flood"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/marketapi"
	"coop/ui/words"
)

// grown is the report of a child process that opened a town, in milliseconds and megabytes.
type grown struct {
	Start, Heap, Own, OwnMost, Peak float64
	Append, Status, Page            []float64
}

func grownLine(line string) string { return "growth: " + line }

// holding returns a workload that runs w once in a co-op that already has the given number of listings.
func holding(w work, listings int) work {
	return work{"growth", func(b *bench) {
		runs := b.runs
		b.runs, b.held = 1, b.size(listings)
		w.run(b)
		b.runs, b.held = runs, 0
	}, w.lines}
}

// towns returns a workload that measures large co-ops ("towns") with the given numbers of records. Each has one member
// per 100 records, up to 1,000 members.
func towns(sizes ...int) work {
	lines := []string{"town: start without cache", "town: start", "town: append", "town: status after a record",
		"town: page of listings", "town: heap", "town: memory that is no file's", "town: peak memory",
		"town: heap behind a start without cache", "town: most memory that is no file's in a start without cache"}
	return work{"towns", func(b *bench) {
		for _, n := range sizes {
			n = b.size(n)
			people := min(1+n/100, 1000)
			dir := b.town(people, n)
			var cold, warm grown
			b.child(&cold, "town", dir)
			b.child(&warm, "town", dir)
			check(os.RemoveAll(dir))
			b.held = n
			for i, values := range [][]float64{{cold.Start}, {warm.Start}, warm.Append, warm.Status, warm.Page} {
				b.print(lines[i], people, "ms", values, nil)
			}
			for i, megabytes := range []float64{warm.Heap, warm.Own, warm.Peak, cold.Heap, cold.OwnMost} {
				b.print(lines[5+i], people, "MB", []float64{megabytes}, nil)
			}
			b.held = 0
		}
	}, slices.Repeat(lines, len(sizes))}
}

// town builds a co-op whose members wrote in turn, and returns the data directory of its only teller. Of every ten
// records, one is a listing, five are payments, three are members' acks and one is the teller's ack.
func (b *bench) town(people, records int) string {
	a := b.found()
	defer a.close()
	s := a.view().State.People
	a.node.Close()
	rs := a.records(1)
	last, teller := rs[0], &flood.Pen{Key: a.dataDir.Device(), Last: rs[0]}
	rs = nil
	write := func(p *flood.Pen, kind string, body []byte) {
		last = p.Write(kind, body, last)
		if rs = append(rs, last); len(rs) == 2000 {
			check(a.store.Append(rs))
			rs = nil
		}
	}
	pens := flood.Enrol(s, teller.Key, 1, people+1, func(kind string, body []byte) { write(teller, kind, body) })
	write(teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: last.ID, Option: proposal.Yes}))
	pay := record.Marshal(ledger.TransferBody{To: s.Coop, Unit: s.Units[0].Code, Amount: 1})
	for i := range records {
		switch p := pens[(i+i/10)%people]; i % 10 {
		case 0:
			write(p, document.KindCreate, flood.Listing(i))
		case 1, 2, 3, 4, 5:
			write(p, ledger.KindTransfer, pay)
		case 9:
			write(teller, coop.KindAck, nil)
		default:
			write(p, coop.KindAck, nil)
		}
	}
	check(a.store.Append(rs))
	return a.dir
}

// visit opens a town and measures typical user actions in it.
func visit(ctx context.Context, dir string) (out grown) {
	began, most := time.Now(), watchOwnMemory()
	p, err := openPeer(dir)
	check(err)
	defer p.close()
	p.online()
	s := p.view().State
	out.Start = millis(began)
	if s.Problems().Len() > 0 {
		check(fmt.Errorf("%d records of the town have no effect", s.Problems().Len()))
	}
	out.OwnMost = most()
	b, client := &bench{ctx: ctx}, api.Direct(allapi.New(p.node, words.English, api.Process{}))
	out.Status = timeQuery(b, client, allapi.StatusRoute, allapi.StatusRequest{}, func() {
		began := time.Now()
		p.does(payments.Pay{Who: member.Treasury, Amount: "0.01"})
		out.Append = append(out.Append, millis(began))
	})
	out.Page = timeQuery(b, client, marketapi.ListingsRoute, marketapi.ListingsRequest{}, func() {})
	out.Own = ownMemory()
	out.Heap, out.Peak = heap(), peakMemory()
	return out
}
