package web

// shiftSection has the pages for work shifts.
var shiftSection = section{}
