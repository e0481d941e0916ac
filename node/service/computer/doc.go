// Package computer has the commands, queries and tasks about the computers that run a co-op: replacing and revoking
// devices, backups, the always-on node, the status of syncing from home, upgrades of the rules, and reports of
// conflicts and misbehaviour.
//
// It also finds what went wrong between devices: records that were rejected because of something that their author
// could not see, and those that were entered twice. It only reports these as tasks, and repeats or undoes nothing,
// because only a person can tell what was meant.
package computer
