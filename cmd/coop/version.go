package main

import "runtime/debug"

// version is the program's version. The Makefile sets it at link time.
var version string

// resolveVersion returns the version that was linked in, or else the one that
// the Go tool recorded, which is all that "go install" provides.
func resolveVersion(linked string, info *debug.BuildInfo) string {
	if linked != "" {
		return linked
	}
	if info == nil {
		return "unknown"
	}
	if v := info.Main.Version; v != "" && v != "(devel)" {
		return v
	}
	for _, setting := range info.Settings {
		if setting.Key == "vcs.revision" {
			return setting.Value[:min(7, len(setting.Value))]
		}
	}
	return "unknown"
}
