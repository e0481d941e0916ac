package activity

var classWriters = map[string]writer{}
