package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"time"

	"coop/ui/api"
	"coop/ui/web"
)

// pages are those that are measured.
var pages = []string{
	"/", "/offers", "/offers?q=777", "/decisions", "/money", "/money/statement", "/people", "/find?q=bread",
}

func pageLines() (lines []string) {
	lines = append(lines, "first page")
	for _, path := range pages {
		lines = append(lines, "page "+path, "size of "+path)
	}
	return lines
}

// window measures what the pages of a co-op that holds much take, from the call to the last byte, and how
// large they are.
func (b *bench) window(a *peer, held int) {
	began := time.Now()
	w := web.New([32]byte{1}, quietLog())
	w.Attach(a.node, api.Process{})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	server := &http.Server{Handler: w.Handler()}
	go server.Serve(l)
	defer server.Close()
	jar, err := cookiejar.New(nil)
	check(err)
	browser, at := &http.Client{Jar: jar}, "http://"+l.Addr().String()
	look(browser, at+w.Ticket())
	b.print("first page", held, "ms", []float64{millis(began)}, nil)
	for _, path := range pages {
		var took, size []float64
		for range 20 {
			began := time.Now()
			n := look(browser, at+path)
			took, size = append(took, millis(began)), append(size, float64(n)/1000)
		}
		b.print("page "+path, held, "ms", took, nil)
		b.print("size of "+path, held, "kB", size, nil)
	}
}

// look loads a page and returns how many bytes it has.
func look(browser *http.Client, address string) int64 {
	resp, err := browser.Get(address)
	check(err)
	defer resp.Body.Close()
	n, err := io.Copy(io.Discard, resp.Body)
	check(err)
	if resp.StatusCode != http.StatusOK {
		check(fmt.Errorf("%s answers %s", address, resp.Status))
	}
	return n
}
