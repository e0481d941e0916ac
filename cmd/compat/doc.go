// Package compat holds the tests that keep earlier releases working. It has no
// code of its own.
//
// Each release leaves a fixture in testdata/releases/COMMIT/coop.zip. The
// fixture has the data folders of a co-op that the release's real program made,
// the files it exported, the answers it gave, and a description of its
// interfaces. The folder "story" beside it has the story*_test.go files that
// wrote it. Neither is ever edited. "make pin RELEASE=COMMIT" adds both.
//
// For every fixture, the tests check that the current program
//
//   - opens the data, gives the same answers, and can go on writing;
//   - still has every command, flag, reason code, route, JSON field and
//     exported Go name;
//   - accepts the commands of the story, apart from the listed corrections;
//   - works in one co-op with the release's program.
//
// Answers and interfaces may gain fields, and sentences for people may change.
package compat
