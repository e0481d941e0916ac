package allapi_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

var update = flag.Bool("update", false, "regenerate the API reference")

// reference is the generated OpenAPI document.
const reference = "../../../docs/openapi.json"

// TestReferenceMatchesRoutes checks that the reference matches the routes and types. Regenerate it with
//
//	go test ./ui/api/allapi -run Reference -update
func TestReferenceMatchesRoutes(t *testing.T) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetIndent("", " ")
	e.SetEscapeHTML(false)
	if err := e.Encode(newSpec(t).document()); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(reference, b.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if now, _ := os.ReadFile(reference); !bytes.Equal(now, b.Bytes()) {
		t.Errorf("%s is not what the interface is: run `go test ./ui/api/allapi -run Reference -update`", reference)
	}
}

type object = map[string]any

// spec collects the schemas of requests and responses.
type spec struct {
	t        *testing.T
	comments map[string]string // those of types and fields, by keys such as "payments.Pay" and "payments.Pay.Who"
	schemas  object
	types    map[string]reflect.Type // by the names of their schemas
}

func newSpec(t *testing.T) *spec {
	s := &spec{t: t, comments: map[string]string{}, schemas: object{}, types: map[string]reflect.Type{}}
	for _, dir := range []string{"..", "../*api", "../../../node/view", "../../../node/command", "../../../node/service", "../../../node/service/*"} {
		files, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("%s has no Go files: %v", dir, err)
		}
		for _, f := range files {
			parsed, err := parser.ParseFile(token.NewFileSet(), f, nil, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(parsed, func(n ast.Node) bool { return s.read(parsed.Name.Name, n) })
		}
	}
	return s
}

// read collects the comments of a package's types and their fields.
func (s *spec) read(pkg string, n ast.Node) bool {
	decl, ok := n.(*ast.GenDecl)
	if !ok || decl.Tok != token.TYPE {
		return true
	}
	for _, one := range decl.Specs {
		of := one.(*ast.TypeSpec)
		doc := of.Doc
		if doc == nil {
			doc = decl.Doc
		}
		name := pkg + "." + of.Name.Name
		s.comments[name] = line(doc)
		fields, ok := of.Type.(*ast.StructType)
		for i := 0; ok && i < len(fields.Fields.List); i++ {
			for _, field := range fields.Fields.List[i].Names {
				s.comments[name+"."+field.Name] = line(cmp.Or(fields.Fields.List[i].Comment, fields.Fields.List[i].Doc))
			}
		}
	}
	return true
}

func line(c *ast.CommentGroup) string { return strings.Join(strings.Fields(c.Text()), " ") }

func (s *spec) document() object {
	paths := object{}
	for _, r := range allapi.Reference() {
		answer, media := "the response", "application/json"
		if r.Streams {
			answer, media = "one object per line, for as long as the client listens", "application/jsonl"
		}
		file := object{"application/octet-stream": object{"schema": object{"type": "string", "format": "binary"}}}
		content := object{}
		if r.File && !r.Acts {
			answer, content = "the file; the header "+api.RecordsHeader+" gives its number of records", file
		} else {
			content[media] = object{"schema": s.schemaOf(r.Response)}
		}
		call := object{"summary": r.Does, "responses": object{
			"200":     object{"description": answer, "content": content},
			"default": object{"description": "an error", "content": object{"application/json": object{"schema": s.schemaOf(reflect.TypeFor[api.Error]())}}},
		}}
		if r.Acts && r.File {
			call["requestBody"], call["parameters"] = object{"content": file}, s.parameters(r.Request)
			paths[api.Base+r.Path] = object{"post": call}
			continue
		}
		if r.Acts {
			call["requestBody"] = object{"content": object{"application/json": object{"schema": s.schemaOf(r.Request)}}}
			paths[api.Base+r.Path] = object{"post": call}
			continue
		}
		if len(r.Fields) > 0 {
			call["parameters"] = s.parameters(r.Request)
		}
		paths[api.Base+r.Path] = object{"get": call}
	}
	s.schemaOf(reflect.TypeFor[allapi.Audited]()) // what a file of evidence says, for which no node is asked
	return object{
		"openapi": "3.1.0",
		"info": object{
			"title": "Coop's local interface", "version": "2",
			"description": "JSON over HTTP on the unix socket of a node. Every answer has the version in \"v\" beside its own fields. " +
				"A POST with the header Coop-Once counts once. A command (do/…) with ?try=1 signs nothing, and says why it would be refused.",
		},
		"paths": paths, "components": object{"schemas": s.schemas},
	}
}

