package activity

var helperWriters = map[string]writer{}
