//go:build !js

package heaplimit

const (
	maxRecords = 40_000
	maxActs    = 3_000
)
