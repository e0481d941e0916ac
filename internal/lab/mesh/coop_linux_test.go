package mesh

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
)

func (c *computer) up() {
	c.node = c.command(append([]string{"up", "--no-browser"}, c.upFlags...)...)
	_, c.down = c.spawn(c.node, "ready")
}

type status struct {
	Records, Provisional int
	Addrs                []string
	Clock                struct{ Code string }
	Balances             []struct {
		Committed string `json:"minuted"`
	}
	Full struct{ Digest string }
}

func (c *computer) status() (s status) {
	c.t.Helper()
	c.query(&s, "status", "--full")
	return s
}

// pending returns the number of acts that are not confirmed yet. Benchmarks ask many nodes often, so it starts no
// process if the node's socket answers.
func (c *computer) pending() int {
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", c.path("data/node.sock"))
	}
	client := http.Client{Timeout: maxWait, Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	response, err := client.Get("http://coop/v2/status")
	if err != nil {
		return c.status().Provisional
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		c.t.Fatalf("%s: the status is %s", c.name, response.Status)
	}
	var s status
	check(c.t, json.NewDecoder(response.Body).Decode(&s))
	return s.Provisional
}

func (c *computer) await(what string, done func() bool) {
	c.t.Helper()
	if !within(maxWait, done) {
		c.t.Fatalf("timed out waiting until %s\n%s\n%s", what, c.do("status", "--full"), c.do("doctor"))
	}
}

// dial connects to another computer's node at an IP address, which both nodes then remember.
func (c *computer) dial(other *computer, ip string) {
	c.t.Helper()
	addrs := other.status().Addrs
	i := slices.IndexFunc(addrs, func(a string) bool { return strings.Contains(a, "/"+ip+"/tcp/") })
	if i < 0 {
		c.t.Fatalf("%s listens on %q, not on %s", other.name, addrs, ip)
	}
	c.await(other.name+" answers", func() bool { _, err := c.try("sync", addrs[i]); return err == nil })
}

// propose opens a vote and votes for it.
func (c *computer) propose(title string, days int, flags ...string) (id string) {
	c.t.Helper()
	id = c.do(append([]string{"proposal", "open", "--quiet", "--title", title, "--days", strconv.Itoa(days)}, flags...)...)
	c.do("vote", id, "yes")
	return id
}

func (c *computer) outcome(proposal string) string {
	c.t.Helper()
	var p struct{ Status string }
	c.query(&p, "proposal", "show", proposal)
	return p.Status
}

func (c *computer) importListings(n int) {
	list := []byte("title,price\n")
	for i := range n {
		list = fmt.Appendf(list, "Seed packet %d,%d.50 euro\n", i, i%9+1)
	}
	check(c.t, os.WriteFile(c.path("list.csv"), list, 0o600))
	c.do("listing", "import", c.path("list.csv"))
}

// agree reports whether the computers have the same records and the same state.
func agree(all ...*computer) bool {
	first := all[0].status()
	return first.Full.Digest != "" && !slices.ContainsFunc(all[1:], func(c *computer) bool {
		s := c.status()
		return s.Records != first.Records || s.Full != first.Full
	})
}

// settle waits until the computers agree and nothing is pending.
func settle(all ...*computer) {
	all[0].t.Helper()
	all[0].await("everything is confirmed", func() bool { return all[0].status().Provisional == 0 && agree(all...) })
}

// A drive is the folder of a USB drive.
type drive string

func (d drive) visit(route ...*computer) {
	for _, c := range route {
		c.t.Helper()
		c.do("bundle", "sync", string(d))
	}
}

// found creates a co-op without a network. Everyone is a member, and the founder is the only teller.
func found(founder *computer, others ...*computer) drive {
	d := drive(founder.t.TempDir())
	founder.do("create", "--name", "Ridge and Valley", "--as", founder.name, "--unit", "euro")
	admit := []string{"member", "propose", "--quiet"}
	for _, c := range others {
		code := founder.do("invite", "--guest", "--quiet")
		_, _ = c.try("join", code, "--as", c.name, "--wait", "0s") // not approved yet
		d.visit(c)
		admit = append(admit, c.name)
	}
	d.visit(founder)
	founder.do("vote", founder.do(admit...), "yes")
	d.visit(founder)
	d.visit(others...)
	return d
}

// electTellers makes Ana, Bo and Chi the tellers, by the votes of the founder and the given voters.
func (d drive) electTellers(founder *computer, voters ...*computer) {
	id := founder.propose("Three tellers", 7, "--effect", "tellers:Ana,Bo,Chi")
	d.visit(founder)
	d.visit(voters...)
	for _, c := range voters {
		c.do("vote", id, "yes")
	}
	d.visit(slices.Concat(voters, []*computer{founder}, voters, []*computer{founder})...)
	if got := founder.outcome(id); got != "passed" {
		founder.t.Fatalf("the election of tellers is %s", got)
	}
}
