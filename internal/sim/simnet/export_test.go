package simnet

const (
	IgnoreSupport = ignoreSupport
	ExportAtOnce  = exportAtOnce
	RuleLasting   = ruleLasting
)
