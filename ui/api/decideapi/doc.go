// Package decideapi is the API for a co-op's decisions: proposals, drafts, polls, secret ballots, boards, meetings and
// the bylaws. It is an area of package [api], which explains the conventions.
//
// A subject's files start with its name, and [Commands] joins the subjects' commands. "Minutes" here are those of a
// meeting. Signed minutes are worded again from the records whenever they are read, so a change to their wording also
// changes minutes that were already signed.
package decideapi
