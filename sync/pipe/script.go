//go:build !js

package pipe

import _ "embed"

// Script is pipe.js, the JavaScript module that a page must load for a node in its worker to dial.
//
//go:embed pipe.js
var Script string
