package activity

var roomWriters = map[string]writer{}
