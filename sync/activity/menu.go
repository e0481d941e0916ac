package activity

var menuWriters = map[string]writer{}
