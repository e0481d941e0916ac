// Package computerapi is the API for the node itself: its keys, peers, sync files, shared folder, backups, health
// checks and reminders. It also shows the tellers, who confirm operations, the always-on node and the signed records.
// It is an area of package [api], which explains the conventions.
//
// Each file declares the routes that it serves. Most changes here are local settings, so they are routes and not
// [Commands]. Some need a part of [api.Process] that a phone lacks.
package computerapi