func (s *spec) parameters(t reflect.Type) (all []object) {
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Anonymous {
			all = append(all, s.parameters(f.Type)...)
			continue
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		all = append(all, object{"name": name, "in": "query", "schema": s.schemaOf(f.Type), "description": s.comments[t.String()+"."+f.Name]})
	}
	return all
}

// schemaOf returns the schema of a type. A struct is described once and referred to by name.
func (s *spec) schemaOf(t reflect.Type) object {
	switch t {
	case reflect.TypeFor[time.Time]():
		return object{"type": "string", "format": "date-time"}
	case reflect.TypeFor[record.ID](), reflect.TypeFor[record.Key]():
		return object{"type": "string", "pattern": "^[a-z2-7]{52}$"}
	case reflect.TypeFor[json.RawMessage]():
		return object{"type": "object"}
	case reflect.TypeFor[[]byte]():
		return object{"type": "string", "contentEncoding": "base64"}
	}
	switch t.Kind() {
	case reflect.Pointer:
		return s.schemaOf(t.Elem())
	case reflect.Slice:
		return object{"type": "array", "items": s.schemaOf(t.Elem())}
	case reflect.Map:
		return object{"type": "object", "additionalProperties": s.schemaOf(t.Elem())}
	case reflect.Bool:
		return object{"type": "boolean"}
	case reflect.String:
		return object{"type": "string"}
	case reflect.Interface:
		return object{}
	case reflect.Struct:
		return s.named(t)
	}
	return object{"type": "integer"}
}

// schemaName leaves out a type's area or service, so that a type can move without a change to the reference.
func schemaName(t reflect.Type) string {
	switch path := t.PkgPath(); {
	case strings.HasPrefix(path, "coop/ui/api"):
		return t.Name()
	case strings.HasPrefix(path, "coop/node/service"), path == "coop/node/command", path == "coop/node/view":
		return "command." + t.Name() // a command and its result may have one name
	}
	return t.String()
}

func (s *spec) named(t reflect.Type) object {
	name := schemaName(t)
	if other, known := s.types[name]; known && other != t {
		s.t.Errorf("%s and %s have the same name in the reference", t, other)
	}
	s.types[name] = t
	if _, read := s.comments[t.String()]; !read && name != t.String() {
		s.t.Errorf("the source of %s was not read", t)
	}
	ref := object{"$ref": "#/components/schemas/" + name}
	if _, known := s.schemas[name]; known {
		return ref
	}
	fields, needed := object{}, []string{}
	s.schemas[name] = object{"type": "object", "description": s.comments[t.String()], "properties": fields}
	s.fields(t, fields, &needed)
	if len(needed) > 0 {
		s.schemas[name].(object)["required"] = needed
	}
	return ref
}

func (s *spec) fields(t reflect.Type, into object, needed *[]string) {
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Anonymous {
			s.fields(f.Type, into, needed)
			continue
		}
		name, omitted, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" {
			s.t.Errorf("%s.%s has no name in JSON", t.Name(), f.Name)
		}
		field := s.schemaOf(f.Type)
		if says := s.comments[t.String()+"."+f.Name]; says != "" {
			field["description"] = says
		}
		if into[name] = field; omitted != "omitempty" && omitted != "omitzero" {
			*needed = append(*needed, name)
		}
	}
}
