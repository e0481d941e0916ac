// Package compat holds the tests that keep earlier releases working. It has no
// code of its own.
//
// Each release leaves a fixture in testdata/releases/COMMIT/coop.zip. The
// fixture has the data folders of a co-op that the release's real program made,
// the files it exported, the answers it gave, and a description of its
// interfaces. Fixtures are never edited. "make pin RELEASE=COMMIT" adds one.
//
// For every fixture, the tests check that the current program
//
//   - opens the data, gives the same answers, and can go on writing;
//   - still has every command, flag, reason code, route, JSON field and
//     exported Go name;
//   - works in one co-op with the release's program.
//
// Answers and interfaces may gain fields, and sentences for people may change.
package compat
