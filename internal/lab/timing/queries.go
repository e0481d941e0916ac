package timing

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// usualValues returns what users give on a day for the parameters that are no IDs. Each value that a query accepts is
// a read.
func usualValues(now time.Time) map[string][]string {
	return map[string][]string{
		"who": {"treasury", "Bo"}, "with": {"Bo"}, "search": {"jam"}, "supplier": {"Mill Farm"}, "figure": {"Rent"},
		"amount": {"1"}, "list": {"members"}, "board": {"Board"}, "name": {"orders"}, "number": {"1"},
		"format": {"beancount", "valueflows", "csv", "xlsx", "zip"},
		"year":   {now.AddDate(-1, 0, 0).Format("2006")},
		"month":  {now.AddDate(0, -3, 0).Format("2006-01")},
		"from":   {now.AddDate(0, -3, 0).Format(time.DateOnly)},
		"until":  {now.Format(time.DateOnly)},
		"date":   {now.Format(time.DateOnly)},
	}
}

// A Query is a request that succeeds in a co-op.
type Query struct {
	Name       string // the same in every co-op
	Path       string // relative to [api.Base]
	Parameters url.Values
}

// maxIDs is how many IDs a [finder] keeps from one place. Some queries accept only an item of a certain kind.
const maxIDs = 12

// A finder works out requests for all routes that only read.
type finder struct {
	api    http.Handler
	values map[string][]string // see [usualValues]
	ids    map[string][]string // for each place in a response that has IDs, the first ones
	found  []Query
}

// FindQueries returns requests for the API's queries and downloads, and the paths of those for which it has none. It
// takes IDs from the responses of other queries.
func FindQueries(h *nodetest.House) (found []Query, missed []string) {
	f := &finder{
		api: allapi.New(h.Node, words.English, api.Process{}), values: usualValues(h.Now()), ids: map[string][]string{},
	}
	unanswered := slices.DeleteFunc(slices.Clone(allapi.Reference()), func(e api.Endpoint) bool {
		return e.Acts || e.Streams || f.tryUsualValues(e)
	})
	for _, depth := range []int{1, maxIDs} { // the second round also has the IDs from the responses of the first
		unanswered = slices.DeleteFunc(unanswered, func(e api.Endpoint) bool { return f.tryIDs(e, depth) })
	}
	for _, e := range unanswered {
		missed = append(missed, e.Path)
	}
	return f.found, missed
}

func (f *finder) tryUsualValues(e api.Endpoint) bool {
	answered := f.try(e, Query{Name: e.Path})
	for _, field := range e.Fields {
		if field == "from" || field == "until" { // they come as a pair
			continue
		}
		for _, value := range f.values[field] {
			name := e.Path + "?" + field
			if len(f.values[field]) > 1 {
				name += "=" + value
			}
			answered = f.try(e, Query{Name: name, Parameters: url.Values{field: {value}}}) || answered
		}
	}
	return answered || f.try(e, Query{Name: e.Path, Parameters: f.soleValues(e.Fields)})
}

// soleValues returns those of the parameters that have one usual value. A search would only narrow the result.
func (f *finder) soleValues(fields []string) url.Values {
	parameters := url.Values{}
	for _, field := range fields {
		if len(f.values[field]) == 1 && field != "search" {
			parameters.Set(field, f.values[field][0])
		}
	}
	return parameters
}

// tryIDs gives IDs for the first parameter of a route, beginning with those from routes of a similar name. It tries up
// to depth IDs from each place.
func (f *finder) tryIDs(e api.Endpoint, depth int) bool {
	if len(e.Fields) == 0 {
		return false
	}
	places := slices.Sorted(maps.Keys(f.ids))
	slices.SortStableFunc(places, func(a, b string) int { return commonPrefix(b, e.Path) - commonPrefix(a, e.Path) })
	tried := map[string]bool{}
	for _, place := range places {
		for _, id := range f.ids[place][:min(depth, len(f.ids[place]))] {
			if tried[id] {
				continue
			}
			tried[id] = true
			parameters := f.soleValues(e.Fields)
			parameters.Set(e.Fields[0], id)
			if f.try(e, Query{Name: e.Path, Parameters: parameters}) {
				return true
			}
		}
	}
	return false
}

func commonPrefix(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// try keeps a request if it succeeds. A download takes long, so one without an ID is left for its timing to try.
func (f *finder) try(e api.Endpoint, q Query) bool {
	q.Path = e.Path
	if e.File && !slices.Contains(e.Fields, "id") {
		f.found = append(f.found, q)
		return true
	}
	response := q.send(f.api)
	if response.Code != http.StatusOK {
		return false
	}
	f.found = append(f.found, q)
	var body any
	if json.Unmarshal(response.Body.Bytes(), &body) == nil {
		f.collectIDs(e.Path, body)
	}
	return true
}

func (f *finder) collectIDs(place string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			f.collectIDs(place+" "+key, inner)
		}
	case []any:
		for _, inner := range value[:min(len(value), maxIDs)] {
			f.collectIDs(place, inner)
		}
	case string:
		if _, err := record.ParseID(value); err == nil && len(f.ids[place]) < maxIDs {
			f.ids[place] = append(f.ids[place], value)
		}
	}
}

func (q Query) send(to http.Handler) *httptest.ResponseRecorder {
	response := httptest.NewRecorder()
	to.ServeHTTP(response, httptest.NewRequest(http.MethodGet, api.Base+q.Path+"?"+q.Parameters.Encode(), nil))
	return response
}

// Queries times all queries and downloads of the API.
func (c *Clock) Queries(h *nodetest.House) {
	found, missed := FindQueries(h)
	handler := allapi.New(h.Node, words.English, api.Process{})
	for _, q := range found {
		c.time("query "+q.Name, func() bool { return q.send(handler).Code == http.StatusOK })
	}
	c.b.Log("this co-op has nothing for the queries", missed)
}
