package activity

var boardWriters = map[string]writer{}
