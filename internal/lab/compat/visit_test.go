package compat

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestPagesOpen follows the links from Home in each co-op of each fixture.
func TestPagesOpen(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, tier.Repetition, func(t *testing.T, l *lab, _ manifest) {
		for _, home := range l.oneHomeOfEachCoop() {
			l.start(home)
			statuses := crawl(l, home)
			for path, status := range statuses {
				if status >= http.StatusInternalServerError {
					t.Errorf("%s: %s answers %d", home, path, status)
				}
			}
			for _, path := range []string{"/", "/money", "/decisions", "/people"} {
				if statuses[path] != http.StatusOK {
					t.Errorf("%s: %s answers %d", home, path, statuses[path])
				}
			}
			l.down(home)
		}
	})
}

// liveRoutes answer from the network, the process or today's date, or with a compressed file. Only their statuses are
// compared.
var liveRoutes = []string{
	"/v2/alive", "/v2/calendar", "/v2/devices", "/v2/ical", "/v2/news", "/v2/participation", "/v2/peers",
	"/v2/report-file", "/v2/status", "/v2/tax/file",
}

func TestRoutesAnswerTheSame(t *testing.T) {
	tier.Long(t)
	forEachRecording(t, tier.Repetition, func(t *testing.T, l *lab, m manifest) {
		for home, v := range m.Visits {
			l.start(home)
			client, isOld := l.apiClient(home), l.mustUpgrade(home)
			for route, was := range v.Routes {
				if route == "/v2/opening" { // refused once the fixture is so old that the node doubts its clock
					continue
				}
				is := l.query(client, l.presentRoute(route))
				lackedFeature := lookup(was.Body, "error.code") == "rules/upgrade-needed" ||
					slices.Contains(oldRulesChanges.routes, route)
				switch {
				case isOld && lackedFeature && is.Status < http.StatusInternalServerError:
					// It answers as it does after the upgrade.
				case is.Status != was.Status:
					t.Errorf("%s: %s answered %d and now answers %d", home, route, was.Status, is.Status)
				case !slices.Contains(liveRoutes, route):
					want := was.Body
					if l.isBefore010 {
						want = withGuard(want, is.Body)
					}
					want = l.allowedChanges().correct(home, route, want)
					for _, change := range l.lostFromAnswer(want, is.Body, isOld) {
						t.Errorf("%s: %s: %s", home, route, change)
					}
				}
			}
			l.down(home)
		}
	})
}

// presentRoute returns the route that now gives the answer to a recorded one.
func (l *lab) presentRoute(route string) string {
	if l.isBefore010 {
		return strings.Replace(route, "/meeting-evidence?", "/meeting-evidence?all_records=true&", 1)
	}
	return route
}

// withGuard brings a recorded answer up to date with the guard that audit files have gained since release 0.3. Such a
// file must still have the same head and records. The hash of it in a meeting's minutes has changed.
func withGuard(was, is string) string {
	if hash := lookup(was, "sha256"); hash != "" {
		return strings.ReplaceAll(was, hash, lookup(is, "sha256"))
	}
	old, _ := base64.StdEncoding.DecodeString(lookup(was, "evidence"))
	current, _ := base64.StdEncoding.DecodeString(lookup(is, "evidence"))
	parts := bytes.SplitAfterN(old, []byte("\n"), 3)
	if len(parts) == 3 && bytes.HasPrefix(current, slices.Concat(parts[:2]...)) && bytes.HasSuffix(current, parts[2]) {
		return is
	}
	return was
}

// recordVisit asks every route in the reference of the release whose source is given.
func recordVisit(l *lab, home, source string) visit {
	ids := slices.Sorted(maps.Values(l.firstOfEachKind(home)))
	l.start(home)
	defer l.down(home)
	return visit{askRoutes(l, home, source, ids)}
}

var (
	pageLink = regexp.MustCompile(`<a [^>]*href="(/[^"?#]*)`)
	anyID    = regexp.MustCompile(`[a-z2-7]{26,}`)
)

// crawl follows links and returns the HTTP status of each path. Of paths that differ only in IDs, it opens a few.
func crawl(l *lab, home string) map[string]int {
	const maxPerPattern = 3
	browser, origin := l.browser(home)
	statuses, opened := map[string]int{}, map[string]int{}
	for todo := []string{"/"}; len(todo) > 0; todo = todo[1:] {
		path, pattern := todo[0], anyID.ReplaceAllString(todo[0], "ID")
		if statuses[path] != 0 || opened[pattern] >= maxPerPattern {
			continue
		}
		opened[pattern]++
		resp, body := l.get(browser, origin+path)
		statuses[path] = resp.StatusCode
		for _, link := range pageLink.FindAllStringSubmatch(body, -1) {
			todo = append(todo, link[1])
		}
	}
	return statuses
}

// askRoutes asks each GET route without arguments. A route that takes an ID is also asked about the first of ids that
// it knows.
func askRoutes(l *lab, home, source string, ids []string) map[string]response {
	type parameter struct{ Name string }
	var reference struct {
		Paths map[string]struct {
			Get *struct{ Parameters []parameter }
		}
	}
	check(l.t, json.Unmarshal(readFile(l.t, filepath.Join(source, "docs", "openapi.json")), &reference))
	client, responses := l.apiClient(home), map[string]response{}
	for route, methods := range reference.Paths {
		if methods.Get == nil || strings.HasSuffix(route, "/follow") { // a stream never ends
			continue
		}
		responses[route] = l.query(client, route)
		if !slices.Contains(methods.Get.Parameters, parameter{"id"}) {
			continue
		}
		for _, id := range ids {
			if r := l.query(client, route+"?id="+id); r.Status == http.StatusOK {
				responses[route+"?id="+id] = r
				break
			}
		}
	}
	return responses
}

func (l *lab) query(client *http.Client, route string) response {
	resp, body := l.get(client, "http://coop"+route)
	if !strings.HasPrefix(resp.Header.Get("Content-Type"), "application/json") {
		body = ""
	}
	return response{resp.StatusCode, body}
}

func (l *lab) get(client *http.Client, address string) (*http.Response, string) {
	l.t.Helper()
	resp, err := client.Get(address)
	check(l.t, err)
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	check(l.t, err)
	return resp, string(body)
}

// browser returns a client that is signed in to the web UI of a running node.
func (l *lab) browser(home string) (client *http.Client, origin string) {
	opened := l.try(home, "open", "--no-browser")
	link := regexp.MustCompile(`(http://127\.0\.0\.1:\d+)/\S*`).FindStringSubmatch(opened.Stdout + opened.Stderr)
	if link == nil {
		l.t.Fatalf("%s printed no address: %s%s", opened, opened.Stdout, opened.Stderr)
	}
	jar, err := cookiejar.New(nil)
	check(l.t, err)
	client = &http.Client{Jar: jar, Timeout: maxWait}
	resp, err := client.Get(link[0])
	check(l.t, err)
	resp.Body.Close()
	return client, link[1]
}
