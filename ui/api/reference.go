package api

import (
	"reflect"
	"strings"
)

// Asked describes one endpoint for the API reference.
type Asked struct {
	Path   string       // relative to [Base]
	Does   string       // its summary
	Acts   bool         // whether it is a POST
	Goes   bool         // whether the response is a stream with one value per line
	File   bool         // whether the request of a POST, or else the response, is a file
	Fields []string     // the JSON names of the request's fields
	Type   reflect.Type // the request type
	Answer reflect.Type // the response type
}

// Reference lists all endpoints, including commands.
func Reference() (all []Asked) {
	for _, r := range new(Server).routes() {
		q := reflect.TypeOf(r.request)
		all = append(all, Asked{r.path, r.summary, r.method == "POST", r.streamed, r.file, fieldsOf(q), q,
			reflect.TypeOf(r.response)})
	}
	for _, w := range Commands {
		all = append(all, Asked{"do/" + w.Name, w.Does, true, false, false, fieldsOf(w.Type), w.Type,
			reflect.TypeFor[CommandResult]()})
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
