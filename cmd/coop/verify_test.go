package main

// The English descriptions that TestKeptBy and TestForkedBy check.
var (
	keptBy   = (&terminal{}).describeTellers
	forkedBy = (&terminal{}).forkedDevices
)
