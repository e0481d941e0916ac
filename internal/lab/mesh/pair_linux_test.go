package mesh

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// A pair is the computers of Ana and Bo, with a program that syncs them.
type pair interface {
	// introduce sets both up and starts them. Bo is told Ana's address; if it is empty, they rely on local discovery.
	introduce(anaIP string)
	start(*computer)
	// change makes one small change on Bo's computer, and returns a check of whether it is complete.
	change() (done func() bool)
	// write adds n small items on Bo's computer.
	write(n int)
	// watch returns a count of the items on Ana's computer, which does not disturb her running program.
	watch() (count func() int)
}

type coopPair struct{ ana, bo *computer }

func (p coopPair) introduce(anaIP string) {
	found(p.ana, p.bo)
	p.meet(anaIP)
}

// meet starts two members' programs, and has Bo pay Ana.
func (p coopPair) meet(anaIP string) {
	p.ana.up()
	p.bo.up()
	if anaIP != "" {
		p.bo.dial(p.ana, anaIP)
	}
	p.bo.await("a payment is confirmed", p.change())
}

func (coopPair) start(c *computer) { c.up() }

func (p coopPair) change() func() bool {
	p.bo.do("pay", "Ana", "1")
	return func() bool { return p.bo.pending() == 0 }
}

func (p coopPair) write(n int) { p.bo.importListings(n) }

func (p coopPair) watch() func() int {
	log, _ := p.ana.spawn(p.ana.command("log", "--follow"), "coop/found")
	return func() int { return strings.Count(log(), "doc/create") }
}

type syncthingPair struct {
	ana, bo *computer
	files   int
}

func (p *syncthingPair) introduce(anaIP string) {
	anaID, boID := p.ana.initSyncthing(), p.bo.initSyncthing()
	arrived := p.change()
	// If both dial at once over a slow link, each may drop the connection that the other keeps.
	p.ana.configureSyncthing(map[string]string{boID: ""}, anaIP == "")
	p.start(p.ana)
	p.bo.configureSyncthing(map[string]string{anaID: anaIP}, anaIP == "")
	p.start(p.bo)
	if !within(maxWait, arrived) {
		p.ana.t.Fatal("Syncthing does not sync over a perfect link")
	}
}

func (*syncthingPair) start(c *computer) { c.startSyncthing() }

func (p *syncthingPair) change() func() bool {
	p.write(1)
	return func() bool { return p.count() == p.files }
}

func (p *syncthingPair) write(n int) {
	for range n {
		p.files++
		text := fmt.Appendf(nil, "Seed packet %d,%d.50 euro\n", p.files, p.files%9+1)
		check(p.bo.t, os.WriteFile(p.bo.path(fmt.Sprintf("shared/%d.txt", p.files)), text, 0o600))
	}
}

func (p *syncthingPair) watch() func() int { return p.count }

func (p *syncthingPair) count() int {
	files, err := filepath.Glob(p.ana.path("shared/*.txt"))
	check(p.ana.t, err)
	return len(files)
}
