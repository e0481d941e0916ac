//go:build !js

package heaplimit

const maxActs = 3_000
