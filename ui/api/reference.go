package api

import (
	"net/http"
	"reflect"
	"strings"
)

// Endpoint describes one endpoint for the API reference.
type Endpoint struct {
	Path   string       // relative to [Base]
	Does   string       // its summary
	Acts   bool         // whether it is a POST
	Goes   bool         // whether the response is a stream with one value per line
	File   bool         // whether the request of a POST, or else the response, is a file
	Fields []string     // the JSON names of the request's fields
	Type   reflect.Type // the request type
	Answer reflect.Type // the response type

	Guests   bool // see [Route.Guests]
	Screened bool // whether it has a [Route.Screen]
}

// Endpoints lists the declared routes, and the catalog's commands.
func (c *Catalog) Endpoints() (all []Endpoint) {
	for _, r := range new(Server).routes() {
		q := reflect.TypeOf(r.request)
		all = append(all, Endpoint{
			Path: r.path, Does: r.summary, Acts: r.method == http.MethodPost, Goes: r.streamed, File: r.file,
			Fields: fieldsOf(q), Type: q, Answer: reflect.TypeOf(r.response), Guests: r.guests, Screened: r.screened,
		})
	}
	for _, cmd := range c.Commands {
		all = append(all, Endpoint{
			Path: "do/" + cmd.Name, Does: cmd.Does, Acts: true,
			Fields: fieldsOf(cmd.Type), Type: cmd.Type, Answer: reflect.TypeFor[CommandResult](),
		})
	}
	return all
}

// fieldsOf returns the JSON names of a struct's fields, including embedded fields.
func fieldsOf(t reflect.Type) (names []string) {
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Anonymous {
			names = append(names, fieldsOf(f.Type)...)
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		names = append(names, name)
	}
	return names
}
