// Package sharedfolder syncs a running node through a folder that another program copies, or that is on a USB drive.
//
// The folder holds one sync file for each device, named by [computerapi.BundleName]. A device writes only its own file
// and replaces it atomically, so devices cannot corrupt each other's data. Each file states which records its writer
// has, from which the next writer works out what the others lack.
//
// A [Syncer] stores only the folder's path and where that led. It learns what it wrote last by reading its own file, so
// a restart, a second drive or an older version of that file needs no special case. It passes the folder's state to the
// node, whose views show it. docs/protocol/sync-files.md says when it writes.
package sharedfolder
