// Package compat holds the tests of Coop's two promises: stored data opens whole, and what the last release's user docs
// show keeps working, apart from the upgrade steps in the changelog. It has no code of its own.
//
// Each release leaves a fixture in testdata/releases/COMMIT/coop.zip. The fixture has the data folders of co-ops that
// the release's real program made, the files it exported, the answers it gave, and a description of its interfaces. It
// is never edited. "make pin RELEASE=COMMIT" adds one, by playing the story in the files story*_test.go. A frozen copy
// of the last release's story is beside its fixture.
//
// The tests check that the current program
//
//   - opens every fixture, gives its recorded answers, and can go on working in its co-ops. One on rules 1 to 6 refuses
//     new work until its members have voted to upgrade (stored_test.go, visit_test.go, upgrade_test.go);
//   - has the commands, flags, routes, JSON fields and reason codes that the last release documents, and plays that
//     release's story (interface_test.go, frozen_test.go);
//   - shares a co-op with the last release's program (mixed_test.go).
//
// Answers and interfaces may gain fields, and sentences for people may change. Every other difference is listed once,
// in changes_test.go. Go names and the addresses of pages are not promised.
package compat
