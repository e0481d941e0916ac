// Vet runs the checks of "go vet" on packages that it reads from source. Unlike "go vet", it does not have their
// dependencies compiled first, which takes a quarter of an hour without the tag "lean".
package main

import (
	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() {
	multichecker.Main(vet.Suite...)
}
