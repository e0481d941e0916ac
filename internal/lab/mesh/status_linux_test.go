package mesh

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/netlab"
	"coop/internal/lab/tier"
)

func TestDoctorAndSyncPageTellSlowLinkFromAbsentPeer(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const backlog = 1000
	r := coopTrial(t, measuredProgram(t), measuredProgram(t))
	ana, bo := r.ana, r.bo
	link := r.acquainted()
	bo.importListings(backlog)
	ana.up()
	bo.up()
	page := ana.browser()
	awaitTexts := func(fromDoctor, onPage string) {
		t.Helper()
		ana.await("the page says "+onPage, func() bool { return strings.Contains(page("/sync"), onPage) })
		ana.await("the doctor says "+fromDoctor, func() bool { return strings.Contains(ana.do("doctor"), fromDoctor) })
	}
	awaitTexts("others: no one else can be reached", "No one reachable")
	link.Up(netlab.Quality{Rate: 9600, Delay: 1500 * time.Millisecond})
	awaitTexts("others: still connecting to Bo", "can take a minute or two")
	awaitTexts("link: the connection to Bo is slow", "<b>slow connection</b>")
	awaitTexts("changes from Bo", "<progress value=")

	var got struct {
		Connecting []any
		Peers      []struct {
			Slow                bool
			RoundTrip           int `json:"round_trip_ms"`
			Received, Receiving int
		}
	}
	ana.query(&got, "peers")
	if len(got.Peers) != 1 || len(got.Connecting) > 0 {
		t.Fatalf("got %+v, want one connected peer", got)
	}
	p := got.Peers[0]
	total := p.Received + p.Receiving // Bo may have added an acknowledgement or two
	if !p.Slow || p.RoundTrip < 3000 || p.Received == 0 || total < backlog || total > backlog+2 {
		t.Errorf("got %+v, want a slow link with a part of %d records", p, backlog)
	}
}

// browser opens the pages of c's node, and returns a function that fetches one.
func (c *computer) browser() (get func(path string) string) {
	out, err := c.command("open", "--no-browser").CombinedOutput()
	link := regexp.MustCompile(`(http://127\.0\.0\.1:\d+)(/\S*)`).FindStringSubmatch(string(out))
	if link == nil {
		c.t.Fatalf("no address in %q: %v", out, err)
	}
	dial := func(_ context.Context, network, address string) (conn net.Conn, err error) {
		err = c.Do(func() error { conn, err = net.Dial(network, address); return err })
		return conn, err
	}
	jar, err := cookiejar.New(nil)
	check(c.t, err)
	client := &http.Client{Jar: jar, Timeout: maxWait, Transport: &http.Transport{DialContext: dial}}
	get = func(path string) string {
		response, err := client.Get(link[1] + path)
		check(c.t, err)
		defer response.Body.Close()
		page, err := io.ReadAll(response.Body)
		check(c.t, err)
		return string(page)
	}
	get(link[2])
	return get
}
