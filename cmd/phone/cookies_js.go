package main

import (
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"sync"

	"coop/node/files"
)

// cookiesPath is where the cookies are stored. The browser's localStorage would lose recent changes when the phone
// ends the app.
const cookiesPath = "/cookies.json"

// A cookieJar keeps the settings that the pages store in cookies, such as the language. A browser ignores cookies in
// the responses of a service worker.
type cookieJar struct {
	mu     sync.Mutex
	values map[string]string // by name
}

// load reads the stored cookies. If that fails, the settings have their defaults.
func (j *cookieJar) load() {
	stored, _ := os.ReadFile(cookiesPath)
	if json.Unmarshal(stored, &j.values) != nil || j.values == nil {
		j.values = map[string]string{}
	}
}

func (j *cookieJar) addTo(r *http.Request) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for name, value := range j.values {
		r.AddCookie(&http.Cookie{Name: name, Value: value})
	}
}

// keep stores the cookies that a response sets. If the storage is full, they last until the app is closed.
func (j *cookieJar) keep(header http.Header) {
	j.mu.Lock()
	defer j.mu.Unlock()
	before := maps.Clone(j.values)
	for _, c := range (&http.Response{Header: header}).Cookies() {
		j.values[c.Name] = c.Value
	}
	if !maps.Equal(before, j.values) {
		j.save()
	}
}

func (j *cookieJar) clear() {
	j.mu.Lock()
	defer j.mu.Unlock()
	clear(j.values)
	j.save()
}

func (j *cookieJar) save() {
	encoded, _ := json.Marshal(j.values) // a map of strings cannot fail
	if files.Write(cookiesPath, encoded) == nil {
		_ = files.SyncDir("/")
	}
}
