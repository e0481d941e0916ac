// Package checks has the tests of the repository as a whole: its layers, its Makefile, and whether the docs and the
// specification agree with the source. They run in the repository's root.
package checks
