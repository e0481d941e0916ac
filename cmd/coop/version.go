package main

import (
	"runtime/debug"

	"coop/internal/product"
)

// version identifies the build, usually by its commit. The Makefile sets it at link time.
var version string

// releaseName is the release that this source belongs to.
const releaseName = product.Release

// lastRelease is the commit of the latest release that this source includes, which is 0.10.
const lastRelease = "7b19d51ad"

// resolveVersion returns the version that was linked in, or else the one that
// the Go tool recorded, which is all that "go install" provides. A build without
// version control information is named after the last release.
func resolveVersion(linked string, info *debug.BuildInfo) string {
	if linked != "" {
		return linked
	}
	if info == nil {
		return lastRelease + "+dev"
	}
	if v := info.Main.Version; v != "" && v != "(devel)" {
		return v
	}
	for _, setting := range info.Settings {
		if setting.Key == "vcs.revision" {
			return setting.Value[:min(7, len(setting.Value))]
		}
	}
	return lastRelease + "+dev"
}
