package api

// menuCommands lists the commands for the parts that a co-op uses.
var menuCommands = []Wish{}
