package activity

var hostingWriters = map[string]writer{}
