package heaplimit

// A phone pays more for each switch, so it has only the one limit.
const (
	maxRecords = 8_000
	maxActs    = maxRecords
)
