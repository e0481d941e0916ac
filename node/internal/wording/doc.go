// Package wording holds the functions of package desk that compare, merge or choose words without reading the state.
package wording
