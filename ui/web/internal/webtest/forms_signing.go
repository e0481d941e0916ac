package webtest

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"coop/ui/web/internal/kit"
)

// CheckEveryForm runs trials, which send forms with [FormTrial.Send]: again by reload, Back and a second tab, and
// with a wrong value in each field. It fails if the area has an action that signs and that they do not try.
// Each trial is a subtest with the name of its function.
func CheckEveryForm(t *testing.T, area *kit.Area, trials ...func(t *testing.T, covered map[string]bool)) {
	covered := map[string]bool{}
	ended := 0
	for _, send := range trials {
		t.Run(functionName(send), func(t *testing.T) {
			send(t, covered)
			ended++
		})
	}
	if ended < len(trials) {
		return // coverage is meaningful only after a full run
	}
	signs, functions := SigningFunctions(t), Actions()
	for _, route := range routesOf(area.Subjects) {
		for name := range route.Actions {
			function := functions[route.Path+" "+name]
			if signs(function) && !covered[function] && triedIn[function] == "" {
				t.Errorf("the action %q of %s (%s) signs, but no trial sends its form", name, route.Path, function)
			}
		}
	}
	for function, name := range triedIn {
		Sources(t, "internal/"+name+"/*_routes.go") // fails unless that is an area
		if name == areaUnderTest(t) && !covered[function] {
			t.Errorf("no trial sends a form for %s", function)
		}
	}
	for function := range covered {
		if !signs(function) {
			t.Errorf("%s signs, but SigningFunctions does not find it", function)
		}
	}
}

// functionName returns the name of a function, without its package.
func functionName(f any) string {
	name := runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()
	return name[strings.LastIndex(name, ".")+1:]
}

// triedIn names, for an action that the pages of several areas have, the one area that must try it.
var triedIn = map[string]string{
	"postComment": "market", "editComment": "market", "withdrawComment": "market", "HideContent": "market",
	"UnhideContent": "market", "RestoreVersion": "market", "replyToComment": "decide", "reactToComment": "decide",
	"PublishListings": "orders", "DeclineListed": "books", "ApproveRequest": "people", "RevokeInvitation": "people",
}

// Actions maps each action in the route tables, as its path and name, to the name of its function. The actions that
// [kit.SignForm] returns share one function, so their names go on with a space and the first route that has them.
// The caller must not modify the result.
var Actions = sync.OnceValue(nameActions)

func nameActions() map[string]string {
	all, firstPath := map[string]string{}, map[uintptr]string{}
	for _, p := range routesOf(Site().Subjects) {
		shared := reflect.ValueOf(p.Actions).Pointer()
		firstPath[shared] = cmp.Or(firstPath[shared], p.Path)
		for name, action := range p.Actions {
			function := runtime.FuncForPC(reflect.ValueOf(action).Pointer()).Name()
			if strings.Contains(function, "SignForm[") {
				all[p.Path+" "+name] = "SignForm " + firstPath[shared] + " " + name
				continue
			}
			function, _, _ = strings.Cut(function, ".func")
			all[p.Path+" "+name] = function[strings.LastIndex(function, ".")+1:]
		}
	}
	return all
}

// SigningFunctions returns a test for whether a function that [Actions] names calls Request.Do, directly or not. It
// fails if any other function executes a command, because that would bypass the check for repeats.
func SigningFunctions(t *testing.T) func(string) bool {
	calls := map[string][]string{}
	for _, name := range Sources(t, GoFiles) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				calls[f.Name.Name] = append(calls[f.Name.Name], callees(f)...)
			}
		}
	}
	signs := map[string]bool{"Do": true}
	for grown := true; grown; {
		grown = false
		for caller, called := range calls {
			if !signs[caller] && slices.ContainsFunc(called, func(name string) bool { return signs[name] }) {
				signs[caller], grown = true, true
			}
		}
	}
	for caller, called := range calls {
		if caller != "Do" && slices.Contains(called, "Client.Do") {
			t.Errorf("%s executes a command without Visit.Do", caller)
		}
	}
	return func(function string) bool {
		name, _, _ := strings.Cut(function, " ")
		return signs[name]
	}
}

// callees returns the names of the functions and methods that f calls. A method of a field is also given with the
// field's name, as in "Client.Do".
func callees(f *ast.FuncDecl) (names []string) {
	for n := range ast.Preorder(f) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		switch fun := call.Fun.(type) {
		case *ast.Ident:
			names = append(names, fun.Name)
		case *ast.SelectorExpr:
			names = append(names, fun.Sel.Name)
			if field, ok := fun.X.(*ast.SelectorExpr); ok {
				names = append(names, field.Sel.Name+"."+fun.Sel.Name)
			}
		}
	}
	return names
}
